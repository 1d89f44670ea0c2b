#include "node/runtime/core/commit_pipeline.h"

#include <boost/asio/post.hpp>
#include <string>

#include "node/ledger/voting_set.h"
#include "node/runtime/peers/codec.h"
#include "proto/base/assert.h"

namespace kimberlite::runtime {

void CommitPipeline::commit(std::vector<ExecutedPtr> blocks,
                            const std::optional<consensus::QuorumCertificate>& finalization,
                            std::function<void()> done) {
  std::erase_if(blocks, [this](const auto& block) { return block->header.height <= queued_height_; });
  if (blocks.empty()) {
    boost::asio::post(parts_.context, std::move(done));
    return;
  }
  queued_height_ = blocks.back()->header.height;
  queued_.push_back({std::move(blocks), finalization, std::move(done)});
  process_queues();
}

// Runs pending completions and hands queued commits to the store writer. Completions can call commit(), so a nested
// call returns at once and leaves the work to the outer loop.
void CommitPipeline::process_queues() {
  if (std::exchange(busy_, true)) return;
  while (!completions_.empty() || !queued_.empty()) {
    if (!completions_.empty()) {
      const auto completion = std::move(completions_.front());
      completions_.pop_front();
      completion();
      continue;
    }
    const ExecutedPtr last = queued_.front().blocks.back();
    if (last->state->deferred()) return update_map_on_worker(last);
    Commit commit = std::move(queued_.front());
    queued_.pop_front();
    write(std::move(commit));
  }
  busy_ = false;
}

// Catch-up defers the Merkle map update of a whole batch to its last block. A worker computes that update while the
// core thread executes the next batch. The pipeline stays busy meanwhile, because a completion would replace the state
// that the worker reads.
void CommitPipeline::update_map_on_worker(const ExecutedPtr& block) {
  boost::asio::post(parts_.workers, [this, block] {
    auto update = std::make_shared<storage::MapUpdate>(block->state->map_update());
    boost::asio::post(parts_.context, [this, block, update] {
      const auto completed = Execution::complete(*block, std::move(*update));
      KIMBERLITE_ASSERT(completed, "executing finalized blocks gives the state root in their records: " +
                                       (completed ? std::string() : completed.error().to_string()));
      busy_ = false;
      process_queues();
    });
  });
}

void CommitPipeline::write(Commit commit) {
  std::vector<storage::FinalBlock> final_blocks;
  for (const auto& block : commit.blocks) final_blocks.push_back(to_final(*block));
  const ExecutedBlock& last = *commit.blocks.back();
  const auto& finalization = commit.finalization;
  if (last.ref().closes_epoch) {
    KIMBERLITE_ASSERT(finalization, "the last block of an epoch is committed with its finalization");
    final_blocks.back().epoch_link =
        encode_epoch_link(last.record_leaf, *finalization, ledger::voting_set(*last.state).validators);
  }
  const bool snapshot_due = finalization && finalization->block == last.digest && !last.ref().closes_epoch &&
                            parts_.snapshots.due(last.header.height);
  std::string encoded = finalization ? encode_certificate(*finalization) : std::string();
  parts_.writer.commit(std::move(final_blocks), encoded, snapshot_due,
                       [this, blocks = std::move(commit.blocks), done = std::move(commit.done), encoded,
                        snapshot_due](const std::shared_ptr<const storage::Snapshot>& snapshot) {
                         completions_.push_back([this, blocks, done, encoded, snapshot_due, snapshot] {
                           if (snapshot_due)
                             parts_.snapshots.take(snapshot, encoded, parts_.membership.own_index().value_or(0));
                           parts_.committed(blocks, snapshot);
                           done();
                         });
                         process_queues();
                       });
}

}  // namespace kimberlite::runtime
