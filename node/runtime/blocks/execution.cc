#include "node/runtime/blocks/execution.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/rules_version/rules_version.h"
#include "node/ledger/state_key.h"
#include "node/ledger/voting_set.h"
#include "proto/base/assert.h"

namespace kimberlite::runtime {
namespace {

Voters voters_after(const BlockHeader& header) {
  if (header.next_validators.is_zero()) return {header.epoch, header.validators};
  return {Epoch{header.epoch.value + 1}, header.next_validators};
}

// Returns the digest of the next epoch's validator set if the block changed the validators, and zero otherwise.
Digest next_validators(const storage::StateOverlay& state, Epoch epoch) {
  if (!state.changes().contains(ledger::key_of<v1::ValidatorsRecord>())) return {};
  const auto set = ledger::voting_set(state);
  KIMBERLITE_ASSERT(set.epoch.value == epoch.value + 1, "a change of validators takes effect in the next epoch");
  return set.validators.digest();
}

std::string describe_mismatch(const Digest& expected, const Digest& found) {
  return "the block record contains " + expected.hex() + ", but executing the block gives " + found.hex();
}

Result<void> seal(const ExecutedBlock& block, storage::MapUpdate update) {
  block.state->seal(std::move(update));
  if (block.state->state_root() == block.header.state_root) return {};
  return fail(Reason::STATE_ROOT_DIFFERS, "state_root",
              describe_mismatch(block.header.state_root, block.state->state_root()));
}

// Enforces the block size limits on other leaders' blocks. A block that does not fit into a frame could never be
// fetched.
Result<void> check_size(const std::vector<EnvelopePtr>& envelopes) {
  const auto add = [](std::size_t bytes, const EnvelopePtr& envelope) {
    return bytes + envelope->signed_bytes().size();
  };
  const std::size_t bytes = std::accumulate(envelopes.begin(), envelopes.end(), std::size_t{}, add);
  if (envelopes.size() > kBlockEnvelopesMax)
    return fail(Reason::FIELD_OUT_OF_RANGE, "count",
                "the block has " + std::to_string(envelopes.size()) + " envelopes, but the limit is " +
                    std::to_string(kBlockEnvelopesMax),
                "The node that made the block is faulty.");
  if (bytes > kBlockBytesMax)
    return fail(Reason::FIELD_OUT_OF_RANGE, "envelopes",
                "the block has " + std::to_string(bytes) + " bytes, but the limit is " + std::to_string(kBlockBytesMax),
                "The node that made the block is faulty.");
  return {};
}

// Tracks the execution cost that a leader has spent on rejected envelopes, per key and per participant. One key can use
// at most half of its participant's budget.
class RefusedWork {
 public:
  [[nodiscard]] bool is_exhausted(const OpenedEnvelope& envelope) const {
    const auto key = of_key_.find(envelope.key());
    const auto participant = of_participant_.find(envelope.envelope().participant());
    return (key != of_key_.end() && key->second >= kRefusedWorkPerKeyMax) ||
           (participant != of_participant_.end() && participant->second >= kRefusedWorkPerParticipantMax);
  }
  void add(const OpenedEnvelope& envelope, std::uint64_t work_bytes) {
    std::uint64_t& of_key = of_key_[envelope.key()];
    const std::uint64_t before = std::min(of_key, kRefusedWorkPerKeyMax);
    of_key += work_bytes;
    of_participant_[envelope.envelope().participant()] += std::min(of_key, kRefusedWorkPerKeyMax) - before;
  }

 private:
  std::map<PublicKey, std::uint64_t> of_key_;
  std::map<std::string, std::uint64_t> of_participant_;
};

// The part of a block's capacity that a group of envelopes uses.
struct Share {
  std::size_t envelopes{};
  std::size_t bytes{};
  std::uint64_t work_bytes{};
  [[nodiscard]] bool is_used_up(std::size_t block_envelopes_max) const {
    return envelopes * kBlockShares >= block_envelopes_max || bytes >= kBlockBytesMax / kBlockShares ||
           work_bytes >= kBlockWorkBytesMax / kBlockShares;
  }
};

}  // namespace

storage::FinalBlock to_final(const ExecutedBlock& block) {
  storage::FinalBlock out{block.record_leaf, block.header, {}, {}, block.state, {}};
  for (const auto& envelope : block.envelopes) {
    out.envelope_leaves.push_back(encode_accepted_leaf(envelope->signed_bytes()));
    out.envelope_ids.push_back(envelope->id());
  }
  return out;
}

Execution::Execution(Digest chain_id, Digest genesis_validators, std::shared_ptr<const storage::Snapshot> final_state,
                     std::size_t blocks_max)
    : chain_id_(chain_id),
      blocks_max_(blocks_max),
      first_voters_{Epoch{1}, genesis_validators},
      final_(std::make_shared<FinalState>(std::move(final_state))),
      final_voters_(voters_after_final()),
      final_range_(this->final_state().log_range()) {}

Voters Execution::voters_after_final() const {
  const auto record = final_state().record_leaf(final_state().tip().height);
  if (!record) return first_voters_;  // no block has been committed since genesis
  const auto header = decode_block_leaf(*record);
  KIMBERLITE_ASSERT(header, "the record of a final block can be decoded");
  return voters_after(*header);
}

Voters Execution::voters_on_child_of(const Digest& digest) const {
  return digest == final_state().tip().block ? final_voters_ : voters_after(blocks_.at(digest)->header);
}

bool Execution::has(const Digest& block) const {
  return block == final_state().tip().block || blocks_.contains(block);
}

ExecutedPtr Execution::find(const Digest& block) const {
  const auto it = blocks_.find(block);
  return it == blocks_.end() ? nullptr : it->second;
}

TimeMs Execution::time_of(const Digest& block) const {
  if (block == final_state().tip().block) return final_state().tip().block_time_ms;
  const auto executed = find(block);
  KIMBERLITE_ASSERT(executed, "the block was executed");
  return executed->header.time_ms;
}

std::shared_ptr<const storage::StateSource> Execution::state_of(const Digest& digest) const {
  if (digest == final_state().tip().block) return final_;
  return blocks_.at(digest)->state;
}

// The index lookup avoids walking the chain in the common case that no undecided block contains the envelope.
bool Execution::undecided_chain_has(const Digest& block, const Digest& id) const {
  if (!undecided_ids_.contains(id)) return false;
  for (auto executed = find(block); executed; executed = find(executed->header.parent))
    if (executed->ids.contains(id)) return true;
  return false;
}

bool Execution::chain_has(const Digest& block, const Digest& id) const {
  return undecided_chain_has(block, id) || final_location(id).has_value();
}

bool Execution::undecided_has(const Digest& id) const {
  return undecided_ids_.contains(id);
}

Execution::Parent Execution::parent_of(const Digest& digest) const {
  KIMBERLITE_ASSERT(has(digest), "a block is executed after its parent");
  if (digest == final_state().tip().block) {
    const auto& tip = final_state().tip();
    return {digest, tip.height, tip.block_time_ms, final_range_, final_, final_voters_};
  }
  const auto& block = *blocks_.at(digest);
  return {digest, block.header.height, block.header.time_ms, block.range, block.state, voters_after(block.header)};
}

// Adds candidates to the block until it is full. Envelopes beyond a participant's share go last, so that a flood of
// valid envelopes from one participant does not delay the others.
void Execution::fill(ExecutedBlock& block, const Parent& parent, const BlockTemplate& block_template,
                     const std::vector<EnvelopePtr>& candidates, const Skipped& skipped) const {
  Share all;
  std::map<std::string, Share> of_participant;
  RefusedWork refused;
  std::vector<EnvelopePtr> over_share;
  // Adds the envelope if it is valid. Returns false once the block is full.
  const auto try_add = [&](const EnvelopePtr& envelope) {
    const std::size_t bytes = envelope->signed_bytes().size();
    if (all.envelopes == block_template.envelopes_max || all.bytes + bytes > kBlockBytesMax) return false;
    if (refused.is_exhausted(*envelope) || chain_has(parent.digest, envelope->id())) return true;
    const auto applied = ledger::apply_envelope(
        *block.state, {block_template.time_ms, parent.voters.epoch, block_template.is_recovery}, *envelope);
    if (!applied) {
      skipped(envelope, applied.error());
      refused.add(*envelope, applied.error().work_bytes);
      return true;
    }
    if (all.work_bytes + applied->work_bytes > kBlockWorkBytesMax) return false;
    if (!block.ids.insert(envelope->id()).second) return true;
    for (Share* share : {&all, &of_participant[envelope->envelope().participant()]}) {
      ++share->envelopes;
      share->bytes += bytes;
      share->work_bytes += applied->work_bytes;
    }
    block.state->apply(applied->changes);
    block.range.append(leaf_hash(encode_accepted_leaf(envelope->signed_bytes())));
    block.envelopes.push_back(envelope);
    return true;
  };
  for (const auto& envelope : candidates)
    if (of_participant[envelope->envelope().participant()].is_used_up(block_template.envelopes_max))
      over_share.push_back(envelope);
    else if (!try_add(envelope))
      return;
  for (const auto& envelope : over_share)
    if (!try_add(envelope)) return;
}

ExecutedPtr Execution::build(const Digest& parent_digest, const BlockTemplate& block_template,
                             const std::vector<EnvelopePtr>& candidates, bool allow_empty, const Skipped& skipped) {
  const Parent parent = parent_of(parent_digest);
  auto block = std::make_shared<ExecutedBlock>();
  block->state = std::make_shared<storage::StateOverlay>(parent.state);
  block->range = parent.range;
  fill(*block, parent, block_template, candidates, skipped);
  if (block->envelopes.empty() && !allow_empty) return nullptr;
  block->state->seal();
  block->header = BlockHeader{.chain_id = chain_id_,
                              .epoch = parent.voters.epoch,
                              .view = block_template.view,
                              .height = Height{parent.height.value + 1},
                              .parent = parent.digest,
                              .time_ms = block_template.time_ms,
                              .proposer = block_template.proposer,
                              .first_index = LogIndex{parent.range.size().value},
                              .count = block->envelopes.size(),
                              .events_root = block->range.root(),
                              .state_root = block->state->state_root(),
                              .validators = parent.voters.set,
                              .next_validators = next_validators(*block->state, parent.voters.epoch),
                              .is_recovery = block_template.is_recovery};
  block->record_leaf = encode_block_leaf(block->header);
  return add_to_tree(std::move(block));
}

Result<void> Execution::check_header(const BlockHeader& header, const Parent& parent, std::size_t count) const {
  const auto wrong = [](std::string field, const std::string& message) {
    return fail(Reason::LEAF_ALTERED, std::move(field), message);
  };
  if (header.chain_id != chain_id_)
    return fail(Reason::WRONG_NETWORK, "chain_id", "the block belongs to another network",
                "The node that sent the block is faulty.");
  if (header.epoch != parent.voters.epoch) return wrong("epoch", "the block's epoch does not follow from its parent");
  if (header.validators != parent.voters.set)
    return wrong("validators", "the block names the wrong validator set for its epoch");
  if (header.height.value != parent.height.value + 1)
    return wrong("height", "the block's height is not its parent's height plus one");
  if (header.first_index.value != parent.range.size().value)
    return wrong("first_index", "the block does not start where its parent's log ends");
  if (header.count != count)
    return wrong("count", "the count in the block record differs from the number of envelopes");
  if (header.time_ms <= parent.time_ms) return wrong("time_ms", "the block's time is not later than its parent's time");
  return {};
}

Result<std::shared_ptr<ExecutedBlock>> Execution::execute_envelopes(const std::string& record_leaf,
                                                                    std::vector<EnvelopePtr> envelopes,
                                                                    UnstoredState* unstored) const {
  TRY(check_size(envelopes));
  TRY_ASSIGN(auto decoded, decode_block_leaf(record_leaf));
  BlockHeader& header = decoded;
  const Parent parent = parent_of(header.parent);
  TRY(check_header(header, parent, envelopes.size()));

  auto block = std::make_shared<ExecutedBlock>();
  block->range = parent.range;
  for (const auto& envelope : envelopes) block->range.append(leaf_hash(encode_accepted_leaf(envelope->signed_bytes())));
  if (block->range.root() != header.events_root)
    return fail(Reason::PROOF_INVALID, "events_root", describe_mismatch(header.events_root, block->range.root()));
  block->state = std::make_shared<storage::StateOverlay>(parent.state);
  const StateReader& state = unstored == nullptr ? static_cast<const StateReader&>(*block->state) : *unstored;
  std::uint64_t work_bytes = 0;
  for (const auto& envelope : envelopes) {
    if (chain_has(parent.digest, envelope->id()) || !block->ids.insert(envelope->id()).second)
      return fail(Reason::ENVELOPE_REPLAYED, envelope->id().hex(),
                  "the block contains an envelope that is already in the log",
                  "The node that made the block is faulty.");
    const auto applied = ledger::apply_envelope(state, {header.time_ms, header.epoch, header.is_recovery}, *envelope);
    if (!applied) {
      const auto& refusal = applied.error();
      return fail(refusal.reason, refusal.field, refusal.message.prefixed("envelope " + envelope->id().hex() + ": "));
    }
    work_bytes += applied->work_bytes;
    if (work_bytes > kBlockWorkBytesMax)
      return fail(Reason::TOO_COSTLY, "envelopes",
                  "the block is too large to execute, because its events involve more than " +
                      std::to_string(kBlockWorkBytesMax) + " bytes of ledger records",
                  "The node that made the block is faulty.");
    block->state->apply(applied->changes);
    if (unstored != nullptr) unstored->add(*block->state, applied->changes);
  }
  if (const Digest next = next_validators(*block->state, header.epoch); next != header.next_validators)
    return fail(Reason::LEAF_ALTERED, "next_validators", describe_mismatch(header.next_validators, next));
  block->header = std::move(header);
  block->record_leaf = record_leaf;
  block->envelopes = std::move(envelopes);
  return block;
}

Result<ExecutedPtr> Execution::execute(const std::string& record_leaf, std::vector<EnvelopePtr> envelopes) {
  if (auto known = find(block_digest(record_leaf))) return known;
  TRY_ASSIGN(auto block, execute_envelopes(record_leaf, std::move(envelopes), nullptr));
  TRY(seal(*block, block->state->map_update()));
  return add_to_tree(std::move(block));
}

UnstoredState Execution::unstored_at(const Digest& newest) const {
  UnstoredState state(final_, newest);
  for (const ExecutedPtr& block : chain_to(newest)) state.add(*block->state, block->state->changes());
  return state;
}

Result<ExecutedPtr> Execution::execute_final(const std::string& record_leaf, std::vector<EnvelopePtr> envelopes) {
  if (auto known = find(block_digest(record_leaf))) return known;
  TRY_ASSIGN(const auto header, decode_block_leaf(record_leaf));
  if (!unstored_ || unstored_->newest() != header.parent) unstored_ = unstored_at(header.parent);
  auto block = execute_envelopes(record_leaf, std::move(envelopes), &*unstored_);
  if (!block) {
    unstored_.reset();
    return std::unexpected(block.error());
  }
  (*block)->state->defer((*block)->header.state_root);
  ExecutedPtr kept = add_to_tree(*std::move(block));
  decided_ = kept->digest;
  unstored_->end_block(decided_);
  return kept;
}

Result<void> Execution::complete(const ExecutedBlock& block, storage::MapUpdate update) {
  return seal(block, std::move(update));
}

ExecutedPtr Execution::add_to_tree(std::shared_ptr<ExecutedBlock> block) {
  block->digest = block_digest(block->record_leaf);
  block->range.append(block->digest);
  if (blocks_.size() >= blocks_max_) evict_oldest_leaf(block->header.parent);
  const auto [kept, fresh] = blocks_.emplace(block->digest, block);
  if (fresh)
    for (const Digest& id : block->ids) ++undecided_ids_[id];
  return kept->second;
}

Execution::Blocks::iterator Execution::remove_from_tree(Blocks::iterator block) {
  for (const Digest& id : block->second->ids) {
    const auto counted = undecided_ids_.find(id);
    if (--counted->second == 0) undecided_ids_.erase(counted);
  }
  return blocks_.erase(block);
}

// Evicts the childless block with the lowest view, so that a leader cannot exhaust memory with proposals. Two blocks
// are never evicted: the newest finalized one, and the block `needed`, which is about to get a child.
void Execution::evict_oldest_leaf(const Digest& needed) {
  auto victim = blocks_.end();
  for (auto it = blocks_.begin(); it != blocks_.end(); ++it) {
    if (it->first == needed || it->first == decided_) continue;
    const bool is_parent =
        std::ranges::any_of(blocks_, [&](const auto& other) { return other.second->header.parent == it->first; });
    if (is_parent) continue;
    if (victim == blocks_.end() || it->second->header.view < victim->second->header.view) victim = it;
  }
  if (victim != blocks_.end()) remove_from_tree(victim);
}

Execution::DryRunResult Execution::dry_run(const OpenedEnvelope& envelope, TimeMs now) const {
  const Digest tip = newest();
  const auto time_after = [&](const Digest& parent) { return std::max(now, TimeMs{time_of(parent).value + 1}); };
  auto on_tip = ledger::apply_envelope(*state_of(tip), {time_after(tip), voters_on_child_of(tip).epoch}, envelope);
  if (on_tip) return {std::nullopt, on_tip->work_bytes};
  std::uint64_t work_bytes = on_tip.error().work_bytes;
  if (tip == final_state().tip().block) return {std::move(on_tip.error()), work_bytes};
  // The newest block may never become final, for example because a wrong clock has dated it years ahead.
  auto on_final =
      ledger::apply_envelope(*final_, {time_after(final_state().tip().block), final_voters_.epoch}, envelope);
  if (on_final) return {std::nullopt, work_bytes + on_final->work_bytes};
  work_bytes += on_final.error().work_bytes;
  return {std::move(on_final.error()), work_bytes};
}

std::optional<storage::EnvelopeLocation> Execution::final_location(const Digest& id) const {
  return final_->find_envelope(id);
}

Digest Execution::newest() const {
  Digest best = final_state().tip().block;
  std::pair<Height, View> highest{final_state().tip().height, View{}};
  for (const auto& [digest, block] : blocks_) {
    const std::pair<Height, View> at{block->header.height, block->header.view};
    if (at > highest) {
      highest = at;
      best = digest;
    }
  }
  return best;
}

std::vector<ExecutedPtr> Execution::decide(const Digest& block) {
  decided_ = block;
  return chain_to(block);
}

std::vector<ExecutedPtr> Execution::chain_to(const Digest& block) const {
  std::vector<ExecutedPtr> chain;
  for (Digest at = block; at != final_state().tip().block;) {
    auto executed = find(at);
    KIMBERLITE_ASSERT(executed, "every ancestor of a finalized block has been executed");
    at = executed->header.parent;
    chain.push_back(std::move(executed));
  }
  std::ranges::reverse(chain);
  return chain;
}

void Execution::advance(std::shared_ptr<const storage::Snapshot> final_state) {
  const storage::Tip tip = final_state->tip();
  const auto committed = blocks_.find(tip.block);
  if (committed == blocks_.end()) {
    unstored_.reset();
    final_range_ = final_state->log_range();
    final_ = std::make_shared<FinalState>(std::move(final_state));
  } else {
    final_range_ = committed->second->range;
    const auto chain = chain_to(tip.block);
    std::vector<FinalState::Step> steps;
    steps.reserve(chain.size());
    for (const auto& block : chain) steps.push_back({block->state->changes(), block->ids});
    final_ = std::make_shared<FinalState>(std::move(final_state), *final_, steps);
    if (unstored_) {
      for (const FinalState::Step& stored : steps) unstored_->drop_stored(stored.changes);
      unstored_->rebase(final_);
      if (unstored_->empty()) unstored_.reset();
    }
  }
  final_voters_ = voters_after_final();
  KIMBERLITE_ASSERT(final_range_.root() == tip.log_root, "the log root in memory equals the log root in the store");
  const auto remove_blocks_if = [this](const auto& condition) {
    const std::size_t before = blocks_.size();
    for (auto it = blocks_.begin(); it != blocks_.end();)
      it = condition(*it->second) ? remove_from_tree(it) : std::next(it);
    return blocks_.size() < before;
  };
  remove_blocks_if([&](const ExecutedBlock& block) { return block.header.height <= tip.height; });
  // Drop the descendants of blocks that competed with the committed chain. They can never become final.
  while (remove_blocks_if([&](const ExecutedBlock& block) { return !has(block.header.parent); })) continue;
  for (auto& [digest, block] : blocks_)
    if (block->header.parent == tip.block) block->state->rebase(final_);
}

std::uint32_t Execution::rules_version() const {
  return ledger::newest_rules(*state_of(newest())).number();
}

TimeMs Execution::ledger_time() const {
  return ledger::ledger_time(*final_, final_state().tip().block_time_ms);
}

}  // namespace kimberlite::runtime
