#include "node/runtime/core/client_intake.h"

#include <boost/asio/post.hpp>
#include <chrono>
#include <utility>

#include "kimberlite/v1/envelope.pb.h"
#include "node/access/refusal.h"
#include "proto/base/reason.h"
#include "proto/base/stale_node.h"

namespace kimberlite::runtime {

void ClientIntake::submit(EnvelopePtr envelope, SteadyTime deadline, SubmitCallback callback) {
  const Digest id = envelope->id();
  if (const auto location = parts_.execution.final_location(id)) {
    callback({Outcome::kFinal, *location, {}});
    return;
  }
  const auto refused = [&callback](ledger::Refusal refusal) { callback({Outcome::kRefused, {}, std::move(refusal)}); };
  const Height now = parts_.execution.final_state().tip().height;
  if (auto refusal = submissions_.current_refusal(id, now)) return refused(unavailable_if_stale().value_or(*refusal));
  if (draining_) return refused({Reason::UNAVAILABLE, 0, "node", "this node is shutting down"});
  if (auto refusal = overload(*envelope)) return refused(*std::move(refusal));
  if (auto refusal = parts_.too_early(*envelope)) return refused(unavailable_if_stale().value_or(*refusal));
  // An envelope that is already in the pool still needs a dry run if it has had none, or if its last execution failed.
  Pool& pool = parts_.pool;
  const bool is_new = !pool.find(id) || pool.is_blocked(id);  // peers may have dropped one that failed for a while
  if (!pool.find(id) || (pool.needs_dry_run(id) && !parts_.execution.undecided_has(id))) {
    if (auto refusal = parts_.execution.dry_run(*envelope, wall_now_ms()).refusal) {
      if (auto unavailable = unavailable_if_stale()) return refused(*std::move(unavailable));
      parts_.metrics.envelope_refused(reason_name(refusal->reason));
      refusal = redact_refusal(*envelope, *std::move(refusal));
      submissions_.cache_refusal(id, *refusal, now);
      submissions_.resolve(id, {Outcome::kRefused, {}, *refusal},
                           now);  // Clients may still be waiting from an earlier submission of the same envelope.
      return refused(*std::move(refusal));
    }
    if (pool.add(envelope, now) == Pool::Added::kFull)
      return refused({Reason::OVERLOADED, 0, "pool", "the node's pool of pending envelopes is full"});
    pool.mark_valid(id);
    if (!is_new) parts_.more_work();
  }
  if (is_new && !pool.is_blocked(id))
    parts_.gossip.add(std::move(envelope));
  else
    parts_.gossip.add_known(std::move(envelope));
  submitted_.try_emplace(id, NodeClock::now());
  submissions_.wait(id, deadline, std::move(callback));
  arm_submission_timer();
}

void ClientIntake::find(const Digest& id, const SubmitCallback& callback) const {
  if (const auto location = parts_.execution.final_location(id))
    callback({Outcome::kFinal, *location, {}});
  else if (auto refusal = submissions_.cached_refusal(id))
    callback({Outcome::kRefused, {}, unavailable_if_stale().value_or(*refusal)});
  else
    callback({parts_.pool.find(id) ? Outcome::kPending : Outcome::kUnknown, {}, {}});
}

std::optional<ledger::Refusal> ClientIntake::overload(const OpenedEnvelope& envelope) const {
  if (submissions_.waiting() >= parts_.submissions_max)
    return ledger::Refusal{Reason::OVERLOADED, 0, "submissions",
                           "too many submissions are waiting to become final on this node"};
  if (!parts_.pool.find(envelope.id()) && parts_.gossip.is_backlogged(envelope.key()))
    return ledger::Refusal{
        Reason::OVERLOADED, 0, "links",
        Explanation("this key's earlier envelopes are still waiting for the node's links to the other nodes",
                    "Wait until they are final, and send fewer at a time.")};
  return std::nullopt;
}

void ClientIntake::on_final(const ExecutedBlock& block) {
  std::uint64_t index = block.header.first_index.value;
  std::uint64_t events = 0;
  for (const auto& envelope : block.envelopes) {
    const auto id = envelope->id();
    events += static_cast<std::uint64_t>(envelope->envelope().events_size());
    parts_.pool.remove(id);
    if (const auto it = submitted_.find(id); it != submitted_.end()) {
      parts_.metrics.envelope_final(std::chrono::duration<double>(NodeClock::now() - it->second).count());
      submitted_.erase(it);
    }
    submissions_.resolve(id, {Outcome::kFinal, {block.header.height, LogIndex{index}}, {}}, block.header.height);
    ++index;
  }
  parts_.metrics.events_final(events);
}

void ClientIntake::revalidate_pool(Height final_height) {
  const auto stale = parts_.pool.on_final(final_height);
  revalidation_queue_.assign(stale.begin(), stale.end());
  revalidate_batch();
}

// Revalidates queued envelopes until the dry run budget is spent, and posts a task for the rest.
void ClientIntake::revalidate_batch() {
  std::uint64_t work_bytes = 0;
  while (!revalidation_queue_.empty() && work_bytes <= kDryRunWorkBytesMax) {
    const EnvelopePtr envelope = std::move(revalidation_queue_.front());
    revalidation_queue_.pop_front();
    if (!parts_.pool.find(envelope->id())) continue;
    if (parts_.execution.undecided_has(envelope->id()))
      parts_.pool.mark_valid(envelope->id());  // keep the envelope, because its block may not become final
    else if (parts_.execution.final_location(envelope->id()))
      parts_.pool.remove(envelope->id());
    else
      work_bytes += revalidate(envelope);
  }
  if (revalidation_queue_.empty() || std::exchange(revalidation_posted_, true)) return;
  boost::asio::post(parts_.context, [this] {
    revalidation_posted_ = false;
    if (stopped_) return;
    revalidate_batch();
    parts_.pool_changed();
  });
}

std::uint64_t ClientIntake::revalidate(const EnvelopePtr& envelope) {
  const auto dry_run = parts_.execution.dry_run(*envelope, wall_now_ms());
  if (dry_run.refusal)
    refuse(envelope, *dry_run.refusal);
  else
    parts_.pool.mark_valid(envelope->id());
  return dry_run.work_bytes;
}

ledger::Refusal ClientIntake::redact_refusal(const OpenedEnvelope& envelope, ledger::Refusal refusal) const {
  const storage::Snapshot& state = parts_.execution.final_state();
  return access::redacted_refusal(state, state.tip().block_time_ms, envelope, std::move(refusal));
}

std::optional<ledger::Refusal> ClientIntake::unavailable_if_stale() const {
  const std::string why = parts_.why_not_ready();
  if (why.empty()) return std::nullopt;
  const Error error = stale_node_error(why);
  return ledger::Refusal{error.reason, 0, error.field, error.message};
}

void ClientIntake::refuse(const EnvelopePtr& envelope, ledger::Refusal refusal) {
  parts_.pool.remove(envelope->id());
  if (auto unavailable = unavailable_if_stale()) {
    submitted_.erase(envelope->id());
    return submissions_.notify(envelope->id(), {Outcome::kRefused, {}, *std::move(unavailable)});
  }
  refusal = redact_refusal(*envelope, std::move(refusal));
  parts_.metrics.envelope_refused(reason_name(refusal.reason));
  const Height now = parts_.execution.final_state().tip().height;
  if (submitted_.erase(envelope->id()) > 0) submissions_.cache_refusal(envelope->id(), refusal, now);
  submissions_.resolve(envelope->id(), {Outcome::kRefused, {}, refusal}, now);
}

void ClientIntake::arm_submission_timer() {
  const auto deadline = submissions_.next_deadline();
  if (!deadline || submission_timer_.expiry() == *deadline) return;
  submission_timer_.expires_at(*deadline);
  submission_timer_.async_wait([this](const boost::system::error_code& error) {
    if (error) return;
    submissions_.expire(NodeClock::now());
    arm_submission_timer();
  });
}

void ClientIntake::drain() {
  draining_ = true;
  submissions_.expire(SteadyTime::max());
}

void ClientIntake::stop() {
  stopped_ = true;
  submission_timer_.cancel();
}

}  // namespace kimberlite::runtime
