// CatchUp brings a node that is far behind up to a finalized block. It fetches log ranges from several peers in
// parallel, and each range is proven to be part of the finalized log before use (range_fetch.h). The workers verify the
// envelopes' signatures. Fetching, execution and disk writes overlap. Only the core thread may use this class.
#pragma once

#include <atomic>
#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/io_context.hpp>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "consensus/types.h"
#include "node/runtime/blocks/execution.h"
#include "node/runtime/peers/peer_inbox.h"
#include "node/runtime/platform/timer.h"
#include "node/runtime/sync/range_fetch.h"
#include "proto/recovery/disaster_recovery.h"

namespace kimberlite::runtime {

/// Maximum number of log segments (see range_fetch.h) that are being verified or waiting for execution.
inline constexpr std::size_t kSegmentsOpenMax = 4;
/// Executed blocks are committed in batches, with one Merkle map update each. A batch ends once it has this many
/// blocks, or this many changed state values. An event changes one to three values.
inline constexpr std::size_t kCatchUpBlocksPerCommit = 64;
inline constexpr std::size_t kCatchUpChangesPerCommit = 32'768;
/// Maximum number of unfinished commits. Their blocks stay in memory until they are durable.
inline constexpr std::size_t kCatchUpCommitsMax = 2;
/// Initial and maximum timeout for fetching the target block from one peer. The timeout doubles with each attempt,
/// because the local connection may be slow.
inline constexpr std::int64_t kCatchUpTimeoutMs = 2'000;
inline constexpr std::int64_t kCatchUpTimeoutMaxMs = 8'000;

class CatchUp {
 public:
  /// The operations that CatchUp needs from the core.
  struct Parts {
    /// Requests the target block. Each attempt goes to a different peer, starting with those that voted for the block.
    std::function<void(const consensus::QuorumCertificate& finalization, std::size_t attempt)> request_block;
    std::function<void(std::size_t peer, LogIndex first, std::uint64_t count, LogSize target)> request_range;
    std::function<void(std::size_t peer, const Error& why)> punish;
    /// Commits executed blocks that follow the final one. The callback `done` runs once Execution has advanced to the
    /// committed state. Commits finish in the order of the calls.
    std::function<void(std::vector<ExecutedPtr>, const std::optional<consensus::QuorumCertificate>& finalization,
                       std::function<void()> done)>
        commit;
    std::function<void(const consensus::BlockRef&, const consensus::QuorumCertificate&)> caught_up;
    /// Called if the target is a disaster recovery block, and the local log is not a prefix of that block's log. The
    /// catch-up has then ended without executing anything.
    std::function<void(const consensus::QuorumCertificate& recovery)> diverged;
    std::function<std::vector<std::size_t>()> connected_peers;
  };
  CatchUp(Digest chain_id, Execution& execution, boost::asio::io_context& core, boost::asio::any_io_executor workers,
          std::size_t verify_threads, Parts parts);

  /// Starts catching up to the block that `finalization` certifies, and calls Parts::caught_up when that block is
  /// stored. If a catch-up is already running, as can happen when a new epoch begins, the new one starts afterwards;
  /// only the latest waiting request is kept. For a disaster recovery, the argument `end` holds the conditions that the
  /// block must meet.
  void start(const consensus::QuorumCertificate& finalization,
             const std::optional<ExpectedLastBlock>& end = std::nullopt);
  /// Handles a block from a peer. Returns true if it is the awaited target block.
  bool on_block(const BlockFrame& block);
  void on_range(std::size_t peer, LogRangeFrame range);
  [[nodiscard]] bool active() const { return target_.has_value(); }
  /// Returns true if `block` is the target of the running or the queued catch-up.
  [[nodiscard]] bool is_target(const Digest& block) const {
    return (target_ && target_->block == block) || (next_ && next_->block == block);
  }
  void stop();

 private:
  struct Leaf {
    std::string bytes;
    EnvelopePtr envelope;  // null if the leaf is a block record
    bool unreadable{};     // true if decoding failed (it may need newer rules); never execute it
  };
  // A segment of the log. Each worker parses and verifies one slice of its leaves.
  struct SegmentJob {
    std::vector<Leaf> leaves;
    std::atomic<std::size_t> slices_left;
    bool opened{};       // true once all slices are verified
    std::size_t next{};  // the index of the next leaf to execute
  };
  void request_block();
  [[nodiscard]] bool proves_other_prefix(const LogRangeFrame& range) const;
  void open_segments();
  void open(std::vector<std::string> leaves);
  void pump();
  void execute_leaves();
  void execute(const std::string& record_leaf);
  /// Returns true if enough blocks have been executed to commit them.
  [[nodiscard]] bool batch_is_full() const;
  void commit(const std::optional<consensus::QuorumCertificate>& finalization, std::function<void()> done);
  void finish();
  void end_early(const BlockHeader& header);
  void report_caught_up(const consensus::BlockRef& block, const consensus::QuorumCertificate& finalization);
  void reset();

  Digest chain_id_;
  Execution& execution_;
  boost::asio::io_context& core_;
  boost::asio::any_io_executor workers_;
  std::size_t verify_threads_;
  Parts parts_;
  RangeFetch fetch_;
  Timer timer_;

  std::optional<consensus::QuorumCertificate> target_;
  std::optional<ExpectedLastBlock> end_;
  std::optional<consensus::QuorumCertificate> next_;  // the target requested while a catch-up was running
  std::optional<ExpectedLastBlock> next_end_;
  std::optional<BlockHeader> target_header_;
  bool rules_too_new_{};  // true once an executed block has activated an unsupported rules version
  bool finishing_{};      // true once the target block has been queued for commit
  std::string target_leaf_;
  std::deque<std::shared_ptr<SegmentJob>> segment_jobs_;  // in log order
  std::vector<EnvelopePtr> envelopes_;                    // the envelopes read since the last block record
  std::vector<ExecutedPtr> executed_;                     // the blocks for the next commit
  std::size_t executed_changes_{};
  std::size_t commits_{};
  std::int64_t block_wait_ms_{};
  std::size_t attempts_{};
};

}  // namespace kimberlite::runtime
