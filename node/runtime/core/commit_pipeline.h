// CommitPipeline writes finalized blocks to the store, in height order and without blocking the core thread. Consensus
// and catch-up both feed it. Only the core thread may use this class.
#pragma once

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/io_context.hpp>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "consensus/types.h"
#include "node/runtime/blocks/execution.h"
#include "node/runtime/peers/membership.h"
#include "node/runtime/platform/disk_writer.h"
#include "node/runtime/sync/state_snapshots.h"

namespace kimberlite::runtime {

class CommitPipeline {
 public:
  /// The pipeline's dependencies. Every referenced object must outlive the pipeline.
  struct Parts {
    StoreWriter& writer;
    StateSnapshots& snapshots;
    const Membership& membership;
    boost::asio::io_context& context;  ///< the core thread's event loop
    /// runs the Merkle map updates that catch-up postpones to the end of a batch
    boost::asio::any_io_executor workers;
    /// Called once for each commit, in height order, after its blocks are durable. `state` includes those blocks, and
    /// also later ones if several commits shared a disk sync.
    std::function<void(const std::vector<ExecutedPtr>& blocks, const std::shared_ptr<const storage::Snapshot>& state)>
        committed;
  };
  /// `stored_height` is the height of the newest block that is already in the store.
  CommitPipeline(Parts parts, Height stored_height) : parts_(std::move(parts)), queued_height_(stored_height) {}

  /// Queues consecutive finalized blocks for writing, skipping those that were queued before. `finalization` is the
  /// last block's certificate, and is required if that block closes an epoch.
  ///
  /// Calls `done` on the core thread right after Parts::committed. If every block was skipped, `done` is posted
  /// immediately and may run before the blocks are durable.
  void commit(std::vector<ExecutedPtr> blocks, const std::optional<consensus::QuorumCertificate>& finalization,
              std::function<void()> done);

  /// Returns the height of the newest block that is queued, being written, or stored.
  [[nodiscard]] Height queued_height() const { return queued_height_; }

 private:
  // The arguments of one call to commit().
  struct Commit {
    std::vector<ExecutedPtr> blocks;
    std::optional<consensus::QuorumCertificate> finalization;
    std::function<void()> done;
  };

  void process_queues();
  void update_map_on_worker(const ExecutedPtr& block);
  void write(Commit commit);

  Parts parts_;
  Height queued_height_;
  std::deque<Commit> queued_;                      // commits not yet handed to the store writer
  std::deque<std::function<void()>> completions_;  // callbacks of durable commits that have not run yet
  bool busy_{};                                    // true while process_queues() runs or a worker updates the map
};

}  // namespace kimberlite::runtime
