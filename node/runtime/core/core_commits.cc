// Both ends of the CommitPipeline: Core queues the blocks that consensus finalizes, and updates its other components
// once those blocks are durable.
#include <algorithm>
#include <chrono>
#include <memory>

#include "node/runtime/core/core.h"
#include "node/runtime/platform/log.h"
#include "proto/base/assert.h"

namespace kimberlite::runtime {

void Core::finalize(const consensus::Actions& actions) {
  const bool is_here = bodies_.ensure_executed(actions.finalized.back().digest);
  KIMBERLITE_ASSERT(is_here, "the body of a finalized block is available locally");
  const auto chain = execution_.decide(actions.finalized.back().digest);
  for (const auto& block : chain)
    for (const auto& envelope : block->envelopes) pool_.mark_decided(envelope->id());
  KIMBERLITE_ASSERT(actions.finalization, "consensus supplies the finalization of the last finalized block");
  commits_.commit(chain, actions.finalization, [this, finalization = *actions.finalization] {
    if (!is_halted()) notify_followers(finalization);
    begin_next_epoch();
    eligibility_.reevaluate();
  });
  update_work();
}

void Core::on_committed(const std::vector<ExecutedPtr>& blocks,
                        const std::shared_ptr<const storage::Snapshot>& snapshot) {
  last_progress_ = NodeClock::now();
  const Height height = snapshot->tip().height;
  if (height > execution_.final_state().tip().height) execution_.advance(snapshot);
  if (std::ranges::any_of(blocks,
                          [this](const auto& block) { return eligibility_.is_unjournaled_proposal(block->header); }))
    step(consensus::RolledBack{});
  stop_if_rules_unsupported(*snapshot);
  if (blocks.back()->ref().closes_epoch) scan_for_recoveries();
  recheck_pending_recovery();
  // Publish the new state before responding to clients, so that a client can read its event as soon as it learns that
  // the event is final.
  parts_.committed(snapshot);
  if (parts_.blocks_final) parts_.blocks_final(blocks);
  for (const auto& block : blocks) {
    intake_.on_final(*block);
    schedule_checkpoint(block->header, block->range.root(), block->ref().closes_epoch);
  }
  log_event(Level::kDebug, "blocks_final", {{"height", height.value}, {"log_size", snapshot->tip().log_size.value}});
  intake_.revalidate_pool(height);
  forget_decided();
  retry_waiting();
  request_handler_.on_log_extended();
  arm_heartbeat();
  update_work();
}

// Signs a checkpoint of the log up to this block, now or after an idle delay. Signatures only add up to a quorum if all
// nodes pick the same blocks, so each node picks:
// - every block whose height is a multiple of kCheckpointEveryBlocks;
// - every block that closes an epoch;
// - the newest block, if no other follows within the delay.
void Core::schedule_checkpoint(const BlockHeader& header, const Digest& root, bool closes_epoch) {
  parts_.checkpoints.add_local_root(header.log_size(), root);
  const bool due = header.height.value % kCheckpointEveryBlocks == 0 && !catch_up_->active();
  idle_checkpoint_timer_.cancel();
  if (due || closes_epoch) return sign_checkpoint(header.log_size(), root);
  idle_checkpoint_timer_.expires_after(std::chrono::milliseconds(kIdleCheckpointDelayMs));
  idle_checkpoint_timer_.async_wait([this, size = header.log_size(), root](const boost::system::error_code& error) {
    if (!error) sign_checkpoint(size, root);
  });
}

// This function must not cancel `idle_checkpoint_timer_`. It may be called from that timer's handler when the timer has
// already been restarted for a later block.
void Core::sign_checkpoint(LogSize size, const Digest& root) {
  const auto vote = parts_.checkpoints.sign(size, root, parts_.key);
  parts_.metrics.signatures_made(2);  // the log signature and the witness cosignature
  if (self() && !catch_up_->active()) send_checkpoint(vote, std::nullopt);
}

}  // namespace kimberlite::runtime
