#include "node/runtime/core/proposals.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "kimberlite/v1/peer.pb.h"
#include "node/runtime/platform/clock.h"
#include "node/runtime/platform/log.h"
#include "proto/base/assert.h"

namespace kimberlite::runtime {
namespace {

// Checks the rules that apply only to proposals. The timestamp must be plausible, the view and proposer must match the
// proposal, and the block must not be marked as a disaster recovery.
Result<void> check_proposed(const BlockHeader& header, const consensus::VerifyRequest& request,
                            const std::string& proposer, std::int64_t early_ms) {
  if (early_ms > 0)
    return fail(Reason::WRONG_CLOCK, "time_ms", "the block's time is too far ahead of this node's clock",
                "Check the clocks of this node and of the proposer.");
  // A re-proposed block keeps its original timestamp, so only new blocks must be recent.
  const bool is_new = header.view == request.view;
  if (is_new && early_ms < -kBlockTimeAheadMaxMs - kBlockTimeBehindMaxMs)
    return fail(Reason::WRONG_CLOCK, "time_ms", "the block's time is too far behind this node's clock",
                "Check the clocks of this node and of the proposer.");
  if (header.is_recovery)
    return fail(Reason::LEAF_ALTERED, "rescue",
                "the block is marked as a disaster recovery, which a validator may not propose",
                "The validator that proposed the block is faulty.");
  if (header.view != request.block.view || (header.view == request.view && header.proposer != proposer))
    return fail(Reason::LEAF_ALTERED, "proposer",
                "the proposed block names a different consensus view or proposer than the proposal that contains it",
                "The validator that proposed the block is faulty.");
  return {};
}

}  // namespace

bool Proposals::build(const consensus::BuildRequest& request, bool heartbeat) {
  build_timer_.cancel();
  const auto self = parts_.eligibility.voting_index();
  if (!self || !parts_.bodies.ensure_executed(request.parent.digest)) {
    parts_.respond(consensus::Built{request.view, std::nullopt});
    return true;
  }
  if (delay_for_batching(request)) return false;
  const TimeMs parent_time = parts_.execution.time_of(request.parent.digest);
  const BlockTemplate block_template{request.view, std::max(TimeMs{parent_time.value + 1}, wall_now_ms()),
                                     parts_.membership.validators()[*self].participant,
                                     std::min(envelopes_max(), block_limit_.envelopes_max(steady_now_ms()))};
  const auto block = parts_.execution.build(
      request.parent.digest, block_template, parts_.pool.candidates(), heartbeat,
      [this](const EnvelopePtr& envelope, const ledger::Refusal&) { parts_.pool.mark_blocked(envelope->id()); });
  if (!block) {
    // No envelope was accepted. If there are no undecided blocks, the envelopes failed on the final state itself, so
    // their submitters can get the rejection now.
    const auto& tip = parts_.execution.final_state().tip();
    if (parts_.execution.newest() == tip.block) parts_.intake.revalidate_pool(tip.height);
    parts_.respond(consensus::Built{request.view, std::nullopt});
    return true;
  }
  Entry entry{.record_leaf = block->record_leaf};
  for (const auto& envelope : block->envelopes) entry.envelopes.ids.push_back(envelope->id());
  remember({block->digest, *self}, std::move(entry));
  block_limit_.on_block(block->envelopes.size(), steady_now_ms());
  parts_.executed(block);
  parts_.respond(consensus::Built{request.view, block->ref()});
  return true;
}

// Returns true, and starts the timer, if building should wait for more envelopes. Each view is delayed at most once.
bool Proposals::delay_for_batching(const consensus::BuildRequest& request) {
  const auto parent = parts_.execution.find(request.parent.digest);
  if (!parent || parent->envelopes.size() < 2) return false;
  const std::int64_t wait_ms =
      std::min(kBatchingDelayMs, parent->header.time_ms.value + kBatchingDelayMs - wall_now_ms().value);
  if (wait_ms <= 0 || delayed_view_ == request.view) return false;
  delayed_view_ = request.view;
  build_timer_.expires_after(std::chrono::milliseconds(wait_ms));
  build_timer_.async_wait([this, request](const boost::system::error_code& error) {
    if (!error) parts_.build_now(request);
  });
  return true;
}

void Proposals::add(const Digest& block, consensus::ValidatorIndex leader, std::string record_leaf,
                    std::vector<Digest> envelope_ids) {
  const Key key{block, leader};
  if (proposals_.contains(key)) return;
  remember(key, {.record_leaf = std::move(record_leaf), .envelopes = {std::move(envelope_ids), {}}});
}

void Proposals::remember(const Key& key, Entry entry) {
  entry.order = ++order_;
  proposals_.insert_or_assign(key, std::move(entry));
  std::size_t held = 0;
  auto oldest = proposals_.end();
  for (auto it = proposals_.begin(); it != proposals_.end(); ++it) {
    if (it->first.leader != key.leader) continue;
    ++held;
    if (oldest == proposals_.end() || it->second.order < oldest->second.order) oldest = it;
  }
  if (held > kProposalsPerLeaderMax) proposals_.erase(oldest);
}

// Returns the maximum number of envelopes in a block that this node proposes or votes for. The limit is one while
// non-final blocks take up too much disk space. Blocks of that size are acceptable to every node.
std::size_t Proposals::envelopes_max() const {
  return parts_.bodies.bytes() < parts_.undecided_bytes_max ? kBlockEnvelopesMax : 1;
}

void Proposals::verify(const consensus::VerifyRequest& request) {
  const Key key{request.block.digest, request.leader};
  const auto it = proposals_.find(key);
  if (it == proposals_.end()) {
    // The leader re-proposed a block that this node fetched or reloaded from disk. The block is valid if it has been
    // executed.
    const bool known = parts_.bodies.ensure_executed(request.block.digest);
    if (const auto block = known ? parts_.execution.find(request.block.digest) : nullptr) parts_.executed(block);
    parts_.respond(consensus::Verified{request.view, request.block.digest, known});
    return;
  }
  it->second.verify = request;
  it->second.awaits_envelopes = false;
  it->second.envelopes.missing.clear();
  it->second.gossip_due = TimeMs{steady_now_ms().value + parts_.gossip_wait_ms};
  it->second.missing_envelope.reset();
  try_verify(key);
}

void Proposals::respond_to_verify(Entry& entry, bool valid) {
  const auto request = *std::exchange(entry.verify, std::nullopt);
  parts_.respond(consensus::Verified{request.view, request.block.digest, valid});
}

// Executes the proposal and delivers the result, if its parent and all its envelopes are available.
void Proposals::try_verify(const Key& key) {
  auto& entry = proposals_.at(key);
  if (!entry.verify) return;
  if (const auto known = parts_.execution.find(key.block)) {
    parts_.executed(known);
    respond_to_verify(entry, true);
    return;
  }
  const auto header = decode_block_leaf(entry.record_leaf);
  KIMBERLITE_ASSERT(header, "the block record of a received proposal can be decoded");
  if (!parts_.bodies.ensure_executed(header->parent)) return;
  std::vector<EnvelopePtr> envelopes;
  if (!collect_envelopes(key, entry, envelopes)) return;

  const std::string& proposer = parts_.membership.validators()[key.leader].participant;
  const std::int64_t early_ms = header->time_ms.value - wall_now_ms().value - kBlockTimeAheadMaxMs;
  // The leader of a block that is slightly too early may be honest: if the parent's timestamp was already at the limit,
  // the leader had to choose a later one.
  if (early_ms > 0 && early_ms <= parts_.delta_ms) return retry_after(early_ms);
  Result<void> as_proposed = check_proposed(*header, *entry.verify, proposer, early_ms);
  if (as_proposed && envelopes.size() > envelopes_max())
    as_proposed = fail(Reason::OVERLOADED, "count",
                       "blocks that are not final yet use too much disk space, so this node accepts only blocks with "
                       "at most one envelope",
                       "Run `kimberlite status` to see why blocks are not becoming final.");
  auto block = as_proposed ? parts_.execution.execute(entry.record_leaf, std::move(envelopes))
                           : std::unexpected(as_proposed.error());
  if (!block) {
    log_event(Level::kWarn, "proposal_refused",
              {{"participant", proposer}, {"reason", describe_peer_error(block.error())}});
    parts_.metrics.peer_message_refused(reason_name(block.error().reason));
    respond_to_verify(entry, false);
    return;
  }
  block_limit_.on_block((*block)->envelopes.size(), steady_now_ms());
  parts_.executed(*block);
  respond_to_verify(entry, true);
  parts_.retry_all();
}

// Collects the proposal's envelopes from the pool. Returns true if all are present. Missing ones are probably on their
// way, because a proposal can overtake gossip, so they are requested from the leader only after a wait.
//
// The function runs whenever envelopes arrive. To stay cheap, it remembers one missing envelope and scans the list
// again only once that envelope is in the pool.
bool Proposals::collect_envelopes(const Key& key, Entry& entry, std::vector<EnvelopePtr>& envelopes) {
  const TimeMs now = steady_now_ms();
  const bool wait_has_ended = entry.gossip_due && now >= *entry.gossip_due;
  if (wait_has_ended) entry.gossip_due.reset();
  if (wait_has_ended || !entry.missing_envelope || parts_.pool.find(*entry.missing_envelope)) {
    std::vector<Digest> to_request;
    for (const auto& id : entry.envelopes.ids) {
      if (auto envelope = parts_.pool.find(id)) {
        envelopes.push_back(std::move(envelope));
        continue;
      }
      entry.missing_envelope = id;
      if (entry.envelopes.missing.insert(id).second || wait_has_ended) to_request.push_back(id);
    }
    if (envelopes.size() == entry.envelopes.ids.size()) return true;
    entry.awaits_envelopes = true;
    if (!entry.gossip_due) request_from_leader(key, to_request);
  }
  if (entry.gossip_due) retry_after(entry.gossip_due->value - now.value);
  return false;
}

void Proposals::request_from_leader(const Key& key, const std::vector<Digest>& ids) const {
  const auto peer = parts_.membership.peer_of(key.leader);
  if (!peer || ids.empty()) return;
  v1::PeerMessage request;
  for (const Digest& id : ids) request.mutable_envelope_request()->add_ids(std::string(id.view()));
  parts_.connections.send(*peer, net::Priority::kProposal, request);
}

Proposals::Envelopes* Proposals::newest_incomplete() {
  Entry* newest = nullptr;
  for (auto& [key, entry] : proposals_) {
    const bool awaits_envelopes = entry.verify && entry.awaits_envelopes;
    if (awaits_envelopes && (newest == nullptr || entry.verify->view > newest->verify->view)) newest = &entry;
  }
  return newest == nullptr ? nullptr : &newest->envelopes;
}

void Proposals::retry_after(std::int64_t wait_ms) {
  const SteadyTime then = NodeClock::now() + std::chrono::milliseconds(wait_ms);
  if (retry_at_ && *retry_at_ <= then) return;  // an earlier timer will retry all proposals anyway
  retry_at_ = then;
  retry_timer_.expires_at(then);
  retry_timer_.async_wait([this](const boost::system::error_code& error) {
    if (error) return;
    retry_at_.reset();
    parts_.retry_all();
  });
}

void Proposals::retry() {
  std::vector<Key> waiting;
  for (const auto& [key, entry] : proposals_)
    if (entry.verify) waiting.push_back(key);
  for (const auto& key : waiting)
    if (proposals_.contains(key)) try_verify(key);
}

bool Proposals::encode(const Digest& block, v1::Proposal& out) const {
  const auto it = proposals_.lower_bound({block, 0});
  if (it == proposals_.end() || it->first.block != block) return false;
  out.set_record_leaf(it->second.record_leaf);
  for (const auto& id : it->second.envelopes.ids) out.add_envelope_ids(std::string(id.view()));
  return true;
}

std::optional<Digest> Proposals::parent_if_complete(const Digest& block) const {
  const auto it = proposals_.lower_bound({block, 0});
  if (it == proposals_.end() || it->first.block != block) return std::nullopt;
  const auto is_pooled = [this](const Digest& id) { return parts_.pool.find(id) != nullptr; };
  if (!std::ranges::all_of(it->second.envelopes.ids, is_pooled)) return std::nullopt;
  const auto header = decode_block_leaf(it->second.record_leaf);
  return header ? std::optional(header->parent) : std::nullopt;
}

void Proposals::forget_decided() {
  const Height final_height = parts_.execution.final_state().tip().height;
  std::erase_if(proposals_, [&](const auto& item) {
    const auto header = decode_block_leaf(item.second.record_leaf);
    return !header || header->height.value + 1 < final_height.value;
  });
}

void Proposals::stop() {
  retry_timer_.cancel();
  build_timer_.cancel();
}

}  // namespace kimberlite::runtime
