// The rules of a view (consensus/README.md, rules 1 to 7, 11 to 13, 20 and 22), with one test suite per rule. The
// traces in tests/simulation/scenarios show the same rules for a whole cluster.
#include <gtest/gtest.h>

#include "tests/unit/consensus/bench.h"

namespace kimberlite::consensus::bench {
namespace {

/// Returns why a step refused this validator's message. Empty unless that was the step's only refusal.
std::optional<Reason> refusal(const Actions& actions, ValidatorIndex validator) {
  if (actions.refused.size() != 1 || actions.refused[0].validator != validator) return std::nullopt;
  return actions.refused[0].reason;
}

TEST(Rule1Enter, VotesOfAQuorumEndAView) {
  Bench bench;
  const auto others = bench.others();
  bench.vote(VoteKind::kNullify, 1, {}, others[0]);
  bench.vote(VoteKind::kNullify, 1, {}, others[1]);
  EXPECT_EQ(bench.view(), 1U);
  bench.vote(VoteKind::kNullify, 1, {}, others[1]);
  EXPECT_EQ(bench.view(), 1U) << "a repeated vote counts once";
  bench.vote(VoteKind::kNullify, 1, {}, others[2]);
  EXPECT_EQ(bench.view(), 2U);
}

TEST(Rule1Enter, VotesOnDifferentBlocksDoNotAddUp) {
  Bench bench;
  const auto others = bench.others();
  bench.vote(VoteKind::kNotarize, 1, digest_of(1), others[0]);
  bench.vote(VoteKind::kNotarize, 1, digest_of(1), others[1]);
  bench.vote(VoteKind::kNotarize, 1, digest_of(2), others[2]);
  EXPECT_EQ(bench.view(), 1U);
}

TEST(Rule1Enter, ACertificateOfAnyKindFarAheadIsEnough) {
  for (const VoteKind kind : {VoteKind::kNotarize, VoteKind::kNullify, VoteKind::kFinalize}) {
    Bench bench;
    bench.certificate(kind, 700, kind == VoteKind::kNullify ? Digest{} : digest_of(1));
    EXPECT_EQ(bench.view(), 701U);
  }
}

TEST(Rule2Lead, ProposalIsSentAfterItsVoteIsDurable) {
  Bench bench(1);
  bench.work();
  const Actions actions = bench.step(Built{View{1}, kFirst});
  ASSERT_EQ(actions.persist.size(), 1U);
  EXPECT_EQ(actions.persist[0].vote.kind, VoteKind::kNotarize);
  EXPECT_EQ(actions.persist[0].vote.block, kFirst.digest);
  EXPECT_TRUE(actions.send.empty());
  ASSERT_EQ(actions.send_after_persist.size(), 1U);
  const auto* proposal = std::get_if<Proposal>(&actions.send_after_persist[0].message);
  ASSERT_NE(proposal, nullptr);
  EXPECT_EQ(proposal->block, kFirst);
  EXPECT_EQ(proposal->parent_view, View{0});
  EXPECT_EQ(proposal->vote, actions.persist[0].vote);
}

TEST(Rule2Lead, WaitsForTheNullificationOfEveryViewBetween) {
  Bench bench(4);
  bench.work();
  Actions actions = bench.certificate(VoteKind::kNullify, 3, {});
  EXPECT_EQ(bench.view(), 4U);
  EXPECT_FALSE(actions.build) << "views 1 and 2 may have notarized blocks";
  const auto requests = sent<QuorumCertificateRequest>(actions);
  ASSERT_FALSE(requests.empty());
  EXPECT_EQ(requests[0].second.from_view, View{0});
  bench.certificate(VoteKind::kNullify, 1, {});
  actions = bench.certificate(VoteKind::kNullify, 2, {});
  ASSERT_TRUE(actions.build);
  EXPECT_EQ(actions.build->parent, kGenesis);
}

TEST(Rule2Lead, BuildsOnTheHighestCertifiedBlock) {
  Bench bench(4);
  bench.work();
  bench.notarize(kFirst, 1, 0);
  bench.certificate(VoteKind::kNotarize, 1, kFirst.digest);
  bench.certificate(VoteKind::kNullify, 2, {});
  const Actions actions = bench.certificate(VoteKind::kNullify, 3, {});
  ASSERT_TRUE(actions.build);
  EXPECT_EQ(actions.build->parent, kFirst);
  const BlockRef second = make_block(kFirst, 4, 0x22);
  const Actions proposed = bench.step(Built{View{4}, second});
  ASSERT_EQ(proposed.send_after_persist.size(), 1U);
  EXPECT_EQ(std::get<Proposal>(proposed.send_after_persist[0].message).parent_view, View{1});
}

TEST(Rule2Lead, EmptyBuildIsRetriedAfterDelay) {
  Bench bench(1);
  bench.work();
  Actions actions = bench.step(Built{View{1}, std::nullopt});
  EXPECT_FALSE(actions.build);
  EXPECT_TRUE(actions.persist.empty());
  actions = bench.wait(kDelta / 2);
  EXPECT_TRUE(actions.build);
  bench.step(Built{View{1}, std::nullopt});
  EXPECT_TRUE(bench.work().build) << "a repeated notification means that the pool has new work";
}

TEST(Rule2Lead, IgnoresBlockBuiltForAnotherView) {
  Bench bench(1);
  bench.work();
  bench.certificate(VoteKind::kNullify, 1, {});
  const Actions actions = bench.step(Built{View{1}, kFirst});
  EXPECT_TRUE(actions.persist.empty());
  EXPECT_TRUE(actions.send_after_persist.empty());
}

TEST(Rule3Repropose, FinalTipIsNotReproposed) {
  Bench bench(2);
  bench.notarize(kFirst, 1, 0);
  bench.certificate(VoteKind::kFinalize, 1, kFirst.digest);
  EXPECT_TRUE(bench.wait(2 * kDelta).persist.empty());
}

TEST(Rule4Verify, TheFirstProposalOfTheLeaderIsVerified) {
  Bench bench;
  const Actions actions = bench.propose(kFirst, 1, 0);
  ASSERT_EQ(actions.verify.size(), 1U);
  EXPECT_EQ(actions.verify[0].block, kFirst);
  EXPECT_TRUE(actions.persist.empty()) << "the replica does not vote before the block is verified";
  EXPECT_TRUE(bench.propose(make_block(kGenesis, 1, 0x12), 1, 0).verify.empty());
}

TEST(Rule4Verify, RequestsMissingParentCertificateFromLeader) {
  Bench bench;
  const BlockRef second = make_block(kFirst, 2, 0x22);
  bench.certificate(VoteKind::kNullify, 1, {});
  Actions actions = bench.propose(second, 2, 1);
  EXPECT_TRUE(actions.verify.empty());
  const auto requests = sent<QuorumCertificateRequest>(actions);
  ASSERT_EQ(requests.size(), 1U);
  EXPECT_EQ(requests[0].first, bench.leader(2));
  EXPECT_EQ(requests[0].second.from_view, View{0});
  EXPECT_TRUE(bench.certificate(VoteKind::kNotarize, 1, kFirst.digest).verify.empty())
      << "the parent's body is missing";
  actions = bench.step(BodyReady{kFirst});
  ASSERT_EQ(actions.verify.size(), 1U);
  EXPECT_EQ(actions.verify[0].block, second);
}

TEST(Rule4Verify, WaitsForNullificationsOfSkippedViews) {
  Bench bench;
  bench.certificate(VoteKind::kNullify, 2, {});
  const BlockRef block = make_block(kGenesis, 3, 0x33);
  EXPECT_TRUE(bench.propose(block, 3, 0).verify.empty());
  EXPECT_EQ(bench.certificate(VoteKind::kNullify, 1, {}).verify.size(), 1U);
}

TEST(Rule4Verify, ProposalOnUncertifiedParentIsInvalid) {
  Bench bench;
  bench.notarize(kFirst, 1, 0);
  bench.certificate(VoteKind::kNotarize, 1, kFirst.digest);
  const BlockRef fork = make_block(make_block(kGenesis, 1, 0x12), 2, 0x22);
  const Actions actions = bench.propose(fork, 2, 1);
  EXPECT_TRUE(actions.verify.empty());
  EXPECT_TRUE(persists(actions, VoteKind::kNullify));
  EXPECT_EQ(refusal(actions, bench.leader(2)), Reason::PROOF_INVALID);
  EXPECT_TRUE(bench.wait(kDelta).refused.empty()) << "the refusal is reported only once";
}

TEST(Rule4Verify, RefusesProposalByNonLeader) {
  Bench bench;
  const ValidatorIndex other = bench.leader(2);
  const Vote vote = make_vote(VoteKind::kNotarize, 1, kFirst.digest, other);
  const Actions actions = bench.step(Received{other, Proposal{kFirst, vote, View{0}}});
  EXPECT_TRUE(actions.verify.empty() && actions.persist.empty());
  EXPECT_EQ(refusal(actions, other), Reason::WRONG_PARTY);
}

TEST(Rule4Verify, ProposalWithWrongHeightIsInvalid) {
  Bench bench;
  BlockRef block = kFirst;
  block.height = Height{2};
  const Actions actions = bench.propose(block, 1, 0);
  EXPECT_TRUE(persists(actions, VoteKind::kNullify));
  EXPECT_EQ(refusal(actions, bench.leader(1)), Reason::PROOF_INVALID);
}

TEST(Rule4Verify, AProposalBelowTheFinalViewIsInvalid) {
  Bench bench;
  bench.notarize(kFirst, 1, 0);
  bench.certificate(VoteKind::kFinalize, 1, kFirst.digest);
  EXPECT_TRUE(persists(bench.propose(make_block(kGenesis, 2, 0x22), 2, 0), VoteKind::kNullify));
}

TEST(Rule5Notarize, AfterVerification) {
  Bench bench;
  bench.propose(kFirst, 1, 0);
  const Actions actions = bench.step(Verified{View{1}, kFirst.digest, true});
  ASSERT_EQ(persisted(actions, VoteKind::kNotarize).size(), 1U);
  EXPECT_TRUE(actions.send.empty()) << "the vote is not sent before it is durable";
  ASSERT_EQ(actions.send_after_persist.size(), 1U);
  EXPECT_TRUE(bench.step(Verified{View{1}, kFirst.digest, true}).persist.empty())
      << "only one notarize vote is cast per view";
}

TEST(Rule5Notarize, NeverAfterNullify) {
  Bench bench;
  bench.propose(kFirst, 1, 0);
  EXPECT_TRUE(persists(bench.wait(3 * kDelta), VoteKind::kNullify));
  EXPECT_TRUE(bench.step(Verified{View{1}, kFirst.digest, true}).persist.empty());
  Bench late;
  late.work();
  EXPECT_TRUE(persists(late.wait(2 * kDelta), VoteKind::kNullify));
  const Actions actions = late.propose(kFirst, 1, 0);
  EXPECT_TRUE(actions.verify.empty());
  EXPECT_TRUE(actions.persist.empty());
}

TEST(Rule5Notarize, ReproposalWithKnownBodyNeedsNoVerification) {
  Bench bench;
  bench.notarize(kFirst, 1, 0);
  bench.certificate(VoteKind::kNotarize, 1, kFirst.digest);
  const Actions actions = bench.propose(kFirst, 2, 1);
  EXPECT_TRUE(actions.verify.empty());
  const auto votes = persisted(actions, VoteKind::kNotarize);
  ASSERT_EQ(votes.size(), 1U);
  EXPECT_EQ(votes[0].view, View{2});
}

TEST(Rule6Nullify, OnViewTimeoutAfterProposal) {
  Bench bench;
  bench.propose(kFirst, 1, 0);
  EXPECT_FALSE(persists(bench.wait(3 * kDelta - 1), VoteKind::kNullify));
  EXPECT_TRUE(persists(bench.wait(1), VoteKind::kNullify));
}

// If every proposal is invalid, for example after clocks were set back, views passing at network speed would fill the
// journals and disks.
TEST(Rule6Nullify, InvalidProposalWaitsForBackOffAfterLostViews) {
  Bench bench;
  bench.work();
  bench.certificate(VoteKind::kNullify, 1, {});
  const BlockRef block = make_block(kGenesis, 2, 0x22);
  bench.propose(block, 2, 0);
  EXPECT_FALSE(persists(bench.step(Verified{View{2}, block.digest, false}), VoteKind::kNullify));
  const Actions waiting = bench.wait(kDelta / 2);
  EXPECT_FALSE(persists(waiting, VoteKind::kNullify));
  EXPECT_EQ(waiting.wake_at->value - bench.now().value, kDelta / 2) << "2 x (1.5 - 1) deltas in all";
  EXPECT_TRUE(persists(bench.wait(kDelta / 2), VoteKind::kNullify));
}

TEST(Rule6Nullify, WhenLeaderNullifies) {
  Bench bench;
  EXPECT_FALSE(persists(bench.vote(VoteKind::kNullify, 1, {}, bench.leader(2)), VoteKind::kNullify));
  EXPECT_TRUE(persists(bench.vote(VoteKind::kNullify, 1, {}, bench.leader(1)), VoteKind::kNullify));
}

TEST(Rule7Finalize, WaitsForTheBodyEvenAfterTheViewWasLeft) {
  Bench bench;
  EXPECT_TRUE(bench.certificate(VoteKind::kNotarize, 1, kFirst.digest).persist.empty());
  bench.certificate(VoteKind::kNullify, 2, {});
  EXPECT_TRUE(persists(bench.step(BodyReady{kFirst}), VoteKind::kFinalize));
}

TEST(Rule7Finalize, NeverAfterNullify) {
  Bench bench;
  bench.propose(kFirst, 1, 0);
  bench.wait(3 * kDelta);
  bench.step(BodyReady{kFirst});
  EXPECT_TRUE(bench.certificate(VoteKind::kNotarize, 1, kFirst.digest).persist.empty());
}

TEST(Rule7Finalize, NotWhenTheLeaderContradictedItself) {
  Bench bench;
  bench.notarize(kFirst, 1, 0);
  const Actions seen = bench.vote(VoteKind::kNotarize, 1, digest_of(0x12), bench.leader(1));
  ASSERT_EQ(seen.evidence.size(), 1U);
  EXPECT_FALSE(persists(bench.certificate(VoteKind::kNotarize, 1, kFirst.digest), VoteKind::kFinalize));
}

TEST(Rule7Finalize, NotAnotherBlockThanTheOneNotarized) {
  Bench bench;
  bench.notarize(kFirst, 1, 0);
  const BlockRef other = make_block(kGenesis, 1, 0x12);
  bench.step(BodyReady{other});
  EXPECT_FALSE(persists(bench.certificate(VoteKind::kNotarize, 1, other.digest), VoteKind::kFinalize));
}

TEST(Rule11Skip, ALeaderThatProposedInItsLastTurnKeepsTheNext) {
  Bench bench;
  const ValidatorIndex slow = bench.leader(1);
  bench.work();
  std::vector<Actions> turns;
  bench.notarize(kFirst, 1, 0);
  for (std::uint64_t view = 1; view <= 5; ++view) {
    for (const ValidatorIndex other : bench.others())
      if (other != slow) bench.vote(VoteKind::kNullify, view, {}, other);
    bench.wait(30'000);
    turns.push_back(bench.durable());
    ASSERT_EQ(bench.view(), view + 1);
  }
  EXPECT_FALSE(persists(turns[3], VoteKind::kNullify)) << "the leader may still propose when view 5 begins";
}

// Otherwise a validator that votes in an idle network could delay the next event by the maximum view timeout.
TEST(Rule12BackOff, NewWorkResetsBackOffFromIdleViews) {
  Bench bench;
  for (std::uint64_t view = 1; view <= 2; ++view) bench.certificate(VoteKind::kNullify, view, {});
  bench.vote(VoteKind::kNullify, 3, {}, bench.leader(1));  // this vote starts the timers
  bench.wait(kDelta);
  bench.work();
  EXPECT_FALSE(persists(bench.wait(2 * kDelta - 1), VoteKind::kNullify));
  EXPECT_TRUE(persists(bench.wait(1), VoteKind::kNullify));
}

TEST(Rule12BackOff, BackOffFromBusyViewsLastsUntilFinality) {
  Bench bench;
  bench.work();
  for (std::uint64_t view = 1; view <= 2; ++view) bench.certificate(VoteKind::kNullify, view, {});
  bench.step(WorkChanged{false});
  bench.work();
  EXPECT_FALSE(persists(bench.wait(4 * kDelta), VoteKind::kNullify)) << "2 x 2.25 deltas";
  EXPECT_TRUE(persists(bench.wait(kDelta), VoteKind::kNullify));
}

TEST(Rule13Quiet, WithoutWorkNothingIsSentWrittenOrTimed) {
  Bench bench;
  for (const Actions& actions : {bench.started, bench.wait(600'000), bench.step(WorkChanged{false})}) {
    EXPECT_TRUE(actions.send.empty());
    EXPECT_TRUE(actions.send_after_persist.empty());
    EXPECT_TRUE(actions.persist.empty());
    EXPECT_FALSE(actions.wake_at);
  }
}

TEST(Rule13Quiet, PeerVoteInCurrentViewStartsTimers) {
  Bench bench;
  EXPECT_TRUE(bench.vote(VoteKind::kNullify, 1, {}, bench.leader(2)).wake_at);
  EXPECT_TRUE(persists(bench.wait(2 * kDelta), VoteKind::kNullify));
}

TEST(Rule13Quiet, EndOfWorkStopsTimers) {
  Bench bench;
  bench.work();
  EXPECT_FALSE(bench.step(WorkChanged{false}).wake_at);
  EXPECT_TRUE(bench.wait(10 * kDelta).persist.empty());
}

TEST(Rule20Sixteen, LeaderDoesNotBuildAtLimit) {
  Bench bench(17 + 3, 4);  // leads every view divisible by four, view 20 among them
  bench.work();
  BlockRef tip = kGenesis;
  for (std::uint64_t view = 1; view <= 19; ++view) {
    if (view % 4 == 0 || view > 17 + 3) {
      bench.certificate(VoteKind::kNullify, view, {});
      continue;
    }
    if (tip.height.value == kCertifiedAboveFinalMax) break;
    const BlockRef block = make_block(tip, view, static_cast<std::uint8_t>(view));
    bench.step(BodyReady{block});
    bench.certificate(VoteKind::kNotarize, view, block.digest);
    tip = block;
  }
  for (std::uint64_t view = bench.view(); view < 24; ++view) {
    if (tip.height.value < kCertifiedAboveFinalMax) {
      const BlockRef block = make_block(tip, view, static_cast<std::uint8_t>(view));
      bench.step(BodyReady{block});
      bench.certificate(VoteKind::kNotarize, view, block.digest);
      tip = block;
    } else {
      bench.certificate(VoteKind::kNullify, view, {});
    }
  }
  ASSERT_EQ(tip.height.value, kCertifiedAboveFinalMax);
  ASSERT_EQ(bench.view(), 24U);
  ASSERT_EQ(bench.status().certified_above_final, kCertifiedAboveFinalMax);
  const Actions actions = bench.wait(1);
  EXPECT_FALSE(actions.build);
}

/// Certifies the maximum of sixteen blocks above the final block, and returns the last.
BlockRef certify_sixteen(Bench& bench) {
  BlockRef tip = kGenesis;
  for (std::uint64_t view = 1; view <= kCertifiedAboveFinalMax; ++view) {
    const BlockRef block = make_block(tip, view, static_cast<std::uint8_t>(view));
    bench.step(BodyReady{block});
    bench.certificate(VoteKind::kNotarize, view, block.digest);
    tip = block;
  }
  return tip;
}

TEST(Rule20Sixteen, DoesNotVoteBeyondLimit) {
  Bench bench;
  const BlockRef tip = certify_sixteen(bench);
  const BlockRef beyond = make_block(tip, 17, 0x77);
  const Actions actions = bench.propose(beyond, 17, 16);
  EXPECT_TRUE(actions.verify.empty());
  const auto requests = sent<QuorumCertificateRequest>(actions);
  ASSERT_FALSE(requests.empty());
  EXPECT_TRUE(requests.back().second.finalization_only);
  EXPECT_EQ(bench.certificate(VoteKind::kFinalize, 16, tip.digest).verify.size(), 1U);
}

// The other validators saw the finalization that this replica lacks, and have moved on.
TEST(Rule20Sixteen, DoesNotVerifyLateProposalBeyondLimit) {
  Bench bench;
  const BlockRef tip = certify_sixteen(bench);
  const BlockRef beyond = make_block(tip, 17, 0x77);
  bench.certificate(VoteKind::kNotarize, 17, beyond.digest);
  EXPECT_TRUE(bench.propose(beyond, 17, 16).verify.empty());
  EXPECT_EQ(bench.certificate(VoteKind::kFinalize, 16, tip.digest).verify.size(), 1U);
}

/// Finalizes one block per view until the replica enters `view`. Returns the actions of the last step.
Actions make_final_until(Bench& bench, BlockRef& tip, std::uint64_t view) {
  Actions actions;
  while (bench.view() < view) {
    tip = make_block(tip, bench.view(), static_cast<std::uint8_t>(bench.view()));
    bench.step(BodyReady{tip});
    actions = bench.certificate(VoteKind::kFinalize, bench.view(), tip.digest);
  }
  return actions;
}

TEST(Rule22LeaderPenalty, FailingLeaderIsSkippedMoreAndMoreOften) {
  Bench bench;
  bench.work();
  BlockRef tip = kGenesis;
  // The failing leader leads views 1, 5, 9, ..., which are its turns 0, 1, 2, ... All validators keep voting.
  bench.certificate(VoteKind::kNullify, 1, {});
  EXPECT_EQ(bench.status().skipped, std::vector{bench.leader(1)});
  EXPECT_TRUE(persists(make_final_until(bench, tip, 5), VoteKind::kNullify))
      << "turn 1 is skipped after one failed turn";
  bench.certificate(VoteKind::kNullify, 5, {});
  EXPECT_FALSE(persists(make_final_until(bench, tip, 9), VoteKind::kNullify))
      << "turn 2: a skipped turn does not count as failed";
  bench.certificate(VoteKind::kNullify, 9, {});
  EXPECT_TRUE(persists(make_final_until(bench, tip, 13), VoteKind::kNullify))
      << "turn 3 is skipped after two failed turns";
  bench.certificate(VoteKind::kNullify, 13, {});
  EXPECT_FALSE(persists(make_final_until(bench, tip, 17), VoteKind::kNullify)) << "turn 4";
  EXPECT_FALSE(persists(make_final_until(bench, tip, 20), VoteKind::kNullify))
      << "the leader produces a block in turn 4";
  EXPECT_TRUE(persists(make_final_until(bench, tip, 21), VoteKind::kNullify))
      << "turn 5: the leader has one more failed turn than successful turns";
  EXPECT_FALSE(persists(make_final_until(bench, tip, 25), VoteKind::kNullify)) << "turn 6";
}

// For example, a skipped leader may re-propose a block that is already final.
TEST(Rule22LeaderPenalty, BlockInSkippedTurnDoesNotLowerPenalty) {
  Bench bench;
  bench.work();
  BlockRef tip = kGenesis;
  bench.certificate(VoteKind::kNullify, 1, {});
  EXPECT_TRUE(persists(make_final_until(bench, tip, 5), VoteKind::kNullify)) << "turn 1";
  bench.certificate(VoteKind::kNullify, 5, {});
  EXPECT_FALSE(persists(make_final_until(bench, tip, 9), VoteKind::kNullify)) << "turn 2";
  bench.certificate(VoteKind::kNullify, 9, {});
  EXPECT_TRUE(persists(make_final_until(bench, tip, 13), VoteKind::kNullify)) << "turn 3, penalty 2";
  EXPECT_FALSE(persists(make_final_until(bench, tip, 17), VoteKind::kNullify)) << "turn 4";
  EXPECT_TRUE(persists(make_final_until(bench, tip, 21), VoteKind::kNullify)) << "turn 5: only turn 4 counted";
}

TEST(Rule22LeaderPenalty, LeaderWithoutWorkIsNotPenalized) {
  Bench bench;
  bench.certificate(VoteKind::kNullify, 1, {});
  EXPECT_TRUE(bench.status().skipped.empty());
}

TEST(Rule22LeaderPenalty, PenaltiesAreIgnoredIfMoreThanFLeadersHaveOne) {
  Bench bench;
  bench.work();
  bench.certificate(VoteKind::kNullify, 1, {});
  EXPECT_EQ(bench.status().skipped, std::vector{bench.leader(1)});
  bench.certificate(VoteKind::kNullify, 2, {});
  EXPECT_TRUE(bench.status().skipped.empty());
}

// Otherwise replicas could each skip a different leader, so that no leader gets time from a quorum, while every view
// ends in a notarization that lowers no penalty.
TEST(Rule22LeaderPenalty, PenaltiesAreIgnoredWithoutRecentFinality) {
  Bench bench;
  bench.work();
  bench.certificate(VoteKind::kNullify, 1, {});
  BlockRef tip = kGenesis;
  for (std::uint64_t view = 2; view <= 4; ++view) {
    EXPECT_EQ(bench.status().skipped.empty(), view > 3) << view;
    tip = make_block(tip, view, static_cast<std::uint8_t>(view));
    bench.certificate(VoteKind::kNotarize, view, tip.digest);
  }
  EXPECT_FALSE(persists(bench.wait(1), VoteKind::kNullify)) << "view 5, turn 1 after one failed turn";
  EXPECT_TRUE(persists(bench.wait(3 * kDelta), VoteKind::kNullify));
}

}  // namespace
}  // namespace kimberlite::consensus::bench
