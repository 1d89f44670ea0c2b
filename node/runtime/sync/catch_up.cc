#include "node/runtime/sync/catch_up.h"

#include <algorithm>
#include <boost/asio/post.hpp>
#include <chrono>
#include <utility>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/rules_version/rules_version.h"
#include "node/runtime/platform/log.h"
#include "proto/base/assert.h"

namespace kimberlite::runtime {

CatchUp::CatchUp(Digest chain_id, Execution& execution, boost::asio::io_context& core,
                 boost::asio::any_io_executor workers, std::size_t verify_threads, Parts parts)
    : chain_id_(chain_id),
      execution_(execution),
      core_(core),
      workers_(std::move(workers)),
      verify_threads_(verify_threads),
      parts_(std::move(parts)),
      fetch_(core, {parts_.request_range, parts_.punish, parts_.connected_peers, [this] { pump(); }}),
      timer_(core) {}

void CatchUp::start(const consensus::QuorumCertificate& finalization, const std::optional<ExpectedLastBlock>& end) {
  if (target_) {
    next_ = finalization;
    next_end_ = end;
    return;
  }
  target_ = finalization;
  end_ = end;
  target_header_.reset();
  log_event(Level::kInfo, "catch_up_started",
            {{"target", finalization.block.hex()}, {"from_height", execution_.final_state().tip().height.value}});
  block_wait_ms_ = kCatchUpTimeoutMs;
  attempts_ = 0;
  request_block();
}

void CatchUp::stop() {
  next_.reset();
  reset();
}

void CatchUp::reset() {
  timer_.cancel();
  fetch_.stop();
  target_.reset();
  target_header_.reset();
  finishing_ = false;
  segment_jobs_.clear();
  envelopes_.clear();
  executed_.clear();
  executed_changes_ = 0;
}

// Requests the target block, and retries with the next peer after a timeout.
void CatchUp::request_block() {
  timer_.expires_after(std::chrono::milliseconds(block_wait_ms_));
  timer_.async_wait([this](const boost::system::error_code& error) {
    if (error || !target_ || target_header_) return;
    block_wait_ms_ = std::min(2 * block_wait_ms_, kCatchUpTimeoutMaxMs);
    request_block();
  });
  parts_.request_block(*target_, attempts_++);
}

bool CatchUp::on_block(const BlockFrame& block) {
  // Ignore other blocks and duplicate responses.
  if (!target_ || target_header_ || finishing_ || block.digest != target_->block) return false;
  auto header = decode_block_leaf(block.record_leaf);
  KIMBERLITE_ASSERT(header, "a decoded block frame contains a block record");
  timer_.cancel();
  if (end_ && !end_->matches(*header)) {
    log_event(
        Level::kError, "rescue_refused",
        {{"block", block.digest.hex()},
         {"why", "the recovery block does not follow the block at which the signers' root keys were proven valid"}});
    reset();
    if (next_) start(*std::exchange(next_, std::nullopt), next_end_);
    return true;
  }
  const auto& tip = execution_.final_state().tip();
  if (header->height <= tip.height) {
    end_early(*header);
    return true;
  }
  target_header_ = *std::move(header);
  target_leaf_ = block.record_leaf;
  fetch_.start(LogIndex{tip.log_size.value}, LogSize{target_header_->first_index.value + target_header_->count},
               target_header_->events_root);
  pump();
  return true;
}

void CatchUp::on_range(std::size_t peer, LogRangeFrame range) {
  if (!end_ || !proves_other_prefix(range)) return fetch_.on_range(peer, std::move(range));
  const consensus::QuorumCertificate recovery = *target_;
  reset();
  parts_.diverged(recovery);
  if (next_) start(*std::exchange(next_, std::nullopt), next_end_);
}

// Returns true if a valid range proves that the local log is not a prefix of the target's log. The first range starts
// at the end of the local log. If the logs agree, the Merkle peaks that it gives for the earlier leaves equal the local
// log's peaks.
bool CatchUp::proves_other_prefix(const LogRangeFrame& range) const {
  const storage::Snapshot& state = execution_.final_state();
  return target_header_ && range.first.value == state.tip().log_size.value &&
         range.target.value == target_header_->record_index().value && range.before != state.log_range().peaks() &&
         verify_range(range, target_header_->events_root);
}

// Advances verification, execution and committing as far as possible. Runs when leaves arrive, a segment is verified,
// or a commit completes.
void CatchUp::pump() {
  if (!target_header_) return;
  open_segments();
  execute_leaves();
  if (!rules_too_new_ && fetch_.finished() && segment_jobs_.empty() && commits_ < kCatchUpCommitsMax) finish();
}

void CatchUp::open_segments() {
  while (segment_jobs_.size() < kSegmentsOpenMax) {
    auto leaves = fetch_.pop_segment();
    if (!leaves) return;
    open(*std::move(leaves));
  }
}

// Parses a segment's leaves and verifies their signatures on all workers, then resumes on the core thread.
void CatchUp::open(std::vector<std::string> bytes) {
  auto job = std::make_shared<SegmentJob>();
  job->leaves.resize(bytes.size());
  for (std::size_t i = 0; i < bytes.size(); ++i) job->leaves[i].bytes = std::move(bytes[i]);
  const std::size_t slices = verify_threads_;
  job->slices_left = slices;
  segment_jobs_.push_back(job);
  for (std::size_t slice = 0; slice < slices; ++slice) {
    boost::asio::post(workers_, [this, job, slice, slices] {
      for (std::size_t i = slice; i < job->leaves.size(); i += slices) {
        auto signed_bytes = decode_accepted_leaf(job->leaves[i].bytes);
        if (signed_bytes && signed_bytes->empty()) continue;  // a block record
        auto envelope = signed_bytes ? open_envelope(*signed_bytes, chain_id_) : std::unexpected(signed_bytes.error());
        if (envelope)
          job->leaves[i].envelope = *std::move(envelope);
        else
          job->leaves[i].unreadable = true;
      }
      if (--job->slices_left > 0) return;
      boost::asio::post(core_, [this, job] {
        job->opened = true;
        pump();
      });
    });
  }
}

// Executes at most one segment per call, so that other tasks can run on the core thread. If a block activates an
// unsupported rules version, execution stops there, and committing that block shuts the node down.
void CatchUp::execute_leaves() {
  if (rules_too_new_ || segment_jobs_.empty() || !segment_jobs_.front()->opened) return;
  SegmentJob& segment = *segment_jobs_.front();
  while (segment.next < segment.leaves.size()) {
    if (commits_ == kCatchUpCommitsMax && batch_is_full()) return;
    Leaf leaf = std::move(segment.leaves[segment.next++]);
    KIMBERLITE_ASSERT(!leaf.unreadable, "every entry of a finalized log is a valid envelope or a block record");
    if (leaf.envelope) {
      envelopes_.push_back(std::move(leaf.envelope));
      continue;
    }
    execute(leaf.bytes);
    if (rules_too_new_) return commit(std::nullopt, [] {});
    if (batch_is_full() && commits_ < kCatchUpCommitsMax) commit(std::nullopt, [this] { pump(); });
  }
  segment_jobs_.pop_front();
  boost::asio::post(core_, [this] { pump(); });
}

bool CatchUp::batch_is_full() const {
  return executed_.size() >= kCatchUpBlocksPerCommit || executed_changes_ >= kCatchUpChangesPerCommit;
}

void CatchUp::execute(const std::string& record_leaf) {
  const auto header = decode_block_leaf(record_leaf);
  KIMBERLITE_ASSERT(header, "an entry of a finalized log that is not an envelope is a block record");
  if (header->height <= execution_.final_state().tip().height) {
    envelopes_.clear();  // consensus has finalized this block in the meantime
    return;
  }
  auto block = execution_.execute_final(record_leaf, std::move(envelopes_));
  envelopes_.clear();
  KIMBERLITE_ASSERT(block, "the result of executing a finalized block matches its record: " +
                               (block ? std::string() : block.error().to_string()));
  const bool touches_rules = (*block)->state->changes().contains(ledger::key_of<v1::NetworkRecord>());
  rules_too_new_ =
      touches_rules && ledger::newest_rules(*(*block)->state).number() > ledger::newest_supported_rules_version();
  executed_changes_ += (*block)->state->changes().size();
  executed_.push_back(*std::move(block));
}

void CatchUp::commit(const std::optional<consensus::QuorumCertificate>& finalization, std::function<void()> done) {
  ++commits_;
  executed_changes_ = 0;
  parts_.commit(std::exchange(executed_, {}), finalization, [this, done = std::move(done)] {
    --commits_;
    if (target_) done();
  });
}

void CatchUp::finish() {
  if (target_header_->height <= execution_.final_state().tip().height) return end_early(*target_header_);
  execute(target_leaf_);
  target_header_.reset();
  finishing_ = true;
  const auto block = executed_.back()->ref();
  // The finalization can be from a later view than the block, if the block was proposed again. It still names the same
  // block digest.
  commit(target_, [this, target = *target_, block] {
    target_.reset();
    finishing_ = false;
    log_event(Level::kInfo, "catch_up_done", {{"height", block.height.value}});
    report_caught_up(block, target);
  });
}

// Ends a catch-up whose target block is already final on this node. Consensus must still be notified, because it
// finalizes nothing while it waits for a catch-up.
void CatchUp::end_early(const BlockHeader& header) {
  const consensus::QuorumCertificate target = *target_;
  const consensus::BlockRef block{target.block, header.parent, header.height, header.view,
                                  !header.next_validators.is_zero()};
  reset();
  report_caught_up(block, target);
}

void CatchUp::report_caught_up(const consensus::BlockRef& block, const consensus::QuorumCertificate& finalization) {
  parts_.caught_up(block, finalization);
  if (next_ && !target_) start(*std::exchange(next_, std::nullopt), next_end_);
}

}  // namespace kimberlite::runtime
