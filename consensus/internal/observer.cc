#include "consensus/internal/observer.h"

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

Observer::Observer(const Config& config, const Recovered& recovered)
    : epoch_(config.epoch),
      validators_(config.validators.size()),
      self_(config.self),
      may_vote_(config.self.has_value()),
      order_(config.leader_seed, validators_),
      root_(recovered.final_block) {
  for (const BlockRef& block : recovered.bodies) take_body(block);
  for (const JournalRecord& record : recovered.journal) {
    handed_out_ = durable_ = record.sequence;
    if (record.vote.epoch == epoch_) note(record.vote, record.sequence);
  }
  if (root_.closes_epoch) {
    root_.view = View{};
    root_.closes_epoch = false;
  }
}

Observer::Observer(const Config& config, const BlockRef& closing, const Observer& before)
    : Observer(config, Recovered{closing, std::nullopt, {}, {}}) {
  handed_out_ = before.handed_out_;
  durable_ = before.durable_;
}

bool Observer::has_quorum(const QuorumCertificate& certificate) const {
  const auto& signers = certificate.validators;
  const bool ascending = std::ranges::adjacent_find(signers, [](auto a, auto b) { return a >= b; }) == signers.end();
  return ascending && signers.size() >= quorum(validators_) && signers.back() < validators_ &&
         signers.size() == certificate.signatures.size();
}

bool Observer::proves(const QuorumCertificate* certificate, VoteKind kind, View view) const {
  return certificate != nullptr && certificate->kind == kind && certificate->epoch == epoch_ &&
         certificate->view == view && has_quorum(*certificate);
}

void Observer::note(const Vote& vote, std::uint64_t sequence) {
  word(said_[vote.view], vote.kind) = Word{vote.block, sequence};
}

void Observer::take_body(const BlockRef& block) {
  bodies_[block.digest] = Body{block, true};
}

void Observer::take_vote(const JournalRecord& record) {
  const Vote& vote = record.vote;
  KIMBERLITE_ASSERT(record.sequence == handed_out_ + 1, "journal records follow one another");
  handed_out_ = record.sequence;
  KIMBERLITE_ASSERT(vote.epoch == epoch_ && vote.validator == self_, "only our own votes of this epoch are journalled");
  const Said& said = said_[vote.view];
  const auto& notarized = word(said, VoteKind::kNotarize);
  const auto& nullified = word(said, VoteKind::kNullify);
  const auto& finalized = word(said, VoteKind::kFinalize);
  switch (vote.kind) {
    case VoteKind::kNotarize:
      KIMBERLITE_ASSERT(!notarized && !nullified && !finalized,
                        "S3: one notarize vote a view, and none after giving it up");
      break;
    case VoteKind::kNullify:
      KIMBERLITE_ASSERT(!nullified && !finalized, "S3: no view is given up twice, or after finalize");
      break;
    case VoteKind::kFinalize:
      KIMBERLITE_ASSERT(!finalized && !nullified, "S3: one finalize vote a view, and none beside nullify");
      KIMBERLITE_ASSERT(!notarized || notarized->block == vote.block, "S3: finalize what was notarized");
      KIMBERLITE_ASSERT(record.justification && proves(&*record.justification, VoteKind::kNotarize, vote.view) &&
                            record.justification->block == vote.block,
                        "a finalize vote is journalled with its notarization");
      break;
  }
  if (record.justification) KIMBERLITE_ASSERT(has_quorum(*record.justification), "a justification has a quorum");
  note(vote, record.sequence);
}

void Observer::check_sent(const Outgoing& outgoing, std::uint64_t durable) const {
  const Vote* vote = vote_in(outgoing.message);
  if (vote == nullptr) return;
  if (vote->validator != self_ && vote->validator == outgoing.to) return;  // echoed back to its signer (rule 18)
  KIMBERLITE_ASSERT(vote->validator == self_ && vote->epoch == epoch_, "a replica speaks for itself");
  const auto found = said_.find(vote->view);
  KIMBERLITE_ASSERT(found != said_.end(), "a vote that is sent was journalled");
  const auto& journalled = word(found->second, vote->kind);
  KIMBERLITE_ASSERT(journalled && journalled->block == vote->block, "S3: what is sent is what was journalled");
  KIMBERLITE_ASSERT(journalled->sequence <= durable, "S3: a vote leaves after it is durable");
}

// The base of a new block is its parent. The base of a re-proposed block is the block itself.
void Observer::check_notarized(const Vote& vote, const Standing& now) {
  if (vote.block == root_.digest) return check_base(vote.view, vote.block, now);
  const auto body = bodies_.find(vote.block);
  KIMBERLITE_ASSERT(body != bodies_.end() && body->second.executed, "S2: what is notarized was executed here");
  const BlockRef& block = body->second.block;
  check_base(vote.view, block.view < vote.view ? block.digest : block.parent, now);
}

// Checks each base only once per view. While a block is being built or executed, a newer finalization may arrive and
// prune the certificates that a second check would need.
void Observer::check_base(View view, const Digest& base, const Standing& now) {
  if (based_view_ == view && based_on_ == base) return;
  const CertificateStore& held = *now.certificates;
  View at{view.value - 1};
  for (; at > held.final_view(); --at.value) {
    const QuorumCertificate* notarization = held.notarization(at);
    if (notarization != nullptr && notarization->block == base) break;
    KIMBERLITE_ASSERT(proves(held.nullification(at), VoteKind::kNullify, at),
                      "S1: every view since the one that certified the base was nullified");
  }
  const bool is_final = at == held.final_view();
  const QuorumCertificate* certificate = is_final ? held.finalization() : held.notarization(at);
  // The root has no finalization if the epoch begins on it or if a catch-up was interrupted there.
  KIMBERLITE_ASSERT(
      certificate == nullptr
          ? base == root_.digest
          : certificate->block == base && proves(certificate, is_final ? VoteKind::kFinalize : VoteKind::kNotarize, at),
      "S1: what is built and notarized stands on a certified block");
  based_view_ = view;
  based_on_ = base;
}

void Observer::check_final(const Actions& actions, const Standing& now) {
  KIMBERLITE_ASSERT(!catching_up_ || (actions.finalized.empty() && !actions.catch_up),
                    "while the log is caught up with, nothing else becomes final and no second one begins");
  for (const BlockRef& block : actions.finalized) {
    KIMBERLITE_ASSERT(!root_.closes_epoch, "nothing becomes final after the block that closed the epoch");
    KIMBERLITE_ASSERT(block.parent == root_.digest && block.height.value == root_.height.value + 1,
                      "S1: a final block stands on the one before it");
    root_ = block;
  }
  if (!actions.finalized.empty()) {
    KIMBERLITE_ASSERT(actions.finalization && actions.finalization->kind == VoteKind::kFinalize &&
                          actions.finalization->block == root_.digest && actions.finalization->epoch == epoch_ &&
                          has_quorum(*actions.finalization),
                      "final blocks come with the finalization of the last by a quorum");
  }
  catching_up_ = catching_up_ || actions.catch_up.has_value();
  KIMBERLITE_ASSERT(now.root.digest == root_.digest, "the last final block is the one that was handed out last");
}

void Observer::check_requests(const Actions& actions, const Standing& now) {
  if (actions.build) {
    KIMBERLITE_ASSERT(
        (now.may_vote || may_vote_) && actions.build->view == now.view && order_.leader(now.view) == self_,
        "a block is built by the leader of the view, for that view");
    check_base(now.view, actions.build->parent.digest, now);
  }
  for (const VerifyRequest& request : actions.verify) {
    KIMBERLITE_ASSERT(request.block.height > root_.height &&
                          request.block.height.value <= root_.height.value + kCertifiedAboveFinalMax,
                      "rule 20: nobody votes for a height beyond");
    bodies_.try_emplace(request.block.digest, Body{request.block, false});
    if (request.view == now.view) check_base(request.view, request.block.parent, now);
  }
  for (const Evidence& evidence : actions.evidence) {
    KIMBERLITE_ASSERT(evidence.validator == evidence.first.validator && contradict(evidence.first, evidence.second),
                      "evidence is two votes that no honest validator casts");
  }
  KIMBERLITE_ASSERT(actions.persist.empty() || now.may_vote || may_vote_, "who may not vote does not");
}

void Observer::check_bounds(const Standing& now) const {
  const std::size_t window = 4 * validators_ + 1;
  KIMBERLITE_ASSERT(now.vote_views <= window, "B1: votes of at most 4n + 1 views are held");
  KIMBERLITE_ASSERT(now.proposals <= window, "B1: proposals of at most 4n + 1 views are held");
  KIMBERLITE_ASSERT(now.certificates->size() <= 2 * (now.view.value - now.final_view.value + window),
                    "B1: at most two certificates a view");
}

void Observer::take_input(const Input& input) {
  if (const auto* durable = std::get_if<Durable>(&input)) {
    KIMBERLITE_ASSERT(durable->sequence <= handed_out_, "what is durable was handed out");
    durable_ = std::max(durable_, durable->sequence);
  }
  if (const auto* caught_up = std::get_if<CaughtUp>(&input)) {
    catching_up_ = false;
    if (caught_up->block.height > root_.height) root_ = caught_up->block;
  }
  if (const auto* ready = std::get_if<BodyReady>(&input)) take_body(ready->block);
  if (const auto* built = std::get_if<Built>(&input); built != nullptr && built->block) take_body(*built->block);
  if (const auto* verified = std::get_if<Verified>(&input); verified != nullptr && verified->valid)
    if (const auto body = bodies_.find(verified->block); body != bodies_.end()) body->second.executed = true;
}

void Observer::forget(const Standing& now) {
  if (now.view > view_)
    std::erase_if(bodies_, [&](const auto& entry) {
      const Body& body = entry.second;
      return body.block.height <= now.root.height ||
             (!body.executed && body.block.view.value + 2 * validators_ < now.view.value);
    });
  said_.erase(said_.begin(), said_.upper_bound(now.final_view));
}

void Observer::check(const Input* input, const Actions& actions, const Standing& now) {
  if (input != nullptr) take_input(*input);
  for (const JournalRecord& record : actions.persist) take_vote(record);
  for (const Outgoing& outgoing : actions.send) check_sent(outgoing, durable_);
  for (const Outgoing& outgoing : actions.send_after_persist) check_sent(outgoing, handed_out_);
  check_final(actions, now);
  check_requests(actions, now);
  for (const JournalRecord& record : actions.persist)
    if (record.vote.kind == VoteKind::kNotarize) check_notarized(record.vote, now);
  KIMBERLITE_ASSERT(now.view >= view_ && now.final_view >= final_view_, "views only advance");
  if (now.entered_by != nullptr)
    KIMBERLITE_ASSERT(now.entered_by->view.value + 1 == now.view.value && has_quorum(*now.entered_by),
                      "rule 1: a view is entered by a quorum's certificate of the view before");
  else
    KIMBERLITE_ASSERT(now.view == View{1}, "only the first view of an epoch is entered without a certificate");
  check_bounds(now);
  forget(now);
  view_ = now.view;
  final_view_ = now.final_view;
  may_vote_ = now.may_vote;
}

}  // namespace kimberlite::consensus
