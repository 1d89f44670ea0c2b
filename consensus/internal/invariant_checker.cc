#include "consensus/internal/invariant_checker.h"

#include <algorithm>
#include <variant>

#include "proto/base/assert.h"

namespace kimberlite::consensus {

namespace {

bool contradict(const Vote& first, const Vote& second) {
  if (first.validator != second.validator || first.epoch != second.epoch || first.view != second.view) return false;
  const auto is = [&](VoteKind kind) { return first.kind == kind || second.kind == kind; };
  return first.block != second.block && !(is(VoteKind::kNullify) && is(VoteKind::kNotarize));
}

const Vote* vote_in(const Message& message) {
  if (const auto* vote = std::get_if<VoteMessage>(&message)) return &vote->vote;
  if (const auto* proposal = std::get_if<Proposal>(&message)) return &proposal->vote;
  return nullptr;
}

}  // namespace

InvariantChecker::InvariantChecker(const Config& config, const Recovered& recovered)
    : epoch_(config.epoch),
      validators_(config.validators.size()),
      self_(config.self),
      may_vote_(config.self.has_value()),
      order_(config.leader_seed, validators_),
      root_(recovered.final_block) {
  for (const BlockRef& block : recovered.bodies) record_body(block);
  for (const JournalRecord& record : recovered.journal) {
    last_sequence_ = durable_ = record.sequence;
    if (record.vote.epoch == epoch_) record_vote(record.vote, record.sequence);
  }
  if (root_.closes_epoch) {
    root_.view = View{};
    root_.closes_epoch = false;
  }
}

InvariantChecker::InvariantChecker(const Config& config, const BlockRef& closing, const InvariantChecker& before)
    : InvariantChecker(config, Recovered{closing, std::nullopt, {}, {}}) {
  last_sequence_ = before.last_sequence_;
  durable_ = before.durable_;
}

bool InvariantChecker::has_quorum(const QuorumCertificate& certificate) const {
  const auto& signers = certificate.validators;
  const bool ascending = std::ranges::adjacent_find(signers, [](auto a, auto b) { return a >= b; }) == signers.end();
  return ascending && signers.size() >= quorum(validators_) && signers.back() < validators_ &&
         signers.size() == certificate.signatures.size();
}

bool InvariantChecker::proves(const QuorumCertificate* certificate, VoteKind kind, View view) const {
  return certificate != nullptr && certificate->kind == kind && certificate->epoch == epoch_ &&
         certificate->view == view && has_quorum(*certificate);
}

void InvariantChecker::record_vote(const Vote& vote, std::uint64_t sequence) {
  slot(votes_[vote.view], vote.kind) = JournalledVote{vote.block, sequence};
}

void InvariantChecker::record_body(const BlockRef& block) {
  bodies_[block.digest] = Body{block, true};
}

void InvariantChecker::check_and_record_vote(const JournalRecord& record) {
  const Vote& vote = record.vote;
  KIMBERLITE_ASSERT(record.sequence == last_sequence_ + 1, "journal records have consecutive sequence numbers");
  last_sequence_ = record.sequence;
  KIMBERLITE_ASSERT(vote.epoch == epoch_ && vote.validator == self_,
                    "only the replica's own votes of this epoch are journalled");
  const ViewVotes& votes = votes_[vote.view];
  const auto& notarized = slot(votes, VoteKind::kNotarize);
  const auto& nullified = slot(votes, VoteKind::kNullify);
  const auto& finalized = slot(votes, VoteKind::kFinalize);
  switch (vote.kind) {
    case VoteKind::kNotarize:
      KIMBERLITE_ASSERT(!notarized && !nullified && !finalized,
                        "S3: a replica votes to notarize at most once in a view, and only as its first vote");
      break;
    case VoteKind::kNullify:
      KIMBERLITE_ASSERT(!nullified && !finalized,
                        "S3: a replica votes to nullify at most once in a view, and never after voting to finalize");
      break;
    case VoteKind::kFinalize:
      KIMBERLITE_ASSERT(!finalized && !nullified,
                        "S3: a replica votes to finalize at most once in a view, and never after voting to nullify");
      KIMBERLITE_ASSERT(!notarized || notarized->block == vote.block,
                        "S3: a finalize vote is for the same block as the replica's notarize vote");
      KIMBERLITE_ASSERT(record.justification && proves(&*record.justification, VoteKind::kNotarize, vote.view) &&
                            record.justification->block == vote.block,
                        "a finalize vote is journalled with its notarization");
      break;
  }
  if (record.justification) KIMBERLITE_ASSERT(has_quorum(*record.justification), "a justification has a quorum");
  record_vote(vote, record.sequence);
}

void InvariantChecker::check_sent(const Outgoing& outgoing, std::uint64_t durable) const {
  const Vote* vote = vote_in(outgoing.message);
  if (vote == nullptr) return;
  if (vote->validator != self_ && vote->validator == outgoing.to) return;  // echoed back to its signer (rule 18)
  KIMBERLITE_ASSERT(vote->validator == self_ && vote->epoch == epoch_,
                    "a replica sends only its own votes of this epoch");
  const auto found = votes_.find(vote->view);
  KIMBERLITE_ASSERT(found != votes_.end(), "every vote is journalled before it is sent");
  const auto& journalled = slot(found->second, vote->kind);
  KIMBERLITE_ASSERT(journalled && journalled->block == vote->block,
                    "S3: a sent vote is for the same block as the journalled vote");
  KIMBERLITE_ASSERT(journalled->sequence <= durable, "S3: a vote is sent only after it is durable");
}

// Checks the base of a block that we vote to notarize. The base is the certified block that the proposal relies on: the
// parent of a new block, or the block itself if it is re-proposed.
void InvariantChecker::check_notarized(const Vote& vote, const ReplicaState& state) {
  if (vote.block == root_.digest) return check_base(vote.view, vote.block, state);
  const auto body = bodies_.find(vote.block);
  KIMBERLITE_ASSERT(body != bodies_.end() && body->second.executed,
                    "S2: a replica executes a block before voting to notarize it");
  const BlockRef& block = body->second.block;
  check_base(vote.view, block.view < vote.view ? block.digest : block.parent, state);
}

// Checks that the block `base` is certified and that all views between its view and `view` are nullified. The check
// runs only once per view and base: while a block is being built or executed, a newer finalization may prune the
// certificates that a second check would need.
void InvariantChecker::check_base(View view, const Digest& base, const ReplicaState& state) {
  if (checked_view_ == view && checked_base_ == base) return;
  const CertificateStore& held = *state.certificates;
  View at{view.value - 1};
  for (; at > held.final_view(); --at.value) {
    const QuorumCertificate* notarization = held.notarization(at);
    if (notarization != nullptr && notarization->block == base) break;
    KIMBERLITE_ASSERT(proves(held.nullification(at), VoteKind::kNullify, at),
                      "S1: every view since the one that certified the base was nullified");
  }
  const bool is_final = at == held.final_view();
  const QuorumCertificate* certificate = is_final ? held.finalization() : held.notarization(at);
  // The last committed block has no finalization if it is the epoch's starting block, or if a catch-up was interrupted
  // there.
  KIMBERLITE_ASSERT(
      certificate == nullptr
          ? base == root_.digest
          : certificate->block == base && proves(certificate, is_final ? VoteKind::kFinalize : VoteKind::kNotarize, at),
      "S1: a block that is built or notarized extends a certified block");
  checked_view_ = view;
  checked_base_ = base;
}

void InvariantChecker::check_final(const Actions& actions, const ReplicaState& state) {
  KIMBERLITE_ASSERT(!catching_up_ || (actions.finalized.empty() && !actions.catch_up),
                    "during a catch-up, no block becomes final and no second catch-up starts");
  for (const BlockRef& block : actions.finalized) {
    KIMBERLITE_ASSERT(!root_.closes_epoch, "nothing becomes final after the block that closed the epoch");
    KIMBERLITE_ASSERT(block.parent == root_.digest && block.height.value == root_.height.value + 1,
                      "S1: a final block is the child of the previous final block");
    root_ = block;
  }
  if (!actions.finalized.empty()) {
    KIMBERLITE_ASSERT(actions.finalization && actions.finalization->kind == VoteKind::kFinalize &&
                          actions.finalization->block == root_.digest && actions.finalization->epoch == epoch_ &&
                          has_quorum(*actions.finalization),
                      "a batch of final blocks has a quorum's finalization of its last block");
  }
  catching_up_ = catching_up_ || actions.catch_up.has_value();
  KIMBERLITE_ASSERT(state.root.digest == root_.digest,
                    "the replica's root is the last block that it reported as final");
}

void InvariantChecker::check_requests(const Actions& actions, const ReplicaState& state) {
  if (actions.build) {
    KIMBERLITE_ASSERT(
        (state.may_vote || may_vote_) && actions.build->view == state.view && order_.leader(state.view) == self_,
        "a block is built by the leader of the view, for that view");
    check_base(state.view, actions.build->parent.digest, state);
  }
  for (const VerifyRequest& request : actions.verify) {
    KIMBERLITE_ASSERT(request.block.height > root_.height &&
                          request.block.height.value <= root_.height.value + kCertifiedAboveFinalMax,
                      "rule 20: a block to verify is within the allowed distance above the last final block");
    bodies_.try_emplace(request.block.digest, Body{request.block, false});
    if (request.view == state.view) check_base(request.view, request.block.parent, state);
  }
  for (const Evidence& evidence : actions.evidence) {
    KIMBERLITE_ASSERT(evidence.validator == evidence.first.validator && contradict(evidence.first, evidence.second),
                      "evidence consists of two conflicting votes of the accused validator");
  }
  KIMBERLITE_ASSERT(actions.persist.empty() || state.may_vote || may_vote_,
                    "a replica that may not vote journals no votes");
}

void InvariantChecker::check_bounds(const ReplicaState& state) const {
  const std::size_t window = 4 * validators_ + 1;
  KIMBERLITE_ASSERT(state.vote_views <= window, "B1: votes of at most 4n + 1 views are held");
  KIMBERLITE_ASSERT(state.proposals <= window, "B1: proposals of at most 4n + 1 views are held");
  KIMBERLITE_ASSERT(state.certificates->size() <= 2 * (state.view.value - state.final_view.value + window),
                    "B1: at most two certificates are held for each view");
}

void InvariantChecker::record_input(const Input& input) {
  if (const auto* durable = std::get_if<Durable>(&input)) {
    KIMBERLITE_ASSERT(durable->sequence <= last_sequence_,
                      "a record that is reported as durable was passed to the journal");
    durable_ = std::max(durable_, durable->sequence);
  }
  if (const auto* caught_up = std::get_if<CaughtUp>(&input)) {
    catching_up_ = false;
    if (caught_up->block.height > root_.height) root_ = caught_up->block;
  }
  if (const auto* ready = std::get_if<BodyReady>(&input)) record_body(ready->block);
  if (const auto* built = std::get_if<Built>(&input); built != nullptr && built->block) record_body(*built->block);
  if (const auto* verified = std::get_if<Verified>(&input); verified != nullptr && verified->valid)
    if (const auto body = bodies_.find(verified->block); body != bodies_.end()) body->second.executed = true;
}

void InvariantChecker::forget(const ReplicaState& state) {
  if (state.view > view_)
    std::erase_if(bodies_, [&](const auto& entry) {
      const Body& body = entry.second;
      return body.block.height <= state.root.height ||
             (!body.executed && body.block.view.value + 2 * validators_ < state.view.value);
    });
  votes_.erase(votes_.begin(), votes_.upper_bound(state.final_view));
}

void InvariantChecker::check(const Input* input, const Actions& actions, const ReplicaState& state) {
  if (input != nullptr) record_input(*input);
  for (const JournalRecord& record : actions.persist) check_and_record_vote(record);
  for (const Outgoing& outgoing : actions.send) check_sent(outgoing, durable_);
  for (const Outgoing& outgoing : actions.send_after_persist) check_sent(outgoing, last_sequence_);
  check_final(actions, state);
  check_requests(actions, state);
  for (const JournalRecord& record : actions.persist)
    if (record.vote.kind == VoteKind::kNotarize) check_notarized(record.vote, state);
  KIMBERLITE_ASSERT(state.view >= view_ && state.final_view >= final_view_,
                    "the current view and the final view never decrease");
  if (state.entered_by != nullptr)
    KIMBERLITE_ASSERT(state.entered_by->view.value + 1 == state.view.value && has_quorum(*state.entered_by),
                      "rule 1: a view is entered with a quorum certificate of the previous view");
  else
    KIMBERLITE_ASSERT(state.view == View{1}, "only the first view of an epoch is entered without a certificate");
  check_bounds(state);
  forget(state);
  view_ = state.view;
  final_view_ = state.final_view;
  may_vote_ = state.may_vote;
}

}  // namespace kimberlite::consensus
