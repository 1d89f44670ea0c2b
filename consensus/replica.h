// A Simplex replica as a pure state machine: step(input, now) -> actions. The same inputs always give identical
// actions. Not thread-safe.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "consensus/actions.h"
#include "consensus/types.h"

namespace kimberlite::consensus {

/// Maximum number of certified blocks above the last final block. At this limit, leaders propose the newest certified
/// block again instead of building a new one (rule 20).
inline constexpr std::size_t kCertifiedAboveFinalMax = 16;

struct Config {
  Digest chain_id;
  Epoch epoch;
  Digest leader_seed;  ///< digest of the previous epoch's last block; the chain id in epoch 1
  ValidatorSet validators;
  std::optional<ValidatorIndex> self;  ///< empty for a follower, which never votes
  std::int64_t delta_ms{1000};         ///< the network's message delay bound, Δ
  const VoteSigner* signer{};          ///< must outlive the replica; null for a follower
};

/// The state from which a replica starts. The runtime reads all of it from disk before sending anything.
struct Recovered {
  BlockRef final_block;                           ///< at genesis: digest = chain id, height 0, view 0
  std::optional<QuorumCertificate> finalization;  ///< for `final_block`; empty in a new epoch or a seeded store
  std::vector<BlockRef> bodies;                   ///< undecided blocks that are durable and were re-executed
  std::vector<JournalRecord> journal;             ///< every readable record of any epoch, oldest first
  std::vector<QuorumCertificate> certificates;    ///< this epoch's certificates saved by Actions::keep
};

/// A summary of the replica's state for status pages, including why it is not making progress.
struct ReplicaStatus {
  View view;
  ValidatorIndex leader{};
  View final_view;
  Height final_height;
  std::size_t certified_above_final{};
  bool has_work{};
  bool rolled_back{};                            ///< the journal lacks votes of this key, so voting has stopped
  std::vector<ValidatorIndex> skipped;           ///< leaders whose next turn is skipped (rules 11, 22)
  std::string wait_reason;                       ///< English description of what the replica is waiting for
  std::optional<ValidatorIndex> awaited_leader;  ///< if set, append this validator's name to `wait_reason`
};

class Replica {
 public:
  Replica(Config config, Recovered recovered);
  ~Replica();
  /// Creates an independent copy with the same state. Used by tests that search over schedules.
  Replica(const Replica& other);
  Replica& operator=(const Replica&) = delete;
  Replica(Replica&&) noexcept;
  Replica& operator=(Replica&&) noexcept;

  /// Returns the initial actions: votes to resend and timers. Call once, before any step().
  Actions start(TimeMs now);
  /// Processes one input and returns the resulting actions. `now` is monotonic local time and never appears in a
  /// message.
  Actions step(const Input& input, TimeMs now);
  /// Begins the next epoch and discards all undecided state of the current one (rule 21). The block `closing` is the
  /// last block of the current epoch. Inputs that respond to the old epoch's actions may still arrive and are harmless.
  ///
  /// REQUIRES: that block is final, committed and durable locally. `config` has the next epoch number, the validator
  /// set that the block decided, and our index in that set.
  Actions begin_epoch(Config config, BlockRef closing, TimeMs now);
  [[nodiscard]] Epoch epoch() const;
  /// Returns the newest decided view that the replica has left. It needs no certificate of that view or an earlier one.
  [[nodiscard]] View final_view() const;
  [[nodiscard]] ReplicaStatus status() const;

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace kimberlite::consensus
