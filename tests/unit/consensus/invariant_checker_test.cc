// Tests that the invariant checker aborts, with a specific message, on each invalid action that a broken replica might
// return.
#include "consensus/internal/invariant_checker.h"

#include <gtest/gtest.h>

#include "tests/unit/consensus/bench.h"

namespace kimberlite::consensus::bench {
namespace {

class InvariantCheckerDeathTest : public ::testing::Test {
 protected:
  InvariantCheckerDeathTest() : checker_(config(), from_genesis()) {
    GTEST_FLAG_SET(death_test_style, "threadsafe");
    state_.view = View{1};
    state_.root = kGenesis;
    state_.may_vote = true;
    state_.certificates = &certificates_;
    for (const int name : {1, 2}) execute(make_block(kGenesis, 1, static_cast<std::uint8_t>(name)));
    execute(first_);
  }
  void execute(const BlockRef& block) { check(BodyReady{block}, Actions{}); }
  [[nodiscard]] Config config() const {
    return {kChainId, Epoch{1}, kChainId, make_validators(4), self_, kDelta, &signer_};
  }
  [[nodiscard]] JournalRecord record(VoteKind kind, std::uint64_t view, const Digest& block) {
    JournalRecord made{++sequence_, make_vote(kind, view, block, self_), std::nullopt};
    if (kind == VoteKind::kFinalize) made.justification = make_certificate(VoteKind::kNotarize, view, block);
    return made;
  }
  void check(const Actions& actions) { checker_.check(nullptr, actions, state_); }
  void check(const Input& input, const Actions& actions) { checker_.check(&input, actions, state_); }
  /// Checks a step that writes only this vote to the journal.
  void journal(VoteKind kind, std::uint64_t view, const Digest& block) {
    Actions actions;
    actions.persist.push_back(record(kind, view, block));
    check(actions);
  }
  void enter(std::uint64_t view) {
    entered_by_ = make_certificate(VoteKind::kNullify, view - 1, {});
    state_.view = View{view};
    state_.entered_by = &entered_by_;
  }
  [[nodiscard]] Outgoing message(VoteKind kind, std::uint64_t view, const Digest& block) const {
    return {std::nullopt, VoteMessage{make_vote(kind, view, block, self_), View{}}};
  }
  /// Returns actions that finalize `blocks`, with a finalization of the last one.
  [[nodiscard]] static Actions final_blocks(std::vector<BlockRef> blocks) {
    Actions actions;
    actions.finalization = make_certificate(VoteKind::kFinalize, blocks.back().view.value, blocks.back().digest);
    actions.finalized = std::move(blocks);
    return actions;
  }

  const ValidatorIndex self_ = LeaderOrder(kChainId, 4).leader(View{1});
  MarkSigner signer_;
  std::uint64_t sequence_{};
  QuorumCertificate entered_by_;
  CertificateStore certificates_{kChainId, View{}, std::nullopt};
  ReplicaState state_;
  const BlockRef first_ = make_block(kGenesis, 1, 0x11);
  InvariantChecker checker_;
};

TEST_F(InvariantCheckerDeathTest, ValidStepPasses) {
  journal(VoteKind::kNotarize, 1, first_.digest);
  Actions sends;
  sends.send.push_back(message(VoteKind::kNotarize, 1, first_.digest));
  check(Durable{1}, sends);
  state_.root = first_;
  check(final_blocks({first_}));
}

TEST_F(InvariantCheckerDeathTest, S3TwoNotarizeVotesInAView) {
  journal(VoteKind::kNotarize, 1, digest_of(1));
  EXPECT_DEATH(journal(VoteKind::kNotarize, 1, digest_of(2)), "to notarize at most once in a view");
}

TEST_F(InvariantCheckerDeathTest, S3NotarizeAfterNullify) {
  journal(VoteKind::kNullify, 1, {});
  EXPECT_DEATH(journal(VoteKind::kNotarize, 1, digest_of(2)), "only as its first vote");
}

TEST_F(InvariantCheckerDeathTest, S3NullifyAfterFinalize) {
  journal(VoteKind::kFinalize, 1, digest_of(1));
  EXPECT_DEATH(journal(VoteKind::kNullify, 1, {}), "to nullify at most once in a view");
}

TEST_F(InvariantCheckerDeathTest, S3FinalizeAfterNullify) {
  journal(VoteKind::kNullify, 1, {});
  EXPECT_DEATH(journal(VoteKind::kFinalize, 1, digest_of(1)), "never after voting to nullify");
}

TEST_F(InvariantCheckerDeathTest, S3FinalizeOfAnotherBlockThanNotarized) {
  journal(VoteKind::kNotarize, 1, digest_of(1));
  EXPECT_DEATH(journal(VoteKind::kFinalize, 1, digest_of(2)), "same block as the replica's notarize vote");
}

TEST_F(InvariantCheckerDeathTest, S3ConflictWithRecoveredVote) {
  Recovered recovered = from_genesis();
  recovered.journal.push_back(record(VoteKind::kNullify, 1, {}));
  InvariantChecker restarted(config(), recovered);
  Actions actions;
  actions.persist.push_back(record(VoteKind::kNotarize, 1, digest_of(1)));
  EXPECT_DEATH(restarted.check(nullptr, actions, state_), "only as its first vote");
}

TEST_F(InvariantCheckerDeathTest, FinalizeWithoutItsNotarization) {
  Actions actions;
  actions.persist.push_back(record(VoteKind::kFinalize, 1, digest_of(1)));
  actions.persist.back().justification.reset();
  EXPECT_DEATH(check(actions), "with its notarization");
}

TEST_F(InvariantCheckerDeathTest, GapInJournalSequence) {
  ++sequence_;
  EXPECT_DEATH(journal(VoteKind::kNullify, 1, {}), "consecutive sequence numbers");
}

TEST_F(InvariantCheckerDeathTest, VoteSentBeforeDurable) {
  journal(VoteKind::kNullify, 1, {});
  Actions sends;
  sends.send.push_back(message(VoteKind::kNullify, 1, {}));
  EXPECT_DEATH(check(sends), "after it is durable");
}

TEST_F(InvariantCheckerDeathTest, FinalizeVoteSentWhenOnlyNotarizeVoteIsDurable) {
  journal(VoteKind::kNotarize, 1, first_.digest);
  journal(VoteKind::kFinalize, 1, first_.digest);
  Actions sends;
  sends.send.push_back(message(VoteKind::kNotarize, 1, first_.digest));
  check(Durable{1}, sends);
  sends.send.push_back(message(VoteKind::kFinalize, 1, first_.digest));
  EXPECT_DEATH(check(sends), "after it is durable");
}

TEST_F(InvariantCheckerDeathTest, AVoteThatWasNeverJournalled) {
  Actions sends;
  sends.send_after_persist.push_back(message(VoteKind::kNullify, 1, {}));
  EXPECT_DEATH(check(sends), "journalled before it is sent");
}

TEST_F(InvariantCheckerDeathTest, SentVoteDiffersFromJournalledVote) {
  journal(VoteKind::kNotarize, 1, digest_of(1));
  Actions sends;
  sends.send_after_persist.push_back(message(VoteKind::kNotarize, 1, digest_of(2)));
  EXPECT_DEATH(check(sends), "same block as the journalled vote");
}

TEST_F(InvariantCheckerDeathTest, S1NotarizeOnABaseThatIsNotCertified) {
  const BlockRef orphan = make_block(make_block(kGenesis, 1, 0x33), 2, 0x34);
  execute(orphan);
  certificates_.add(make_certificate(VoteKind::kNullify, 1, {}));
  enter(2);
  EXPECT_DEATH(journal(VoteKind::kNotarize, 2, orphan.digest), "extends a certified block");
}

TEST_F(InvariantCheckerDeathTest, S1NotarizeAcrossAViewThatWasNotNullified) {
  certificates_.add(make_certificate(VoteKind::kNotarize, 1, first_.digest));
  certificates_.add(make_certificate(VoteKind::kNullify, 2, {}));
  const BlockRef good = make_block(first_, 4, 0x44);
  execute(good);
  enter(4);
  EXPECT_DEATH(journal(VoteKind::kNotarize, 4, good.digest), "every view since");
  QuorumCertificate too_few = make_certificate(VoteKind::kNullify, 3, {});
  too_few.validators.pop_back();
  too_few.signatures.pop_back();
  CertificateStore credulous = certificates_;
  credulous.add(too_few);
  state_.certificates = &credulous;
  EXPECT_DEATH(journal(VoteKind::kNotarize, 4, good.digest), "every view since");
  certificates_.add(make_certificate(VoteKind::kNullify, 3, {}));
  state_.certificates = &certificates_;
  journal(VoteKind::kNotarize, 4, good.digest);
}

TEST_F(InvariantCheckerDeathTest, S1ABuildOnABlockThatIsNotCertified) {
  Actions actions;
  actions.build = BuildRequest{View{1}, first_};
  EXPECT_DEATH(check(actions), "extends a certified block");
}

TEST_F(InvariantCheckerDeathTest, S2NotarizeWithoutVerification) {
  Actions actions;
  const BlockRef fresh = make_block(kGenesis, 1, 0x55);
  actions.verify.push_back(VerifyRequest{View{1}, fresh, self_});
  check(actions);
  EXPECT_DEATH(journal(VoteKind::kNotarize, 1, fresh.digest), "executes a block before voting to notarize it");
  check(Verified{View{1}, fresh.digest, false}, Actions{});
  EXPECT_DEATH(journal(VoteKind::kNotarize, 1, fresh.digest), "executes a block before voting to notarize it");
  check(Verified{View{1}, fresh.digest, true}, Actions{});
  journal(VoteKind::kNotarize, 1, fresh.digest);
}

TEST_F(InvariantCheckerDeathTest, S1FinalBlockForksChain) {
  state_.root = first_;
  check(final_blocks({first_}));
  const BlockRef rival = make_block(kGenesis, 2, 0x22);
  state_.root = rival;
  EXPECT_DEATH(check(final_blocks({rival})), "is the child of the previous final block");
}

TEST_F(InvariantCheckerDeathTest, AFinalBlockWithoutAQuorum) {
  Actions actions = final_blocks({first_});
  actions.finalization->validators.pop_back();
  actions.finalization->signatures.pop_back();
  state_.root = first_;
  EXPECT_DEATH(check(actions), "a quorum's finalization of its last block");
}

TEST_F(InvariantCheckerDeathTest, ABlockAfterTheEndOfItsEpoch) {
  BlockRef closing = first_;
  closing.closes_epoch = true;
  const BlockRef child = make_block(closing, 2, 0x22);
  state_.root = child;
  EXPECT_DEATH(check(final_blocks({closing, child})), "closed the epoch");
}

TEST_F(InvariantCheckerDeathTest, ViewDecreases) {
  const QuorumCertificate by = make_certificate(VoteKind::kNullify, 1, {});
  state_.view = View{2};
  state_.entered_by = &by;
  check(Actions{});
  state_.view = View{1};
  state_.entered_by = nullptr;
  EXPECT_DEATH(check(Actions{}), "never decrease");
}

TEST_F(InvariantCheckerDeathTest, AViewEnteredWithoutACertificate) {
  state_.view = View{2};
  EXPECT_DEATH(check(Actions{}), "only the first view");
  const QuorumCertificate by = make_certificate(VoteKind::kNullify, 3, {});
  state_.entered_by = &by;
  EXPECT_DEATH(check(Actions{}), "rule 1");
}

TEST_F(InvariantCheckerDeathTest, BuildByNonLeader) {
  Actions actions;
  actions.build = BuildRequest{View{2}, kGenesis};
  EXPECT_DEATH(check(actions), "built by the leader");
}

TEST_F(InvariantCheckerDeathTest, VoteByNonVoter) {
  state_.may_vote = false;
  check(Actions{});
  EXPECT_DEATH(journal(VoteKind::kNullify, 1, {}), "may not vote journals no votes");
}

TEST_F(InvariantCheckerDeathTest, Rule20AHeightBeyondSixteen) {
  Actions actions;
  actions.verify.push_back(VerifyRequest{View{1}, BlockRef{digest_of(1), digest_of(2), Height{17}, View{1}}});
  EXPECT_DEATH(check(actions), "rule 20");
}

TEST_F(InvariantCheckerDeathTest, EvidenceWithoutConflict) {
  Actions actions;
  const Vote vote = make_vote(VoteKind::kNotarize, 1, digest_of(1), 2);
  actions.evidence.push_back(Evidence{2, vote, vote});
  EXPECT_DEATH(check(actions), "two conflicting votes of the accused validator");
}

TEST_F(InvariantCheckerDeathTest, ASecondCatchUpBeforeTheFirstIsDone) {
  Actions actions;
  actions.catch_up = make_certificate(VoteKind::kFinalize, 40, digest_of(1));
  check(actions);
  EXPECT_DEATH(check(actions), "no second catch-up starts");
}

TEST_F(InvariantCheckerDeathTest, B1MoreVotesThanTheWindow) {
  state_.vote_views = 18;
  EXPECT_DEATH(check(Actions{}), "B1: votes");
}

TEST_F(InvariantCheckerDeathTest, B1MoreProposalsOrCertificatesThanTheWindow) {
  state_.proposals = 18;
  EXPECT_DEATH(check(Actions{}), "B1: proposals");
  state_.proposals = 0;
  for (std::uint64_t view = 1; view <= 37; ++view) certificates_.add(make_certificate(VoteKind::kNullify, view, {}));
  EXPECT_DEATH(check(Actions{}), "B1: at most two certificates");
}

TEST_F(InvariantCheckerDeathTest, DurableSequenceWithoutRecord) {
  EXPECT_DEATH(check(Durable{1}, Actions{}), "was passed to the journal");
}

TEST_F(InvariantCheckerDeathTest, VoteOfAnotherValidator) {
  Actions actions;
  actions.persist.push_back(record(VoteKind::kNullify, 1, {}));
  actions.persist[0].vote.validator = (self_ + 1) % 4;
  EXPECT_DEATH(check(actions), "only the replica's own votes of this epoch are journalled");
  Actions sends;
  sends.send_after_persist.push_back(
      {std::nullopt, VoteMessage{make_vote(VoteKind::kNullify, 1, {}, (self_ + 1) % 4), View{}}});
  EXPECT_DEATH(check(sends), "sends only its own votes");
}

TEST_F(InvariantCheckerDeathTest, AJustificationWithoutAQuorum) {
  Actions actions;
  actions.persist.push_back(record(VoteKind::kNullify, 2, {}));
  actions.persist[0].justification = make_certificate(VoteKind::kNullify, 1, {});
  actions.persist[0].justification->validators.pop_back();
  actions.persist[0].justification->signatures.pop_back();
  EXPECT_DEATH(check(actions), "a justification has a quorum");
}

TEST_F(InvariantCheckerDeathTest, RootAdvancesWithoutFinalizedAction) {
  state_.root = first_;
  EXPECT_DEATH(check(Actions{}), "last block that it reported as final");
}

TEST_F(InvariantCheckerDeathTest, SequencesContinueInNextEpoch) {
  journal(VoteKind::kNullify, 1, {});
  Config next = config();
  next.epoch = Epoch{2};
  BlockRef closing = first_;
  closing.closes_epoch = true;
  InvariantChecker second(next, closing, checker_);
  state_.root = closing;
  Actions actions;
  actions.persist.push_back(record(VoteKind::kNullify, 1, {}));
  actions.persist[0].vote.epoch = Epoch{2};
  second.check(nullptr, actions, state_);
  actions.persist[0].sequence = 1;
  EXPECT_DEATH(second.check(nullptr, actions, state_), "consecutive sequence numbers");
}

}  // namespace
}  // namespace kimberlite::consensus::bench
