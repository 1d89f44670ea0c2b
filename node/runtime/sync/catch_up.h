// Catching up by log range: from a finalization far above us to that block, executed and committed. Leaves are fetched
// from several peers at once. They are proven to be part of the finalized log before anything is executed
// (range_fetch.h). All workers verify their signatures. Fetching, executing and writing go on side by side. One owner
// (the core thread).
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
#include "node/runtime/machine/timer.h"
#include "node/runtime/peers/peer_inbox.h"
#include "node/runtime/sync/range_fetch.h"
#include "proto/rescue.h"

namespace kimberlite::runtime {

/// Most segments whose signatures are being verified, or that wait for their execution.
inline constexpr std::size_t kSegmentsOpenMax = 4;
/// Blocks, and values that they changed, after which they are committed together, with one update of the map. An event
/// changes one to three values.
inline constexpr std::size_t kCatchUpBlocksPerCommit = 64;
inline constexpr std::size_t kCatchUpChangesPerCommit = 32'768;
/// Most commits that the store writer has and has not finished. Their blocks stay in memory until then.
inline constexpr std::size_t kCatchUpCommitsMax = 2;
/// A peer that does not answer a request for the target within this time is passed over. The next one has twice as
/// long, up to the maximum, since our own line may be slow.
inline constexpr std::int64_t kCatchUpTimeoutMs = 2'000;
inline constexpr std::int64_t kCatchUpTimeoutMaxMs = 8'000;

class CatchUp {
 public:
  /// What the core does for it.
  struct Parts {
    /// Asks a peer for the block, with each attempt another one. Those that voted for it come first.
    std::function<void(const consensus::QuorumCertificate& finalization, std::size_t attempt)> request_block;
    std::function<void(std::size_t peer, LogIndex first, std::uint64_t count, LogSize target)> request_range;
    std::function<void(std::size_t peer, const Error& why)> punish;
    /// Commits executed blocks that follow the final one. `done` runs after Execution::advance. Commits finish in the
    /// order of the calls.
    std::function<void(std::vector<ExecutedPtr>, const std::optional<consensus::QuorumCertificate>& finalization,
                       std::function<void()> done)>
        commit;
    std::function<void(const consensus::BlockRef&, const consensus::QuorumCertificate&)> caught_up;
    /// The log that a recovery continues does not begin with ours. The catch-up has ended without executing anything.
    std::function<void(const consensus::QuorumCertificate& recovery)> diverged;
    std::function<std::vector<std::size_t>()> connected_peers;
  };
  CatchUp(Digest chain_id, Execution& execution, boost::asio::io_context& core, boost::asio::any_io_executor workers,
          std::size_t verify_threads, Parts parts);

  /// Starts towards the block that this finalization certifies, and answers with Parts::caught_up. Consensus has one
  /// catch-up under way at a time, but a new epoch begins anew. So a request that comes while one runs is started after
  /// it.
  /// `end`: what the block must be, if root keys made it final.
  void start(const consensus::QuorumCertificate& finalization, const std::optional<RescuedEnd>& end = std::nullopt);
  /// True if it is the block that was asked for.
  bool on_block(const BlockFrame& block);
  void on_range(std::size_t peer, LogRangeFrame range);
  [[nodiscard]] bool active() const { return target_.has_value(); }
  /// Whether it goes to this block, now or next.
  [[nodiscard]] bool seeks(const Digest& block) const {
    return (target_ && target_->block == block) || (next_ && next_->block == block);
  }
  void stop();

 private:
  struct Leaf {
    std::string bytes;
    EnvelopePtr envelope;  // null: a block record
    bool unreadable{};     // of newer rules, as long as nobody executes it
  };
  // A segment on its way through the workers.
  struct Opening {
    std::vector<Leaf> leaves;
    std::atomic<std::size_t> slices_left;
    bool opened{};       // all slices are back
    std::size_t next{};  // leaf to be executed
  };
  void request_block();
  [[nodiscard]] bool proves_other_prefix(const LogRangeFrame& range) const;
  void open_segments();
  void open(std::vector<std::string> leaves);
  void pump();
  void execute_leaves();
  void execute(const std::string& record_leaf);
  /// Executed blocks for a commit.
  [[nodiscard]] bool have_enough() const;
  void commit(const std::optional<consensus::QuorumCertificate>& finalization, std::function<void()> done);
  void finish();
  void end_early(const BlockHeader& header);
  void answer(const consensus::BlockRef& block, const consensus::QuorumCertificate& finalization);
  void forget();

  Digest chain_id_;
  Execution& execution_;
  boost::asio::io_context& core_;
  boost::asio::any_io_executor workers_;
  std::size_t verify_threads_;
  Parts parts_;
  RangeFetch fetch_;
  Timer timer_;

  std::optional<consensus::QuorumCertificate> target_;
  std::optional<RescuedEnd> end_;
  std::optional<consensus::QuorumCertificate> next_;  // asked for meanwhile
  std::optional<RescuedEnd> next_end_;
  std::optional<BlockHeader> target_header_;
  bool rules_too_new_{};  // from the last executed block on
  bool finishing_{};      // the target was handed to the store writer
  std::string target_leaf_;
  std::deque<std::shared_ptr<Opening>> opening_;  // in the order of the log
  std::vector<EnvelopePtr> envelopes_;            // of the block whose record is still to come
  std::vector<ExecutedPtr> executed_;             // to be committed
  std::size_t executed_changes_{};
  std::size_t commits_{};
  std::int64_t block_wait_ms_{};
  std::size_t attempts_{};
};

}  // namespace kimberlite::runtime
