// ClientIntake handles the envelopes that clients submit to this node. It dry-runs each envelope, passes it to
// Gossip, and responds once the envelope is final or rejected. A pooled envelope can become invalid, so the pool is
// revalidated after each commit. Only the core thread may use this class.
#pragma once

#include <boost/asio/io_context.hpp>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <unordered_map>

#include "node/runtime/blocks/execution.h"
#include "node/runtime/blocks/pool.h"
#include "node/runtime/blocks/submissions.h"
#include "node/runtime/core/gossip.h"
#include "node/runtime/platform/clock.h"
#include "node/runtime/platform/metrics.h"
#include "node/runtime/platform/timer.h"

namespace kimberlite::runtime {

class ClientIntake {
 public:
  /// Dependencies. Every referenced object must outlive this one.
  struct Parts {
    Gossip& gossip;
    const Execution& execution;
    Pool& pool;
    Metrics& metrics;
    boost::asio::io_context& context;
    std::size_t submissions_max{};
    /// Returns a rejection if the network has not begun, or if the envelope activates a rules version that some
    /// validator does not support yet.
    std::function<std::optional<ledger::Refusal>(const OpenedEnvelope&)> too_early;
    /// Returns why this node's final state may be stale, or an empty string if it is current. A stale node responds
    /// with UNAVAILABLE where it would otherwise reject an envelope.
    std::function<std::string()> why_not_ready;
    /// Called after revalidation has changed the pool.
    std::function<void()> pool_changed;
    /// Called when an envelope that a peer has gossiped turns out to be valid, so that a leader that had nothing to
    /// propose tries again.
    std::function<void()> more_work;
  };
  explicit ClientIntake(Parts parts) : parts_(std::move(parts)), submission_timer_(parts_.context) {}

  void submit(EnvelopePtr envelope, SteadyTime deadline, SubmitCallback callback);
  void find(const Digest& id, const SubmitCallback& callback) const;
  /// Removes the block's envelopes from the pool and responds to their submitters. REQUIRES: the block is already
  /// visible to readers.
  void on_final(const ExecutedBlock& block);
  /// Revalidates the envelopes that Pool::on_final() selects for this height. May continue in later tasks.
  void revalidate_pool(Height final_height);
  /// Dry-runs a pooled envelope again, and rejects it if it fails. Returns the bytes of records read and written.
  std::uint64_t revalidate(const EnvelopePtr& envelope);
  /// Responds to all waiting clients with kPending. Later submissions are rejected with UNAVAILABLE.
  void drain();
  [[nodiscard]] bool draining() const { return draining_; }
  void stop();
  [[nodiscard]] std::size_t waiting() const { return submissions_.waiting(); }

 private:
  /// Returns OVERLOADED if the node cannot take a further envelope from this signer now.
  [[nodiscard]] std::optional<ledger::Refusal> overload(const OpenedEnvelope& envelope) const;
  void revalidate_batch();
  /// Returns the rejection without the details that the envelope's signer is not allowed to read.
  [[nodiscard]] ledger::Refusal redact_refusal(const OpenedEnvelope& envelope, ledger::Refusal refusal) const;
  /// Returns UNAVAILABLE if the final state may be stale.
  [[nodiscard]] std::optional<ledger::Refusal> unavailable_if_stale() const;
  void refuse(const EnvelopePtr& envelope, ledger::Refusal refusal);
  void arm_submission_timer();

  Parts parts_;
  Submissions submissions_;
  // The submission time of each pending local envelope, for the latency metric. Never iterated.
  std::unordered_map<Digest, SteadyTime, DigestHash> submitted_;
  Timer submission_timer_;
  std::deque<EnvelopePtr> revalidation_queue_;
  bool revalidation_posted_{};
  bool draining_{};
  bool stopped_{};
};

}  // namespace kimberlite::runtime
