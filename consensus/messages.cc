#include "consensus/messages.h"

#include <string>

namespace kimberlite::consensus {

namespace {

/// Visitor that checks one message of any kind against an epoch's validator set.
struct MessageChecker {
  Epoch epoch;
  std::size_t validators;
  const VoteVerifier& verifier;

  /// Checks that the kind is known, the epoch is ours, the view is at least 1, and the digest is zero only for nullify.
  [[nodiscard]] Result<void> subject(VoteKind kind, Epoch of_epoch, View view, const Digest& block,
                                     const std::string& field) const {
    if (kind != VoteKind::kNotarize && kind != VoteKind::kNullify && kind != VoteKind::kFinalize)
      return fail(Reason::FIELD_OUT_OF_RANGE, field + ".kind", "the vote's kind must be notarize, nullify or finalize",
                  "If this repeats, notify the sending node's operator.");
    if (of_epoch != epoch)
      return fail(Reason::FIELD_OUT_OF_RANGE, field + ".epoch",
                  "the vote is for the wrong epoch (period with the same validators): expected epoch " +
                      std::to_string(epoch.value) + ", found " + std::to_string(of_epoch.value),
                  "If this repeats, notify the sending node's operator.");
    if (view.value == 0)
      return fail(Reason::FIELD_OUT_OF_RANGE, field + ".view",
                  "the vote is for view 0, but views (consensus rounds) are numbered from 1",
                  "If this repeats, notify the sending node's operator.");
    if (block.is_zero() != (kind == VoteKind::kNullify))
      return fail(Reason::MALFORMED, field + ".block",
                  "a vote to skip a consensus round (nullify) must not name a block, and any other vote must name one",
                  "If this repeats, notify the sending node's operator.");
    return {};
  }

  [[nodiscard]] Result<void> vote(const Vote& vote, const std::string& field) const {
    TRY(subject(vote.kind, vote.epoch, vote.view, vote.block, field));
    if (vote.validator >= validators)
      return fail(
          Reason::FIELD_OUT_OF_RANGE, field + ".validator",
          "the vote is from an unknown validator: the validator index must be below " + std::to_string(validators),
          "If this repeats, notify the sending node's operator.");
    if (!verifier.verify(vote))
      return fail(Reason::BAD_SIGNATURE, field + ".signature",
                  "the vote has an invalid signature of validator " + std::to_string(vote.validator),
                  "If this repeats, notify the sending node's operator.");
    return {};
  }

  Result<void> operator()(const VoteMessage& message) const { return vote(message.vote, "vote"); }

  Result<void> operator()(const QuorumCertificate& certificate) const {
    const std::string field = "certificate";
    if (auto checked = subject(certificate.kind, certificate.epoch, certificate.view, certificate.block, field);
        !checked)
      return checked;
    const auto& signers = certificate.validators;
    if (signers.size() != certificate.signatures.size())
      return fail(
          Reason::MALFORMED, field + ".signatures",
          "in a quorum certificate (a set of validators' votes), there must be one signature for each listed validator",
          "If this repeats, notify the sending node's operator.");
    for (std::size_t i = 0; i < signers.size(); ++i) {
      if (signers[i] >= validators)
        return fail(Reason::FIELD_OUT_OF_RANGE, field + ".validators",
                    "the list of signers includes an unknown validator: validator indices must be below " +
                        std::to_string(validators),
                    "If this repeats, notify the sending node's operator.");
      if (i > 0 && signers[i - 1] >= signers[i])
        return fail(Reason::MALFORMED, field + ".validators",
                    "in a quorum certificate (a set of validators' votes), the validator indices must be ascending and "
                    "distinct",
                    "If this repeats, notify the sending node's operator.");
    }
    if (signers.size() < quorum(validators))
      return fail(Reason::MALFORMED, field + ".validators",
                  "too few validators signed the quorum certificate: expected at least " +
                      std::to_string(quorum(validators)) + " votes, found " + std::to_string(signers.size()),
                  "If this repeats, notify the sending node's operator.");
    for (std::size_t i = 0; i < signers.size(); ++i)
      if (!verifier.verify(vote_in(certificate, i)))
        return fail(Reason::BAD_SIGNATURE, field + ".signatures[" + std::to_string(i) + "]",
                    "the quorum certificate (a set of validators' votes) has an invalid signature of validator " +
                        std::to_string(signers[i]),
                    "If this repeats, notify the sending node's operator.");
    return {};
  }

  Result<void> operator()(const Proposal& proposal) const {
    const auto& block = proposal.block;
    if (proposal.vote.kind != VoteKind::kNotarize || proposal.vote.block != block.digest)
      return fail(Reason::WRONG_PARTY, "proposal.vote",
                  "the block proposal lacks the proposer's own signed vote to accept (notarize) that block",
                  "If this repeats, notify the sending node's operator.");
    if (block.height.value == 0)
      return fail(Reason::FIELD_OUT_OF_RANGE, "proposal.block.height",
                  "the proposed block has height 0, but the height must be at least 1",
                  "If this repeats, notify the sending node's operator.");
    if (block.view.value == 0 || block.view > proposal.vote.view)
      return fail(Reason::FIELD_OUT_OF_RANGE, "proposal.block.view",
                  "the proposed block's view (consensus round) is 0, or is later than the view of the proposer's vote",
                  "If this repeats, notify the sending node's operator.");
    const bool is_reproposal = block.view < proposal.vote.view;
    if (proposal.parent_view >= proposal.vote.view || (is_reproposal && proposal.parent_view < block.view))
      return fail(Reason::FIELD_OUT_OF_RANGE, "proposal.parent_view",
                  "the block proposal has an invalid parent view (the consensus round that it builds on)",
                  "The parent view must be earlier than the view of the proposer's vote. If the block is being "
                  "proposed again, the parent view must also be at least the block's own view. If this repeats, notify "
                  "the sending node's operator.");
    return vote(proposal.vote, "proposal.vote");
  }

  Result<void> operator()(const QuorumCertificateRequest& request) const {
    if (request.epoch != epoch)
      return fail(Reason::FIELD_OUT_OF_RANGE, "request.epoch",
                  "the request is for the wrong epoch (period with the same validators): expected epoch " +
                      std::to_string(epoch.value) + ", found " + std::to_string(request.epoch.value),
                  "If this repeats, notify the sending node's operator.");
    return {};
  }
};

}  // namespace

Result<void> verify_message(const Message& message, Epoch epoch, std::size_t validators, const VoteVerifier& verifier) {
  return std::visit(MessageChecker{epoch, validators, verifier}, message);
}

}  // namespace kimberlite::consensus
