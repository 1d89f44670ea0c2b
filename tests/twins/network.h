// A network of four validators, the last of which runs twice: two replicas share one key and are unaware of each other
// (Bano et al., "Twins: BFT Systems Made Robust", 2020). The replicas are real and disks are instant. Messages take 1
// ms, and each view has its own two-way partition. A Network can be copied, so that a search can branch.
//
// Does not cover crashes, message loss within a partition, or Byzantine behaviour other than equivocation. Not
// thread-safe.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "consensus/replica.h"
#include "tests/simulation/replicas/blocks.h"
#include "tests/simulation/replicas/fake_keys.h"
#include "tests/simulation/violation.h"

namespace kimberlite::twins {

inline constexpr std::size_t kValidators = 4;
/// Number of replica instances: 0, 1 and 2 are honest, and 3 and 4 are the twins of validator 3.
inline constexpr std::size_t kInstances = 5;
inline constexpr std::size_t kHonest = 3;
inline constexpr consensus::ValidatorIndex kTwin = 3;

/// A partition: bit i - 1 is the side of instance i. Instance 0 is always on side 0.
using Sides = std::uint8_t;
inline constexpr Sides kSidesCount = 1 << (kInstances - 1);

/// Formats a partition, as in "0 1 3' | 2 3", where 3' is the second twin.
std::string describe(Sides sides);

/// The settings shared by all networks of one search.
class Setup {
 public:
  /// The twin leads the views w with w mod 4 = `twin_place`. The order of the honest leaders does not matter, because
  /// all partitions are tried. With `proposals_pass`, partitions block votes and certificates but not proposals.
  /// `checked_property` is the only property whose violation ends a run; if it is empty, all are checked.
  Setup(std::size_t twin_place, std::uint64_t depth, bool proposals_pass, bool trace, std::string checked_property);
  Setup(const Setup&) = delete;
  Setup& operator=(const Setup&) = delete;

  std::uint64_t depth;  ///< views up to this one are partitioned
  bool proposals_pass;
  bool trace;
  std::string checked_property;
  Digest chain_id;
  std::vector<consensus::ValidatorIndex> leaders;  ///< indexed by view mod 4
  std::array<simulation::FakeSigner, kValidators> signers;
};

class Network {
 public:
  explicit Network(const Setup& setup);

  /// Runs until a message is sent in a view whose partition has not been chosen, and returns that view. Returns nullopt
  /// once all honest replicas have the same log and have finalized a view beyond the partitioned ones. Throws
  /// simulation::Violation for S1, S3 or L1.
  std::optional<View> run();
  /// Sets the partition for the view that run() returned. Messages of that view do not cross the partition until the
  /// view's longest possible timeout has passed.
  void split(View view, Sides sides);
  /// The partitions chosen so far, starting with view 1.
  [[nodiscard]] const std::vector<Sides>& splits() const { return splits_; }
  [[nodiscard]] std::uint64_t steps() const { return steps_; }

 private:
  using MessagePtr = std::shared_ptr<const consensus::Message>;
  struct PendingMessage {
    std::size_t from;
    std::optional<consensus::ValidatorIndex> to;
    MessagePtr message;
  };
  struct Event {
    std::int64_t time_ms;
    std::uint64_t order;
    std::size_t to;
    std::shared_ptr<const consensus::Input> input;
  };
  static bool later(const Event& a, const Event& b);

  void step(std::size_t instance, const consensus::Input& input);
  void apply(std::size_t instance, consensus::Actions actions);
  void schedule_input(std::size_t instance, std::int64_t delay_ms, consensus::Input input);
  [[nodiscard]] std::vector<consensus::BlockRef> not_final_up_to(std::size_t instance, const Digest& digest) const;
  void catch_up(std::size_t instance, const consensus::QuorumCertificate& target);
  void make_final(std::size_t instance, const consensus::BlockRef& block);
  /// Schedules delivery of the sent messages. Stops at the first that needs an unchosen partition, and returns the next
  /// view to partition.
  std::optional<View> deliver_outbox();
  void violated(const std::string& property, const std::string& what) const;
  [[nodiscard]] bool reaches(std::size_t from, std::size_t to, const consensus::Message& message) const;
  [[nodiscard]] bool done() const;
  bool next();

  const Setup* setup_;
  simulation::Blocks blocks_;
  std::vector<consensus::Replica> replicas_;
  std::array<std::optional<TimeMs>, kInstances> wake_;
  std::array<std::vector<Digest>, kInstances> logs_;
  std::array<View, kInstances> final_views_;
  std::vector<Event> events_;           ///< a heap, earliest first
  std::vector<PendingMessage> outbox_;  ///< sent, but not yet scheduled for delivery
  std::vector<Sides> splits_;
  std::vector<std::int64_t> splits_end_ms_;
  std::int64_t now_ms_ = 0;
  std::uint64_t order_ = 0;
  std::uint64_t steps_ = 0;
};

}  // namespace kimberlite::twins
