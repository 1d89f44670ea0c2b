// Envelopes that clients of this node hand in: judged by a trial run, passed on to the peers, and answered once they
// are final or refused. What was acceptable may be refused later, so what waits is judged anew after each final block.
// One owner (the core thread).
#pragma once

#include <boost/asio/io_context.hpp>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "node/runtime/blocks/execution.h"
#include "node/runtime/blocks/pool.h"
#include "node/runtime/blocks/submissions.h"
#include "node/runtime/machine/clock.h"
#include "node/runtime/machine/metrics.h"
#include "node/runtime/machine/timer.h"
#include "node/runtime/peers/peer_lines.h"

namespace kimberlite::runtime {

/// New envelopes of our clients leave at most this often; one that follows none leaves at once.
inline constexpr std::int64_t kGossipIntervalMs = 10;

class ClientIntake {
 public:
  /// All outlive this object.
  struct Parts {
    const PeerLines& lines;
    const Execution& execution;
    Pool& pool;
    Metrics& metrics;
    boost::asio::io_context& context;
    std::size_t submissions_max{};
    /// Why an envelope is not taken yet, whatever the rules say.
    std::function<std::optional<ledger::Refusal>(const OpenedEnvelope&)> too_early;
    /// Returns why the final state may be stale, or an empty string. A stale node reports UNAVAILABLE, not a rejection.
    std::function<std::string()> why_not_ready;
    /// What waits in the pool has changed.
    std::function<void()> pool_changed;
    /// There is more to order, also for a leader that had found nothing to build.
    std::function<void()> more_work;
  };
  explicit ClientIntake(Parts parts)
      : parts_(std::move(parts)), submission_timer_(parts_.context), gossip_timer_(parts_.context) {}

  void submit(EnvelopePtr envelope, SteadyTime deadline, SubmitCallback callback);
  void find(const Digest& id, const SubmitCallback& callback) const;
  /// Answers those who wait for the block's envelopes. REQUIRES: readers see the block already.
  void on_final(const ExecutedBlock& block);
  /// Judges anew whatever waited through the block of this height.
  void judge_pool(Height final_height);
  /// Judges an envelope of the pool anew. Bytes of records that the trial read and wrote.
  std::uint64_t judge(const EnvelopePtr& envelope);
  /// Answers everybody who waits; later submissions are refused with UNAVAILABLE.
  void drain();
  [[nodiscard]] bool draining() const { return draining_; }
  void stop();
  [[nodiscard]] std::size_t waiting() const { return submissions_.waiting(); }

 private:
  void gossip(EnvelopePtr envelope);
  void send_gossip();
  void judge_some();
  /// As its signer may read it.
  [[nodiscard]] ledger::Refusal told(const OpenedEnvelope& envelope, ledger::Refusal refusal) const;
  /// Returns UNAVAILABLE if the final state may be stale.
  [[nodiscard]] std::optional<ledger::Refusal> unavailable_if_stale() const;
  void refuse(const EnvelopePtr& envelope, ledger::Refusal refusal);
  void arm_submission_timer();

  Parts parts_;
  Submissions submissions_;
  std::unordered_map<Digest, SteadyTime, DigestHash> submitted_;  // envelopes submitted here; never iterated
  Timer submission_timer_;
  std::vector<EnvelopePtr> gossip_;  // to be sent
  SteadyTime last_gossip_{};
  Timer gossip_timer_;
  std::deque<EnvelopePtr> unjudged_;
  bool judging_posted_{};
  bool draining_{};
  bool stopped_{};
};

}  // namespace kimberlite::runtime
