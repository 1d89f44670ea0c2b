#include "node/runtime/daemon/disaster_recovery.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "consensus/types.h"
#include "kimberlite/v1/consensus.pb.h"
#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/rescue.pb.h"
#include "kimberlite/v1/rules.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/rules_version/rules_version.h"
#include "node/ledger/state_key.h"
#include "node/ledger/voting_set.h"
#include "node/runtime/blocks/execution.h"
#include "node/runtime/blocks/undecided_bodies.h"
#include "node/runtime/peers/codec.h"
#include "proto/base/assert.h"
#include "proto/messages/strict.h"
#include "proto/rules_features.h"

namespace kimberlite::runtime {
namespace {

using consensus::QuorumCertificate;
using consensus::VoteKind;

std::unexpected<Error> refuse(std::string_view field, std::string_view cause, const Remedy& remedy) {
  return fail(Reason::BAD_REQUEST, field, cause, remedy);
}

/// How far a node got in one epoch, according to its store and vote journal.
struct EpochProgress {
  std::optional<QuorumCertificate> newest;  ///< the newest notarization or finalization
  View highest;                             ///< the highest view with a local vote or a certificate

  void add(const QuorumCertificate& certificate, Epoch epoch) {
    if (certificate.epoch != epoch) return;
    highest = std::max(highest, certificate.view);
    if (certificate.kind != VoteKind::kNullify && (!newest || newest->view < certificate.view)) newest = certificate;
  }
};

std::vector<consensus::JournalRecord> read_journal(const storage::VoteJournal& journal) {
  std::vector<consensus::JournalRecord> records;
  for (const auto& entry : journal.recovered()) {
    auto record = decode_record(entry.sequence, entry.payload);
    KIMBERLITE_ASSERT(record, "a journal record with a valid checksum can be decoded");
    records.push_back(*std::move(record));
  }
  return records;
}

EpochProgress read_epoch_progress(const storage::Store& store, const std::vector<consensus::JournalRecord>& journal,
                                  Epoch epoch) {
  EpochProgress known;
  std::vector<std::string> stored = store.kept_certificates();
  stored.push_back(store.finalization());
  for (const std::string& bytes : stored)
    if (const auto certificate = decode_certificate(bytes)) known.add(*certificate, epoch);
  for (const auto& record : journal) {
    if (record.vote.epoch == epoch) known.highest = std::max(known.highest, record.vote.view);
    if (record.justification) known.add(*record.justification, epoch);
  }
  return known;
}

/// Adds stored block bodies to the statement, oldest first: the block with the digest `newest`, and its ancestors that
/// are not final.
void add_blocks(const storage::Store& store, const Digest& newest, v1::Testimony& out) {
  std::map<Digest, v1::BlockBody> bodies;
  store.for_each_body([&bodies](const storage::Store::Body& body) {
    KIMBERLITE_ASSERT(bodies[body.block].ParseFromString(body.bytes), "a stored block body can be parsed");
  });
  std::vector<v1::BlockBody> chain;
  for (auto body = bodies.find(newest); body != bodies.end();) {
    const auto header = decode_block_leaf(body->second.record_leaf());
    KIMBERLITE_ASSERT(header, "a stored block body contains a block record");
    chain.push_back(std::move(body->second));
    bodies.erase(body);
    body = bodies.find(header->parent);
  }
  for (auto body = chain.rbegin(); body != chain.rend(); ++body) *out.add_blocks() = std::move(*body);
}

/// Appends a fence record: a nullify vote for view 0 of the next epoch. Every release stops voting in an epoch once its
/// journal has a record of a later one. Real views start at 1, so the record does not affect the next epoch.
Result<void> write_fence_record(storage::VoteJournal& journal, const Digest& chain_id, const SecretKey& key,
                                Epoch epoch, std::uint32_t place) {
  consensus::JournalRecord record{
      journal.next_sequence(), {VoteKind::kNullify, Epoch{epoch.value + 1}, View{}, {}, place, {}}, std::nullopt};
  record.vote.signature = consensus::Ed25519VoteSigner(chain_id, key).sign(record.vote);
  const storage::JournalEntry entry{record.sequence, encode_record(record)};
  return journal.append({&entry, 1});
}

Result<ExecutedPtr> execute(Execution& execution, const v1::BlockBody& body, const Digest& chain_id) {
  std::vector<EnvelopePtr> envelopes;
  for (const std::string& signed_bytes : body.envelopes()) {
    TRY_ASSIGN(auto envelope, open_envelope(signed_bytes, chain_id));
    envelopes.push_back(std::move(envelope));
  }
  return execution.execute(body.record_leaf(), std::move(envelopes));
}

/// Executes each body whose parent is available. Skips all others, and ignores execution errors.
void execute_all(Execution& execution, const google::protobuf::RepeatedPtrField<v1::BlockBody>& bodies,
                 const Digest& chain_id) {
  for (const v1::BlockBody& body : bodies) {
    const auto header = decode_block_leaf(body.record_leaf());
    if (header && execution.has(header->parent)) static_cast<void>(execute(execution, body, chain_id));
  }
}

/// Returns, for each participant, the state keys under which its root key records are stored. Searches both `state` and
/// the changes in `later`, which are not stored yet. Expired and revoked root keys are included.
std::map<std::string, std::vector<std::string>> root_keys(const storage::Snapshot& state, const StateChanges& later) {
  std::map<std::string, std::vector<std::string>> keys;
  const auto take = [&keys](const std::string& key, const std::string& value) {
    v1::KeyRecord record;
    if (record.ParseFromString(value) && record.kind() == v1::KEY_KIND_ROOT) keys[record.party()].push_back(key);
  };
  const std::string_view prefix = ledger::key_prefix(*v1::KeyRecord::descriptor());
  constexpr std::size_t kReadAtOnce = 1'000;
  std::string after;
  for (auto items = state.list(prefix, after, kReadAtOnce); !items.empty();
       items = state.list(prefix, after, kReadAtOnce)) {
    for (const auto& item : items) take(item.key, item.value);
    after = items.back().key;
  }
  for (const auto& [key, value] : later)
    if (key.starts_with(prefix)) take(key, value);
  return keys;
}

v1::ProvenRootKey prove_root(const storage::StateSource& state, const std::vector<std::string>& keys,
                             std::string_view participant, TimeMs now) {
  v1::ProvenRootKey out;
  for (const std::string& key : keys) {
    const auto value = state.get(key);
    v1::KeyRecord record;
    if (!value || !record.ParseFromString(*value) || !is_root_key(record, participant, now)) continue;
    out.set_public_key(record.public_key());
    out.set_record(*value);
    for (const Digest& sibling : storage::prove_state(state, key).siblings)
      out.mutable_map()->add_siblings(std::string(sibling.view()));
    return out;
  }
  return out;
}

std::unexpected<Error> nothing_final() {
  return refuse("", "this network has no final block, so there is nothing to recover",
                "Create a new network instead (see manual/operations/found.md).");
}

/// Builds a recovery proposal from the validators' statements and this node's store.
class RecoveryProposer {
 public:
  explicit RecoveryProposer(const StoppedNode& node)
      : genesis_(node.genesis),
        participant_(node.participant),
        state_(node.store.snapshot()),
        voting_(ledger::voting_set(*state_)),
        execution_(genesis_.chain_id, genesis_.validators.digest(), state_) {}

  Result<RecoveryProposal> propose(TimeMs now, const std::vector<std::string>& files, LastResort last_resort) {
    TRY(read(files));
    TRY(find_newest_certified_block());
    TRY_ASSIGN(auto last, find_or_build_closing_block(now));
    fill(*last);
    TRY(add_recent_hashes(last->header));
    TRY_ASSIGN(auto plan, check_recovery_proposal(genesis_, proposal_, last_resort));
    return RecoveryProposal{serialize_canonical(proposal_), std::move(plan)};
  }

 private:
  Result<void> read(const std::vector<std::string>& files) {
    std::map<std::uint32_t, v1::Testimony> by_validator;
    for (const std::string& bytes : files) {
      v1::Testimony statement;
      if (!parse_strict(bytes, statement, kRecoveryFileLimits)) {
        TRY_ASSIGN(auto envelope, open_envelope(bytes, genesis_.chain_id));
        envelopes_.push_back(std::move(envelope));
        continue;
      }
      if (statement.epoch() != voting_.epoch.value)
        return refuse("testimonies",
                      "a recovery statement is for epoch " + std::to_string(statement.epoch()) +
                          ", but this node is in epoch " + std::to_string(voting_.epoch.value),
                      "Let the surviving nodes catch up with each other, then collect new statements.");
      execute_all(execution_, statement.blocks(), genesis_.chain_id);
      by_validator.insert_or_assign(statement.validator(), std::move(statement));
    }
    for (auto& [validator, statement] : by_validator) *proposal_.add_testimonies() = std::move(statement);
    return {};
  }

  /// Sets `parent_block_` to the newest certified block in any statement. Fails if this node cannot build on that
  /// block.
  Result<void> find_newest_certified_block() {
    parent_block_ = state_->tip().block;
    for (const v1::Testimony& statement : proposal_.testimonies()) {
      highest_view_ = std::max(highest_view_, statement.highest_view());
      const v1::QuorumCertificate& newest = statement.certificate();
      if (!statement.has_certificate() || newest.view() <= proposal_.rescue().certificate().view()) continue;
      *proposal_.mutable_rescue()->mutable_certificate() = newest;
      parent_block_ = Digest::from_bytes(newest.block()).value_or(Digest{});
    }
    if (parent_block_ == genesis_.chain_id) return nothing_final();
    if (execution_.has(parent_block_)) return {};
    if (state_->height_of(parent_block_))
      return refuse("", "this node's log is longer than the log in any of the recovery statements",
                    "Make a new statement on this node and include it.");
    for (const v1::Testimony& statement : proposal_.testimonies())
      if (statement.final_height() > state_->tip().height.value && statement.validator() < voting_.validators.size())
        return refuse(
            "",
            "the log of " + voting_.validators[statement.validator()].participant + " is longer than this node's log",
            "Run this command on that participant's node.");
    return refuse(
        "",
        "block " + parent_block_.hex() +
            " was certified by a quorum, but none of the recovery statements contains it with all earlier blocks",
        "A surviving node knows of the block, but has not stored it, usually because its store was rebuilt. Add a "
        "statement from a node that has the block. Otherwise put back this node's earlier store, or create one with "
        "`kimberlited seed` from the newest backup or mirror of any participant, and make this node's statement again. "
        "Keep the vote journal. See manual/operations/disaster-recovery.md.");
  }

  /// Returns the block that closes the epoch. If the newest certified block already closes it, that block is reused: it
  /// may be final on the lost nodes, so no other block may replace it.
  Result<ExecutedPtr> find_or_build_closing_block(TimeMs now) {
    ExecutedPtr newest = execution_.find(parent_block_);
    if (!newest || newest->header.next_validators.is_zero()) return build(now);
    parent_block_ = newest->header.parent;
    if (parent_block_ == genesis_.chain_id) return nothing_final();
    return newest;
  }

  Result<ExecutedPtr> build(TimeMs now) {
    std::optional<Error> refused;
    const BlockTemplate what{.view = View{highest_view_ + 1},
                             .time_ms = std::max(TimeMs{execution_.time_of(parent_block_).value + 1}, now),
                             .proposer = participant_,
                             .is_recovery = true};
    auto block = execution_.build(parent_block_, what, envelopes_, false,
                                  [&refused](const EnvelopePtr& envelope, const ledger::Refusal& why) {
                                    refused = Error{why.reason, envelope->envelope().participant(), why.message};
                                  });
    if (refused) return std::unexpected(*refused);
    if (!block || block->header.next_validators.is_zero())
      return refuse("", "none of the files changes the validators",
                    "Have a participant register a new node with `kimberlite node register KEY --as CODE --save FILE`, "
                    "and include that file.");
    return block;
  }

  void fill(const ExecutedBlock& last) {
    for (Epoch epoch{1}; epoch < voting_.epoch; ++epoch.value) {
      const auto link = state_->epoch_link(epoch);
      KIMBERLITE_ASSERT(link && proposal_.mutable_epochs()->add_links()->ParseFromString(*link),
                        "the store has a link for every completed epoch");
    }
    const auto parent = execution_.find(parent_block_);
    StateChanges later;
    for (const ExecutedPtr& block : execution_.decide(last.digest)) {
      KIMBERLITE_ASSERT(proposal_.add_blocks()->ParseFromString(encode_body(*block)),
                        "an encoded block body can be parsed");
      if (block->digest == last.digest) break;
      for (const auto& [key, value] : block->state->changes()) later.insert_or_assign(key, value);
    }
    const ValidatorSet next = ledger::voting_set(*last.state).validators;
    for (const Validator& validator : next.all()) {
      v1::EpochValidator& out = *proposal_.add_validators();
      out.set_participant(validator.participant);
      out.set_node_key(std::string(validator.key.view()));
    }
    v1::Rescue& rescue = *proposal_.mutable_rescue();
    rescue.set_record_leaf(parent ? parent->record_leaf : state_->record_leaf(state_->tip().height).value_or(""));
    const storage::StateSource& state = parent ? static_cast<const storage::StateSource&>(*parent->state) : *state_;
    const auto roots = root_keys(*state_, later);
    for (const Validator& validator : voting_.validators.all()) {
      const auto keys = roots.find(validator.participant);
      *rescue.add_roots() = keys == roots.end() ? v1::ProvenRootKey()
                                                : prove_root(state, keys->second, validator.participant,
                                                             execution_.time_of(parent_block_));
    }
  }

  /// Adds the log's most recent leaf hashes to the proposal. They come from the store, and then from the proposal's own
  /// blocks.
  Result<void> add_recent_hashes(const BlockHeader& last) {
    const std::uint64_t stored = state_->tip().log_size.value;
    const std::uint64_t end_index = last.record_index().value;
    const std::uint64_t first = end_index - std::min(end_index, kRecentLeavesMax);
    const NodeReader read = [this](unsigned level, std::uint64_t index) { return state_->log_node(level, index); };
    TRY_ASSIGN(auto peaks, log_peaks(LogSize{std::min(first, stored)}, read));
    CompactRange before(LogSize{std::min(first, stored)}, std::move(peaks));
    v1::RecentHashes& recent = *proposal_.mutable_recent();
    const auto add = [&](const Digest& leaf) {
      if (before.size().value < first)
        before.append(leaf);
      else
        recent.mutable_leaves()->append(leaf.view());
    };
    for (std::uint64_t index = before.size().value; index < stored; ++index) {
      TRY_ASSIGN(const auto leaf, read(0, index));
      add(leaf);
    }
    for (const v1::BlockBody& body : proposal_.blocks()) {
      for (const std::string& envelope : body.envelopes()) add(leaf_hash(encode_accepted_leaf(envelope)));
      if (&body != &*proposal_.blocks().rbegin()) add(block_digest(body.record_leaf()));
    }
    recent.set_first_index(first);
    for (const Digest& peak : before.peaks()) recent.add_peaks(std::string(peak.view()));
    return {};
  }

  const GenesisDocument& genesis_;
  const std::string& participant_;
  std::shared_ptr<const storage::Snapshot> state_;
  ledger::VotingSet voting_;
  Execution execution_;
  std::vector<EnvelopePtr> envelopes_;  ///< the envelopes that register or retire nodes
  v1::RescueProposal proposal_;
  Digest parent_block_;  ///< the parent of the block that closes the epoch
  std::uint64_t highest_view_{};
};

/// Merges the signatures of several copies of one proposal. Fails if the copies are of different proposals.
Result<v1::RescueProposal> merge(const std::vector<std::string>& proposals) {
  v1::RescueProposal merged;
  std::map<std::uint32_t, std::string> signatures;
  std::string last;
  for (const std::string& bytes : proposals) {
    v1::RescueProposal copy;
    TRY(parse_strict(bytes, copy, kRecoveryFileLimits));
    if (copy.blocks().empty())
      return refuse("", "one of the files is not a recovery proposal",
                    "Give only signed copies of the file that `kimberlited recovery propose` wrote.");
    const std::string& leaf = copy.blocks().rbegin()->record_leaf();
    if (!last.empty() && leaf != last)
      return refuse("", "the files contain different recovery proposals",
                    "Give only signed copies of the same proposal.");
    last = leaf;
    for (const v1::RootSignature& each : copy.signatures()) signatures.emplace(each.validator(), each.signature());
    merged = std::move(copy);
  }
  merged.clear_signatures();
  for (const auto& [validator, signature] : signatures) {
    v1::RootSignature& out = *merged.add_signatures();
    out.set_validator(validator);
    out.set_signature(signature);
  }
  return merged;
}

Result<void> check_signers(const RecoveryPlan& plan) {
  if (plan.signed_by.size() >= plan.voters().quorum_size()) return {};
  std::string missing;
  for (const Validator& validator : plan.voters().all())
    if (!std::ranges::contains(plan.signed_by, validator.participant) && check_may_sign(plan, validator.participant))
      missing += " " + validator.participant;
  return fail(Reason::NOT_ENOUGH_SIGNATURES, "signatures",
              "the proposal has signatures from " + std::to_string(plan.signed_by.size()) + " root keys, but " +
                  std::to_string(plan.voters().quorum_size()) + " are required",
              "Collect more signatures from these participants:" + missing + ".");
}

/// Explains why the proposal's last block cannot be executed on this node's log.
std::unexpected<Error> cannot_continue(const storage::Snapshot& state, const RecoveryPlan& plan) {
  const Height height = state.tip().height;
  if (height < plan.base.height)
    return refuse("", "this node's log lacks blocks that the proposal builds on",
                  "Run this command on the node that made the proposal.");
  return fail(Reason::RECOVERY_LOSES_BLOCKS, "node.data_dir",
              "this node's final log reaches block " + std::to_string(height.value) +
                  ", but the recovery builds on block " + std::to_string(plan.base.height.value) +
                  " and does not continue that log");
}

}  // namespace

Result<Statement> make_recovery_statement(const StoppedNode& node, const StatementOptions& options) {
  const auto state = node.store.snapshot();
  const ledger::VotingSet voting = ledger::voting_set(*state);
  const auto place = voting.validators.index_of(node.key.public_key());
  if (!place)
    return refuse("node.key_file", "this node is not a validator in epoch " + std::to_string(voting.epoch.value),
                  "Make the recovery statement on a surviving validator, with its current node key.");
  if (node.journal == nullptr) return refuse("node.data_dir", "this node may not vote", node.follower_reason);
  const auto journal = read_journal(*node.journal);
  if (journal.empty() && !options.new_key)
    return refuse("node.data_dir",
                  "the vote journal is empty, so either the node's key is new or the node has lost its data",
                  "A node that has lost its data must not make a recovery statement. If the key is new and has never "
                  "voted on any machine, add --new-key.");
  const auto newest = journal.empty() ? consensus::Vote{} : journal.back().vote;
  const bool fenced = newest.epoch > voting.epoch && newest.view == View{};
  if (newest.epoch > voting.epoch && !fenced)
    return refuse("node.data_dir", "this node has already voted in a later epoch than its log reaches",
                  "Start the node and let it catch up first.");
  if (!fenced && !options.drill)
    TRY(write_fence_record(*node.journal, node.genesis.chain_id, node.key, voting.epoch,
                           static_cast<std::uint32_t>(*place)));

  const EpochProgress known = read_epoch_progress(node.store, journal, voting.epoch);
  v1::Testimony statement;
  statement.set_chain_id(std::string(node.genesis.chain_id.view()));
  statement.set_epoch(voting.epoch.value);
  statement.set_validator(static_cast<std::uint32_t>(*place));
  statement.set_final_height(state->tip().height.value);
  statement.set_final_time_ms(state->tip().height.value == 0 ? 0 : state->tip().block_time_ms.value);
  statement.set_made_ms(options.now.value);
  statement.set_drill(options.drill);
  statement.set_highest_view(known.highest.value);
  statement.set_new_key(std::ranges::none_of(journal, [](const auto& record) { return record.vote.view > View{}; }));
  if (known.newest) {
    encode(*known.newest, *statement.mutable_certificate());
    add_blocks(node.store, known.newest->block, statement);
  }
  statement.set_signature(
      std::string(node.key.sign_tagged(kRecoveryStatementTag, recovery_statement_payload(statement)).view()));
  return Statement{serialize_canonical(statement), voting.epoch, voting.validators.size(),
                   summarize_statement(statement, node.participant),
                   std::max(ledger::newest_rules(*state).number(), kFirstRulesVersion)};
}

Result<RecoveryProposal> propose_recovery(const StoppedNode& node, TimeMs now, const std::vector<std::string>& files,
                                          LastResort last_resort) {
  return RecoveryProposer(node).propose(now, files, last_resort);
}

Result<RecoveryPlan> apply_recovery(const StoppedNode& node, const std::vector<std::string>& proposals, bool dry_run,
                                    LastResort last_resort) {
  TRY_ASSIGN(const auto proposal, merge(proposals));
  auto plan = check_recovery_proposal(node.genesis, proposal, last_resort);
  if (!plan) return plan;
  if (plan->is_drill())
    return refuse("testimonies", "this proposal is from a drill, and cannot be carried out",
                  "For a real recovery, make new statements without --dry-run.");
  TRY(check_signers(*plan));
  const auto state = node.store.snapshot();
  if (state->height_of(plan->block)) return plan;  // the recovery was already applied
  Execution execution(node.genesis.chain_id, node.genesis.validators.digest(), state);
  execute_all(execution, proposal.blocks(), node.genesis.chain_id);
  if (!execution.has(plan->block)) return cannot_continue(*state, *plan);
  if (dry_run) return plan;
  std::vector<storage::FinalBlock> blocks;
  for (const ExecutedPtr& block : execution.decide(plan->block)) blocks.push_back(to_final(*block));
  const auto certificate = decode(recovery_certificate(proposal, *plan));
  KIMBERLITE_ASSERT(certificate, "a recovery certificate that this node built can be decoded");
  blocks.back().epoch_link = encode_epoch_link(blocks.back().record_leaf, *certificate, plan->next);
  TRY(node.store.commit(blocks, encode_certificate(*certificate)));
  return plan;
}

}  // namespace kimberlite::runtime
