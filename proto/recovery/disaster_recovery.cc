#include "proto/recovery/disaster_recovery.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <bit>
#include <functional>
#include <span>
#include <utility>

#include "kimberlite/v1/consensus.pb.h"
#include "kimberlite/v1/rescue.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "proto/base/assert.h"
#include "proto/base/civil_time.h"
#include "proto/base/encoding.h"
#include "proto/messages/schema.h"
#include "proto/messages/strict.h"
#include "proto/state/state_map.h"
#include "proto/validators/quorum_votes.h"
#include "proto/validators/vote_payload.h"

namespace kimberlite {

namespace {

/// A state map proof has at most 256 siblings, one for each bit of the path.
constexpr StrictLimits kRecoveryProofLimits{.repeated_max = 256};

std::string key_of_record(const PublicKey& key) {
  const auto kind = std::ranges::find(record_kinds(), v1::KeyRecord::descriptor(), &RecordKind::type);
  return std::string(kind->prefix) + key.hex();
}

/// Verifies the base block, which is the parent of the epoch's last block. The argument `last` is the digest of the
/// last block. One of these must hold:
/// - The base block is the block on which the epoch started.
/// - A quorum of the epoch's validators certified the base block.
/// - A quorum of the epoch's validators certified the last block itself.
Result<ExpectedLastBlock> check_base_block(const EndingEpoch& ending, const v1::Rescue& recovery_proof,
                                           std::string_view last) {
  auto header = decode_block_leaf(recovery_proof.record_leaf());
  if (!header) return fail(header.error().reason, ".rescue.record_leaf", header.error().message);
  const v1::QuorumCertificate& votes = recovery_proof.certificate();
  const Digest digest = block_digest(recovery_proof.record_leaf());
  const bool made_by_nodes = votes.block() == last;
  const bool first = digest == ending.start_block;
  if (!first && (header->chain_id != ending.chain_id || header->epoch != ending.epoch ||
                 header->validators != ending.voters.digest() || !header->next_validators.is_zero()))
    return fail(Reason::PROOF_INVALID, ".rescue.record_leaf",
                "the disaster recovery continues from a block of the wrong epoch (period with the same validators). "
                "The block must belong to the epoch just before the recovery");
  ExpectedLastBlock expected{digest, made_by_nodes, *std::move(header)};
  if (first && !made_by_nodes) return expected;
  const bool notarized = votes.kind() == v1::VOTE_KIND_NOTARIZE;
  if ((!notarized && votes.kind() != v1::VOTE_KIND_FINALIZE) || votes.epoch() != ending.epoch.value ||
      (votes.block() != digest.view() && !made_by_nodes))
    return fail(Reason::PROOF_INVALID, ".rescue.certificate",
                "the validators' votes in the disaster recovery must be for the block that it builds on (the last "
                "block before the recovery), but they are for another block or from another epoch");
  const Result<void> holds = check_quorum(ending.chain_id, votes, notarized ? kNotarizeTag : kFinalizeTag,
                                          ending.voters, node_keys(ending.voters));
  if (!holds) return fail(holds.error().reason, ".rescue.certificate" + holds.error().field, holds.error().message);
  return expected;
}

/// Returns the public key in `root` if its Merkle proof shows that it was the participant's valid root key in the state
/// of the block `base`.
Result<PublicKey> check_root_key(const v1::ProvenRootKey& root, const std::string& participant,
                                 const BlockHeader& base) {
  const auto key = PublicKey::from_bytes(root.public_key());
  v1::KeyRecord record;
  if (!key || !record.ParseFromString(root.record()))
    return fail(Reason::MALFORMED, ".rescue.roots", "each root key must have 32 bytes and a valid key record");
  if (!is_root_key(record, participant, base.time_ms))
    return fail(Reason::PROOF_INVALID, ".rescue.roots", key->hex() + " is not the root key of " + participant);
  StateMapProof proof;
  for (const std::string& sibling : root.map().siblings()) {
    const auto digest = Digest::from_bytes(sibling);
    if (!digest)
      return fail(Reason::MALFORMED, ".rescue.roots",
                  "the proof that a root key is on the ledger contains a hash that is not 32 bytes long");
    proof.siblings.push_back(*digest);
  }
  const Result<void> holds = verify_state_map(base.state_root, key_of_record(*key), root.record(), proof);
  if (!holds) return fail(holds.error().reason, ".rescue.roots", holds.error().message);
  return *key;
}

/// Checks that a validator of the epoch signed the statement. Also checks that the statement has no certificate from a
/// view after `base_view`, because the recovery would discard that newer block.
Result<void> check_recovery_statement(const EndingEpoch& ending, const v1::Testimony& statement,
                                      std::uint64_t base_view) {
  if (statement.chain_id() != ending.chain_id.view())
    return fail(Reason::WRONG_NETWORK, "testimonies", "a recovery statement belongs to another network",
                "Make the recovery proposal again, with statements from this network's nodes only.");
  if (statement.epoch() != ending.epoch.value || statement.validator() >= ending.voters.size())
    return fail(Reason::PROOF_INVALID, "testimonies",
                "a recovery statement for epoch " + std::to_string(statement.epoch()) +
                    " is not from a validator of epoch " + std::to_string(ending.epoch.value) +
                    ", which is the epoch (period with the same validators) being recovered",
                "Make the recovery proposal again without that statement.");
  const Validator& author = ending.voters[statement.validator()];
  const auto signature = Signature::from_bytes(statement.signature());
  if (!signature ||
      !verify_tagged(author.key, kRecoveryStatementTag, recovery_statement_payload(statement), *signature))
    return fail(Reason::BAD_SIGNATURE, "testimonies",
                "the recovery statement of " + author.participant + " does not have a valid signature by its node",
                "Ask that node's operator to send the statement again.");
  if (!statement.has_certificate()) return {};
  const v1::QuorumCertificate& votes = statement.certificate();
  const bool notarized = votes.kind() == v1::VOTE_KIND_NOTARIZE;
  const Result<void> holds = check_quorum(ending.chain_id, votes, notarized ? kNotarizeTag : kFinalizeTag,
                                          ending.voters, node_keys(ending.voters));
  if (votes.epoch() != ending.epoch.value || !holds)
    return fail(Reason::PROOF_INVALID, "testimonies",
                "the newest block in the recovery statement of " + author.participant +
                    " has no valid quorum certificate (the votes of enough validators)");
  if (votes.view() > base_view)
    return fail(Reason::PROOF_INVALID, "testimonies",
                "the node of " + author.participant + " has a newer block than the one that the proposal builds on",
                "Make a new proposal that includes that block.");
  return {};
}

/// Returns true if the entries' validator indices are strictly ascending.
template <typename List>
bool ascends(const List& list) {
  return std::ranges::adjacent_find(list, std::ranges::greater_equal(), &List::value_type::validator) == list.end();
}

Result<void> check_recovery_statements(const EndingEpoch& ending, const v1::RescueProposal& proposal,
                                       RecoveryPlan& plan) {
  if (!ascends(proposal.testimonies()))
    return fail(
        Reason::MALFORMED, "testimonies",
        "the proposal must have at most one recovery statement from each node, in the order of the validator list",
        "Get a new copy of the recovery proposal from its author.");
  for (const v1::Testimony& statement : proposal.testimonies()) {
    TRY(check_recovery_statement(ending, statement, proposal.rescue().certificate().view()));
    plan.statements.push_back(summarize_statement(statement, ending.voters[statement.validator()].participant));
  }
  return {};
}

std::unexpected<Error> too_few_statements(const RecoveryPlan& plan) {
  return fail(
      Reason::NOT_ENOUGH_SIGNATURES, "testimonies",
      absl::StrCat("recovery statements from ", recovery_threshold(plan.voters().size()), " of the ",
                   plan.voters().size(), " validators are required, but the proposal has only ",
                   plan.statements.size()),
      absl::StrCat("With too few, the recovery could discard a final block. Collect statements from more surviving "
                   "nodes. If there are none, follow \"As a last resort\" in manual/operations/disaster-recovery.md, "
                   "and add ",
                   kLastResortOption, " to accept that loss."));
}

/// A quorum signs, and each signer's old key has stopped voting. The other keys of the epoch then lack a quorum, just
/// as after enough statements.
Result<void> check_last_resort(const RecoveryPlan& plan) {
  if (std::ranges::all_of(plan.statements, &RecoveryStatement::new_key))
    return fail(Reason::NOT_ENOUGH_SIGNATURES, "testimonies",
                "even a last resort needs a statement from one node that has voted, and still has its own disk",
                "Add that node's statement. A network that has lost all such nodes cannot be recovered.");
  if (!plan.last.is_recovery)
    return fail(Reason::BAD_REQUEST, "blocks",
                "the validators had already certified the last block of this epoch, so a later epoch may have run",
                "A last resort cannot continue from there. Find a node that has reached the later epoch, or collect "
                "enough statements.");
  if (plan.recent_leaves.empty())
    return fail(Reason::BAD_REQUEST, "recent", "a last resort needs the hashes of the newest log entries",
                "Make the proposal again with this release.");
  const std::vector<std::string> unanswered = plan.unanswered();
  const std::size_t possible_signers = plan.voters().size() - unanswered.size();
  if (possible_signers >= plan.voters().quorum_size()) return {};
  return fail(
      Reason::NOT_ENOUGH_SIGNATURES, "testimonies",
      absl::StrCat("a last resort needs ", plan.voters().quorum_size(),
                   " participants that have made a statement, or that replace or retire their node, but the "
                   "proposal has only ",
                   possible_signers),
      "Add a statement, a registration or a retirement from more of these: " + absl::StrJoin(unanswered, ", ") + ".");
}

/// Checks the proposal's recent leaf hashes. They must lead to the log root in the last block's record, and they must
/// end with the hashes of that block's envelopes.
Result<void> check_recent_hashes(const v1::RescueProposal& proposal, RecoveryPlan& plan) {
  if (!proposal.has_recent()) return {};
  const v1::RecentHashes& recent = proposal.recent();
  const std::string_view leaves = recent.leaves();
  std::vector<Digest> peaks;
  for (const std::string& bytes : recent.peaks())
    if (const auto peak = Digest::from_bytes(bytes)) peaks.push_back(*peak);
  const std::uint64_t count = leaves.size() / Digest::kSize;
  const std::uint64_t end = plan.last.record_index().value;
  if (leaves.size() % Digest::kSize != 0 || count > std::min(kRecentLeavesMax, end) || count < plan.last.count ||
      recent.first_index() != end - count || recent.peaks_size() != std::popcount(recent.first_index()) ||
      std::cmp_not_equal(peaks.size(), recent.peaks_size()))
    return fail(Reason::MALFORMED, "recent",
                "the recovery proposal has an incomplete or invalid list of hashes for the most recent log entries");
  plan.before_recent = CompactRange(LogSize{recent.first_index()}, std::move(peaks));
  CompactRange range = plan.before_recent;
  for (std::uint64_t i = 0; i < count; ++i) {
    plan.recent_leaves.push_back(
        Digest::from_bytes(leaves.substr(i * Digest::kSize, Digest::kSize)).value_or(Digest{}));
    range.append(plan.recent_leaves.back());
  }
  if (range.root() != plan.last.events_root)
    return fail(Reason::PROOF_INVALID, "recent",
                "the hashes of recent log entries in the recovery proposal do not match the log root (the hash of the "
                "whole log) in the proposal's last block");
  const auto hash_of = [](const std::string& envelope) { return leaf_hash(encode_accepted_leaf(envelope)); };
  if (!std::ranges::equal(proposal.blocks().rbegin()->envelopes(), std::span(plan.recent_leaves).last(plan.last.count),
                          {}, hash_of))
    return fail(
        Reason::PROOF_INVALID, "blocks",
        "the recovery proposal's last block is invalid: its envelopes do not match its block record in the log");
  plan.recent_leaves.push_back(plan.block);
  return {};
}

Result<void> check_root_signatures(const EndingEpoch& ending, const v1::RescueProposal& proposal,
                                   const BlockHeader& base, RecoveryPlan& plan) {
  if (static_cast<std::size_t>(proposal.rescue().roots_size()) != ending.voters.size())
    return fail(Reason::MALFORMED, "rescue.roots",
                "the recovery proposal must list one root key for each participant that was a validator just before "
                "the recovery",
                "Get a new copy of the proposal from its author.");
  if (!ascends(proposal.signatures()))
    return fail(
        Reason::MALFORMED, "signatures",
        "the proposal must have at most one signature from each participant, in the order of the validator list",
        "Get a new copy of the recovery proposal from its author.");
  const std::string payload = vote_payload(ending.chain_id, ending.epoch, plan.last.view, plan.block);
  for (const v1::RootSignature& each : proposal.signatures()) {
    if (each.validator() >= ending.voters.size())
      return fail(Reason::MALFORMED, "signatures",
                  "the recovery proposal is signed by a participant that was not a validator just before the recovery",
                  "Get a new copy of the proposal from its author.");
    const std::string& participant = ending.voters[each.validator()].participant;
    TRY(check_may_sign(plan, participant));
    TRY_ASSIGN(const auto key,
               check_root_key(proposal.rescue().roots(static_cast<int>(each.validator())), participant, base));
    const auto signature = Signature::from_bytes(each.signature());
    if (!signature || !verify_tagged(key, kRecoveryTag, payload, *signature))
      return fail(Reason::BAD_SIGNATURE, "signatures", "the signature is not valid for the root key of " + participant);
    plan.signed_by.push_back(participant);
  }
  return {};
}

}  // namespace

Result<ExpectedLastBlock> verify_recovery_certificate(const EndingEpoch& ending,
                                                      const v1::QuorumCertificate& certificate) {
  v1::Rescue recovery_proof;
  if (const Result<void> parsed = parse_strict(certificate.rescue(), recovery_proof, kRecoveryProofLimits); !parsed)
    return fail(parsed.error().reason, ".rescue." + parsed.error().field, parsed.error().message);
  TRY_ASSIGN(auto expected, check_base_block(ending, recovery_proof, certificate.block()));
  if (certificate.kind() != v1::VOTE_KIND_FINALIZE || certificate.epoch() != ending.epoch.value ||
      recovery_proof.roots_size() != certificate.validators_size())
    return fail(Reason::PROOF_INVALID, ".rescue",
                "the signatures that approve the disaster recovery are invalid: they must be votes to finalize the "
                "epoch's last block, and each must come with its signer's root key");
  std::vector<PublicKey> keys(ending.voters.size());
  for (int i = 0; i < recovery_proof.roots_size(); ++i) {
    const std::uint32_t signer = certificate.validators(i);
    if (signer >= ending.voters.size())
      return fail(Reason::FIELD_OUT_OF_RANGE, ".validators",
                  "the disaster recovery is signed by a participant that was not a validator just before the recovery",
                  "Do not trust this data. Get a new copy from its source or from another node.");
    TRY_ASSIGN(const auto key,
               check_root_key(recovery_proof.roots(i), ending.voters[signer].participant, expected.base));
    keys[signer] = key;
  }
  TRY(check_quorum(ending.chain_id, certificate, kRecoveryTag, ending.voters, keys));
  return expected;
}

std::vector<Validator> recovery_signers(const v1::QuorumCertificate& certificate) {
  v1::Rescue recovery_proof;
  KIMBERLITE_ASSERT(recovery_proof.ParseFromString(certificate.rescue()), "a verified recovery proof can be parsed");
  std::vector<Validator> signers;
  for (const v1::ProvenRootKey& root : recovery_proof.roots()) {
    v1::KeyRecord record;
    const auto key = PublicKey::from_bytes(root.public_key());
    KIMBERLITE_ASSERT(key && record.ParseFromString(root.record()), "a verified root key has a record");
    signers.push_back({record.party(), *key});
  }
  return signers;
}

bool is_root_key(const v1::KeyRecord& record, std::string_view participant, TimeMs now) {
  return record.kind() == v1::KEY_KIND_ROOT && record.party() == participant && record.revoked_ms() == 0 &&
         record.from_ms() <= now.value && (record.to_ms() == 0 || now.value < record.to_ms());
}

std::string recovery_statement_payload(const v1::Testimony& statement) {
  v1::Testimony unsigned_statement = statement;
  unsigned_statement.clear_signature();
  return serialize_canonical(unsigned_statement);
}

RecoveryStatement summarize_statement(const v1::Testimony& statement, std::string participant) {
  return {.participant = std::move(participant),
          .final_height = Height{statement.final_height()},
          .final_time_ms = TimeMs{statement.final_time_ms()},
          .made_ms = TimeMs{statement.made_ms()},
          .new_key = statement.new_key(),
          .drill = statement.drill()};
}

bool RecoveryPlan::is_drill() const {
  return std::ranges::any_of(statements, &RecoveryStatement::drill);
}

bool RecoveryPlan::is_last_resort() const {
  return statements.size() < recovery_threshold(voters().size());
}

std::vector<std::string> RecoveryPlan::unanswered() const {
  std::vector<std::string> participants;
  for (const Validator& validator : voters().all())
    if (next.index_of(validator.key) &&
        !std::ranges::contains(statements, validator.participant, &RecoveryStatement::participant))
      participants.push_back(validator.participant);
  return participants;
}

std::string describe_possible_loss(const RecoveryPlan& plan) {
  const BlockHeader& kept = plan.newest_kept();
  const std::vector<std::string> unanswered = plan.unanswered();
  return absl::StrCat(
      "LAST RESORT: the proposal has only ", plan.statements.size(), " of the ",
      recovery_threshold(plan.voters().size()), " statements that a safe recovery needs.\nEvents after block ",
      kept.height.value, " of ", format_time(kept.time_ms),
      " may be lost, although nodes reported them as final.\nThat includes certificates, receipts, revoked "
      "keys and measures.\n",
      unanswered.empty() ? ""
                         : "Did not answer: " + absl::StrJoin(unanswered, ", ") +
                               ". Their nodes keep their keys, and may still have those events.\n");
}

Result<void> check_may_sign(const RecoveryPlan& plan, const std::string& participant) {
  if (!plan.is_last_resort() || std::ranges::count(plan.unanswered(), participant) == 0) return {};
  return fail(Reason::BAD_REQUEST, "signatures",
              participant + " may not sign this last resort, because its node made no statement and keeps its key",
              "Send a statement, a registration or a retirement to the proposer, and sign the new proposal.");
}

Result<RecoveryPlan> check_recovery_proposal(const GenesisDocument& genesis, const v1::RescueProposal& proposal,
                                             LastResort last_resort) {
  const auto& links = proposal.epochs().links();
  TRY_ASSIGN(auto known, verify_epoch_chain(genesis, std::span<const v1::EpochLink* const>(
                                                         links.data(), static_cast<std::size_t>(links.size()))));
  RecoveryPlan plan{.epochs = std::move(known)};
  const Epoch epoch{plan.epochs.sets.size()};
  const EndingEpoch ending{genesis.chain_id, plan.voters(), epoch, plan.epochs.start_block(genesis.chain_id)};

  if (proposal.blocks().empty())
    return fail(Reason::MALFORMED, "blocks",
                "the recovery proposal has no blocks, but needs at least the block that completes the recovery",
                "Get a new copy of the proposal from its author.");
  const std::string& leaf = proposal.blocks().rbegin()->record_leaf();
  auto last = decode_block_leaf(leaf);
  if (!last) return fail(last.error().reason, "blocks", last.error().message);
  plan.last = *std::move(last);
  plan.block = block_digest(leaf);
  TRY_ASSIGN(const auto expected, check_base_block(ending, proposal.rescue(), plan.block.view()));
  std::vector<Validator> next;
  for (const v1::EpochValidator& each : proposal.validators())
    next.push_back({each.participant(), PublicKey::from_bytes(each.node_key()).value_or(PublicKey{})});
  plan.next = ValidatorSet(std::move(next));
  if (plan.last.chain_id != genesis.chain_id || plan.last.epoch != epoch || !expected.matches(plan.last) ||
      plan.last.validators != ending.voters.digest() || plan.last.next_validators != plan.next.digest())
    return fail(Reason::PROOF_INVALID, "blocks",
                "the last block of the recovery proposal names the wrong network, epoch or validators, or does not "
                "follow from the block that the recovery builds on");

  plan.base = expected.base;
  TRY(check_recent_hashes(proposal, plan));
  TRY(check_recovery_statements(ending, proposal, plan));
  if (plan.is_last_resort())
    TRY(last_resort == LastResort::kAccepted ? check_last_resort(plan) : too_few_statements(plan));
  TRY(check_root_signatures(ending, proposal, expected.base, plan));
  return plan;
}

v1::QuorumCertificate recovery_certificate(const v1::RescueProposal& proposal, const RecoveryPlan& plan) {
  v1::QuorumCertificate certificate;
  certificate.set_kind(v1::VOTE_KIND_FINALIZE);
  certificate.set_epoch(plan.last.epoch.value);
  certificate.set_view(plan.last.view.value);
  certificate.set_block(std::string(plan.block.view()));
  certificate.set_height(plan.last.height.value);
  v1::Rescue recovery_proof = proposal.rescue();
  recovery_proof.clear_roots();
  for (const v1::RootSignature& each : proposal.signatures()) {
    certificate.add_validators(each.validator());
    certificate.add_signatures(each.signature());
    *recovery_proof.add_roots() = proposal.rescue().roots(static_cast<int>(each.validator()));
  }
  certificate.set_rescue(serialize_canonical(recovery_proof));
  return certificate;
}

}  // namespace kimberlite
