// Final blocks on their way to the disk.
#include <algorithm>
#include <boost/asio/post.hpp>
#include <memory>
#include <utility>

#include "node/ledger/voting_set.h"
#include "node/runtime/core/core.h"
#include "node/runtime/machine/log.h"
#include "node/runtime/peers/codec.h"
#include "proto/base/assert.h"

namespace kimberlite::runtime {
void Core::commit(std::vector<ExecutedPtr> blocks, const std::optional<consensus::QuorumCertificate>& finalization,
                  std::function<void()> done) {
  std::erase_if(blocks, [this](const auto& block) { return block->header.height <= committing_; });
  if (blocks.empty()) {
    // All of it is on its way already: follow behind.
    boost::asio::post(parts_.context, std::move(done));
    return;
  }
  committing_ = blocks.back()->header.height;
  commits_.push_back({std::move(blocks), finalization, std::move(done)});
  write_commits();
}

// A run of blocks that a catch-up executed has one update of the map. A worker makes it, while this thread executes the
// next run. Nothing below those blocks may change meanwhile, so whatever the disk has written waits until then.
void Core::write_commits() {
  if (std::exchange(commits_busy_, true)) return;  // who is there goes on with this
  while (!written_.empty() || !commits_.empty()) {
    if (!written_.empty()) {
      const auto tell = std::move(written_.front());
      written_.pop_front();
      tell();
      continue;
    }
    const ExecutedPtr last = commits_.front().blocks.back();
    if (last->state->deferred()) {
      boost::asio::post(parts_.workers, [this, last] {
        auto update = std::make_shared<storage::MapUpdate>(last->state->map_update());
        boost::asio::post(parts_.context, [this, last, update] {
          const auto completed = Execution::complete(*last, std::move(*update));
          KIMBERLITE_ASSERT(completed, "executing finalized blocks gives the state that their records name: " +
                                           (completed ? std::string() : completed.error().to_string()));
          commits_busy_ = false;
          write_commits();
        });
      });
      return;
    }
    Commit commit = std::move(commits_.front());
    commits_.pop_front();
    write(std::move(commit));
  }
  commits_busy_ = false;
}

void Core::write(Commit commit) {
  std::vector<storage::FinalBlock> final_blocks;
  for (const auto& block : commit.blocks) final_blocks.push_back(to_final(*block));
  const ExecutedBlock& last = *commit.blocks.back();
  const auto& finalization = commit.finalization;
  if (last.ref().closes_epoch) {
    KIMBERLITE_ASSERT(finalization, "an epoch's last block comes with its finalization");
    final_blocks.back().epoch_link =
        encode_epoch_link(last.record_leaf, *finalization, ledger::voting_set(*last.state).validators);
  }
  const bool snapshot_due = finalization && finalization->block == last.digest && !last.ref().closes_epoch &&
                            parts_.snapshots.due(last.header.height);
  std::string encoded = finalization ? encode_certificate(*finalization) : std::string();
  store_writer_.commit(std::move(final_blocks), encoded, snapshot_due,
                       [this, blocks = std::move(commit.blocks), done = std::move(commit.done), encoded,
                        snapshot_due](const std::shared_ptr<const storage::Snapshot>& snapshot) {
                         written_.push_back([this, blocks, done, encoded, snapshot_due, snapshot] {
                           if (snapshot_due) parts_.snapshots.take(snapshot, encoded);
                           on_committed(blocks, snapshot);
                           done();
                         });
                         write_commits();
                       });
}

void Core::on_committed(const std::vector<ExecutedPtr>& blocks,
                        const std::shared_ptr<const storage::Snapshot>& snapshot) {
  last_progress_ = NodeClock::now();
  const Height height = snapshot->tip().height;
  if (height > execution_.final_state().tip().height) execution_.advance(snapshot);
  if (std::ranges::any_of(blocks, [this](const auto& block) { return right_.is_of_another_life(block->header); }))
    step(consensus::RolledBack{});
  end_if_too_old(*snapshot);
  if (blocks.back()->ref().closes_epoch) note_recoveries();
  recheck_pending_recovery();
  parts_.committed(snapshot);  // first: whoever is told that an event is final finds it in what he reads next
  if (parts_.blocks_final) parts_.blocks_final(blocks);
  for (const auto& block : blocks) {
    intake_.on_final(*block);
    consider_checkpoint(block->header, block->range.root(), block->ref().closes_epoch);
  }
  log_event(Level::kDebug, "blocks_final", {{"height", height.value}, {"log_size", snapshot->tip().log_size.value}});
  intake_.judge_pool(height);
  forget_decided();
  retry_waiting();
  answers_.log_grew();
  arm_heartbeat();
  update_work();
}

}  // namespace kimberlite::runtime
