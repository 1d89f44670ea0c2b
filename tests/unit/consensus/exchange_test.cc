// Certificate exchange with peers (consensus/README.md, rules 9, 10, 14, 15, 19). The traces in
// tests/simulation/scenarios show the same rules for a whole cluster.
#include <gtest/gtest.h>

#include <set>

#include "tests/unit/consensus/bench.h"

namespace kimberlite::consensus::bench {
namespace {

std::set<ValidatorIndex> certificate_recipients(const Actions& actions) {
  std::set<ValidatorIndex> peers;
  for (const auto& [to, certificate] : sent<QuorumCertificate>(actions)) peers.insert(*to);
  return peers;
}

TEST(Rule9Retry, VotesOfTheViewAreRepeated) {
  Bench bench;
  bench.propose(kFirst, 1, 0);
  bench.step(Verified{View{1}, kFirst.digest, true});
  EXPECT_TRUE(sent<VoteMessage>(bench.wait(2 * kDelta)).empty()) << "the vote is not durable yet";
  bench.durable();
  const auto votes = sent<VoteMessage>(bench.wait(2 * kDelta));
  ASSERT_FALSE(votes.empty());
  EXPECT_FALSE(votes[0].first) << "the vote is broadcast";
  EXPECT_EQ(votes[0].second.vote.block, kFirst.digest);
}

TEST(Rule9Retry, LeaderRepeatsItsVoteButSendsItsProposalOnlyOnANewConnection) {
  Bench bench(1);
  bench.work();
  bench.step(Built{View{1}, kFirst});
  bench.durable();
  const Actions retry = bench.wait(2 * kDelta);
  EXPECT_TRUE(sent<Proposal>(retry).empty());
  const auto votes = sent<VoteMessage>(retry);
  ASSERT_EQ(votes.size(), 1U);
  EXPECT_EQ(votes[0].second.vote.block, kFirst.digest);
  EXPECT_EQ(
      sent<Proposal>(bench.step(PeerConnected{static_cast<ValidatorIndex>((votes[0].second.vote.validator + 1) % 4)}))
          .size(),
      1U);
}

TEST(Rule9Retry, UndecidedFinalizeVotesAreRepeated) {
  Bench bench;
  bench.notarize(kFirst, 1, 0);
  bench.certificate(VoteKind::kNotarize, 1, kFirst.digest);
  bench.durable();
  bench.wait(kDelta);
  std::vector<Vote> votes;
  for (const auto& [to, message] : sent<VoteMessage>(bench.wait(2 * kDelta))) votes.push_back(message.vote);
  EXPECT_EQ(
      std::count_if(votes.begin(), votes.end(), [](const Vote& vote) { return vote.kind == VoteKind::kFinalize; }), 1);
}

TEST(Rule10Forward, ResendsCertificateToPeerVotingInPastView) {
  Bench bench;
  const auto others = bench.others();
  bench.certificate(VoteKind::kNullify, 1, {});
  for (const ValidatorIndex other : others) bench.vote(VoteKind::kNullify, 2, {}, other);
  ASSERT_EQ(bench.view(), 3U);
  for (const ValidatorIndex other : others) bench.vote(VoteKind::kNullify, 3, {}, other);
  bench.wait(kDelta / 4);
  bench.wait(kDelta / 4);
  bench.vote(VoteKind::kNullify, 2, {}, others[1]);
  const Actions actions = bench.wait(kDelta / 4);
  ASSERT_TRUE(certificate_recipients(actions).contains(others[1]));
  EXPECT_EQ(sent<QuorumCertificate>(actions)[0].second.view.value + 1, bench.view());
}

// Otherwise a node that replays old votes could make all validators send certificates to each other at will.
TEST(Rule10Forward, RelayedOldVoteTriggersNoCertificate) {
  Bench bench;
  const auto others = bench.others();
  for (std::uint64_t view = 1; view <= 2; ++view) bench.certificate(VoteKind::kNullify, view, {});
  for (const ValidatorIndex other : others) bench.vote(VoteKind::kNullify, 3, {}, other);
  bench.wait(kDelta / 4);
  bench.wait(kDelta / 4);
  const auto old = [&](ValidatorIndex from) {
    bench.step(Received{from, VoteMessage{make_vote(VoteKind::kNullify, 2, {}, others[1]), View{0}}});
    bench.step(Received{from, Proposal{kFirst, make_vote(VoteKind::kNotarize, 1, kFirst.digest, others[1]), View{0}}});
    return certificate_recipients(bench.wait(kDelta / 4));
  };
  EXPECT_TRUE(old(others[0]).empty());
  EXPECT_TRUE(old(others[1]).contains(others[1]));
}

TEST(Rule10Forward, SendsFinalizationToPeerThatLacksIt) {
  Bench bench;
  const auto others = bench.others();
  bench.notarize(kFirst, 1, 0);
  bench.certificate(VoteKind::kFinalize, 1, kFirst.digest);
  for (const ValidatorIndex other : others) bench.vote(VoteKind::kNullify, 2, {}, other, other == others[2] ? 0 : 1);
  const Actions actions = bench.wait(kDelta / 4);
  bool found = false;
  for (const auto& [to, certificate] : sent<QuorumCertificate>(actions))
    found = found || (to == others[2] && certificate.kind == VoteKind::kFinalize);
  EXPECT_TRUE(found);
}

// Each certificate of a response moves the gap. Without a rate limit, a leader that lacks ten views would send ten
// requests to each peer.
TEST(Rule15Pulling, DoesNotRepeatRequestWhileResponseArrives) {
  Bench bench;
  bench.certificate(VoteKind::kNullify, 5, {});
  const auto first = sent<QuorumCertificateRequest>(bench.propose(make_block(kGenesis, 6, 0x66), 6, 0));
  ASSERT_EQ(first.size(), 1U);
  EXPECT_EQ(first[0].first, bench.leader(6));
  EXPECT_EQ(first[0].second.from_view, View{0});
  for (std::uint64_t view = 1; view <= 3; ++view)
    EXPECT_TRUE(sent<QuorumCertificateRequest>(bench.certificate(VoteKind::kNullify, view, {})).empty());
  EXPECT_TRUE(sent<QuorumCertificateRequest>(bench.wait(kDelta / 4 - 1)).empty());
  const auto again = sent<QuorumCertificateRequest>(bench.wait(1));
  ASSERT_FALSE(again.empty());
  EXPECT_EQ(again[0].second.from_view, View{3}) << "the fourth certificate did not arrive";
}

TEST(Rule14LateTip, RequestsFinalizationOnceThenOnRetries) {
  Bench bench;
  bench.notarize(kFirst, 1, 0);
  EXPECT_EQ(bench.certificate(VoteKind::kNotarize, 1, kFirst.digest).wake_at->value - bench.now().value, kDelta / 4);
  bench.wait(kDelta - 1);
  const auto requests = sent<QuorumCertificateRequest>(bench.wait(1));
  ASSERT_EQ(requests.size(), 1U);
  EXPECT_FALSE(requests[0].first) << "the request is broadcast";
  EXPECT_TRUE(requests[0].second.finalization_only);
  EXPECT_TRUE(sent<QuorumCertificateRequest>(bench.wait(1)).empty());
  EXPECT_FALSE(sent<QuorumCertificateRequest>(bench.wait(2 * kDelta)).empty());
}

TEST(Rule14LateTip, FinalizationStopsTimers) {
  Bench bench;
  bench.notarize(kFirst, 1, 0);
  bench.certificate(VoteKind::kNotarize, 1, kFirst.digest);
  bench.wait(kDelta);
  EXPECT_EQ(bench.certificate(VoteKind::kFinalize, 1, kFirst.digest).finalized, std::vector<BlockRef>{kFirst});
  bench.wait(kDelta);
  EXPECT_FALSE(bench.wait(kDelta).wake_at);
}

TEST(Rule15Bounds, FarAheadVoteOnlyTriggersRequest) {
  Bench bench;
  const auto others = bench.others();
  for (const ValidatorIndex other : others) bench.vote(VoteKind::kNullify, 5000, {}, other);
  EXPECT_EQ(bench.view(), 1U) << "a quorum of votes beyond the horizon is not counted";
  const auto requests = sent<QuorumCertificateRequest>(bench.wait(kDelta / 4));
  EXPECT_EQ(requests.size(), 2U) << "the request goes to f + 1 of the peers that are ahead";
  EXPECT_FALSE(sent<QuorumCertificateRequest>(bench.wait(kDelta)).empty())
      << "one of f + 1 peers is honest, so the request is repeated";
}

TEST(Rule15Bounds, VotesWithinWindowCount) {
  Bench bench;
  for (const ValidatorIndex other : bench.others()) bench.vote(VoteKind::kNullify, 9, {}, other);
  EXPECT_EQ(bench.view(), 10U);
}

TEST(Rule15Response, SendsFinalizationFirstThenLaterCertificates) {
  Bench bench;
  const ValidatorIndex peer = bench.others()[0];
  bench.notarize(kFirst, 1, 0);
  bench.certificate(VoteKind::kFinalize, 1, kFirst.digest);
  for (std::uint64_t view = 2; view <= 4; ++view) bench.certificate(VoteKind::kNullify, view, {});
  const auto all =
      sent<QuorumCertificate>(bench.step(Received{peer, QuorumCertificateRequest{Epoch{1}, View{0}, false}}));
  ASSERT_EQ(all.size(), 4U);
  EXPECT_EQ(all[0].first, peer);
  EXPECT_EQ(all[0].second.kind, VoteKind::kFinalize);
  EXPECT_EQ(all[1].second.view, View{4}) << "the peer needs this certificate to enter the replica's view";
  EXPECT_EQ(all[2].second.view, View{2});
  EXPECT_EQ(all[3].second.view, View{3});
  EXPECT_EQ(
      sent<QuorumCertificate>(bench.step(Received{peer, QuorumCertificateRequest{Epoch{1}, View{0}, true}})).size(),
      1U);
  EXPECT_TRUE(
      sent<QuorumCertificate>(bench.step(Received{peer, QuorumCertificateRequest{Epoch{1}, View{4}, false}})).empty());
}

TEST(Rule15Response, IsBounded) {
  Bench bench;
  for (std::uint64_t view = 1; view <= 200; ++view) bench.certificate(VoteKind::kNullify, view, {});
  const auto answer = sent<QuorumCertificate>(
      bench.step(Received{bench.others()[0], QuorumCertificateRequest{Epoch{1}, View{0}, false}}));
  EXPECT_EQ(answer.size(), kCertificatesPerResponse);
  EXPECT_EQ(answer.back().second.view, View{kCertificatesPerResponse - 1});
}

TEST(PeerConnected, ExchangesPositionAndVotes) {
  Bench bench;
  const ValidatorIndex peer = bench.others()[2];
  bench.notarize(kFirst, 1, 0);
  bench.certificate(VoteKind::kFinalize, 1, kFirst.digest);
  bench.certificate(VoteKind::kNullify, 2, {});
  bench.work();
  bench.wait(30'000);
  bench.durable();
  const Actions actions = bench.step(PeerConnected{peer});
  std::set<VoteKind> kinds;
  for (const auto& [to, certificate] : sent<QuorumCertificate>(actions)) {
    EXPECT_EQ(to, peer);
    kinds.insert(certificate.kind);
  }
  EXPECT_EQ(kinds, (std::set{VoteKind::kNullify, VoteKind::kFinalize}));
  const auto votes = sent<VoteMessage>(actions);
  ASSERT_EQ(votes.size(), 2U);
  EXPECT_EQ(votes[0].second.vote, make_vote(VoteKind::kNullify, 3, {}, bench.self()));
  EXPECT_EQ(votes[1].second.vote, make_vote(VoteKind::kNullify, 2, {}, peer))
      << "the peer's own vote is taken from the certificate";
}

TEST(PeerConnected, EchoesPeersNewestUndecidedVotes) {
  Bench bench;
  const ValidatorIndex peer = bench.others()[1];
  const auto shown = [&] {
    std::vector<Vote> votes;
    for (const auto& [to, message] : sent<VoteMessage>(bench.step(PeerConnected{peer}))) {
      EXPECT_EQ(to, peer);
      if (message.vote.validator == peer) votes.push_back(message.vote);
    }
    return votes;
  };
  EXPECT_TRUE(shown().empty());
  bench.vote(VoteKind::kNotarize, 1, digest_of(1), peer);
  bench.vote(VoteKind::kNotarize, 2, digest_of(2), peer);
  bench.vote(VoteKind::kFinalize, 2, digest_of(2), peer);
  EXPECT_EQ(shown(), (std::vector{make_vote(VoteKind::kNotarize, 2, digest_of(2), peer),
                                  make_vote(VoteKind::kFinalize, 2, digest_of(2), peer)}));
  bench.certificate(VoteKind::kNullify, 2, {});
  EXPECT_FALSE(shown().empty()) << "a view that was only nullified is open to finalize votes";
  bench.certificate(VoteKind::kFinalize, 3, digest_of(3));
  EXPECT_TRUE(shown().empty());
}

TEST(Rule11Skip, SkipsDisconnectedLeader) {
  Bench bench;
  bench.work();
  EXPECT_TRUE(persists(bench.step(PeerDisconnected{bench.leader(1)}), VoteKind::kNullify));
  EXPECT_EQ(bench.status().skipped, std::vector{bench.leader(1)});
  bench.step(PeerConnected{bench.leader(1)});
  EXPECT_TRUE(bench.status().skipped.empty()) << "the leader has reconnected";
}

TEST(Rule11Skip, ProposalOfDisconnectedLeaderGetsGracePeriod) {
  Bench bench;
  bench.work();
  bench.notarize(kFirst, 1, 0);
  EXPECT_FALSE(persists(bench.step(PeerDisconnected{bench.leader(1)}), VoteKind::kNullify));
  EXPECT_FALSE(persists(bench.wait(kDelta / 4 - 1), VoteKind::kNullify));
  EXPECT_TRUE(persists(bench.wait(1), VoteKind::kNullify));
}

TEST(Rule11Skip, SkipsNoLeaderIfMoreThanFAreDisconnected) {
  Bench bench;
  bench.work();
  for (const ValidatorIndex other : bench.others())
    if (other != bench.leader(1)) bench.step(PeerDisconnected{other});
  EXPECT_FALSE(persists(bench.step(PeerDisconnected{bench.leader(1)}), VoteKind::kNullify))
      << "this replica is probably the disconnected one";
  EXPECT_TRUE(bench.status().skipped.empty());
}

TEST(Rule15Bounds, AVoteBeyondTheWindowIsRefusedAndOneBehindItIsNot) {
  Bench bench;
  const ValidatorIndex peer = bench.others()[0];
  bench.certificate(VoteKind::kNullify, 20, {});
  EXPECT_TRUE(bench.vote(VoteKind::kNullify, 21 + 8, {}, peer).refused.empty());
  EXPECT_TRUE(bench.vote(VoteKind::kNullify, 21 - 9, {}, peer).refused.empty()) << "the vote is only late";
  const Actions actions = bench.vote(VoteKind::kNullify, 21 + 9, {}, peer);
  ASSERT_EQ(actions.refused.size(), 1U);
  EXPECT_EQ(actions.refused[0].validator, peer);
  EXPECT_EQ(actions.refused[0].reason, Reason::FIELD_OUT_OF_RANGE);
}

TEST(Rule19Evidence, EachConflictIsReportedOnce) {
  const Digest one = digest_of(1);
  const Digest two = digest_of(2);
  const std::vector<std::pair<std::pair<VoteKind, Digest>, std::pair<VoteKind, Digest>>> contradictions{
      {{VoteKind::kNotarize, one}, {VoteKind::kNotarize, two}},
      {{VoteKind::kFinalize, one}, {VoteKind::kFinalize, two}},
      {{VoteKind::kFinalize, one}, {VoteKind::kNullify, {}}},
      {{VoteKind::kNullify, {}}, {VoteKind::kFinalize, one}},
      {{VoteKind::kNotarize, one}, {VoteKind::kFinalize, two}},
      {{VoteKind::kFinalize, one}, {VoteKind::kNotarize, two}}};
  for (const auto& [first, second] : contradictions) {
    Bench bench;
    const ValidatorIndex byzantine = bench.others()[1];
    EXPECT_TRUE(bench.vote(first.first, 1, first.second, byzantine).evidence.empty());
    const Actions actions = bench.vote(second.first, 1, second.second, byzantine);
    ASSERT_EQ(actions.evidence.size(), 1U);
    EXPECT_EQ(actions.evidence[0].validator, byzantine);
    EXPECT_EQ(actions.evidence[0].first, make_vote(first.first, 1, first.second, byzantine));
    EXPECT_EQ(actions.evidence[0].second, make_vote(second.first, 1, second.second, byzantine));
    EXPECT_TRUE(bench.vote(second.first, 1, second.second, byzantine).evidence.empty());
  }
}

TEST(Rule19Evidence, HonestVotesAreNotEvidence) {
  Bench bench;
  const ValidatorIndex peer = bench.others()[1];
  EXPECT_TRUE(bench.vote(VoteKind::kNotarize, 1, digest_of(1), peer).evidence.empty());
  EXPECT_TRUE(bench.vote(VoteKind::kNullify, 1, {}, peer).evidence.empty());
  EXPECT_TRUE(bench.vote(VoteKind::kNotarize, 2, digest_of(2), peer).evidence.empty());
  EXPECT_TRUE(bench.vote(VoteKind::kFinalize, 2, digest_of(2), peer).evidence.empty());
}

TEST(Rule19Evidence, DetectsConflictsInDecidedViewsWithinWindow) {
  constexpr std::uint64_t kWindow = 8;
  for (const std::uint64_t later : {std::uint64_t{2}, kWindow + 1, kWindow + 2}) {
    Bench bench;
    const ValidatorIndex byzantine = bench.others()[2];
    bench.vote(VoteKind::kNotarize, 1, kFirst.digest, byzantine);
    bench.certificate(VoteKind::kFinalize, 1, kFirst.digest);
    if (later > 2) bench.certificate(VoteKind::kNullify, later - 1, {});
    ASSERT_EQ(bench.view(), later);
    const bool remembered = later <= kWindow + 1;
    const Actions actions = bench.vote(VoteKind::kNotarize, 1, digest_of(2), byzantine);
    EXPECT_EQ(actions.evidence.size(), remembered ? 1U : 0U) << later;
    EXPECT_EQ(bench.vote(VoteKind::kNullify, 1, {}, bench.others()[0]).evidence.size(), remembered ? 1U : 0U)
        << "the validator's finalize vote was in the certificate";
  }
}

TEST(Rule19Evidence, VotesOfADecidedViewChangeNothingElse) {
  Bench bench;
  bench.certificate(VoteKind::kFinalize, 5, kFirst.digest);
  for (const ValidatorIndex peer : bench.others()) {
    const Actions actions = bench.vote(VoteKind::kNotarize, 4, digest_of(2), peer);
    EXPECT_TRUE(actions.persist.empty() && actions.fetch.empty() && actions.evidence.empty());
  }
  bench.wait(kDelta);
  EXPECT_EQ(bench.status().wait_reason.find("fetching the bodies of 2"), std::string::npos);
  EXPECT_EQ(bench.view(), 6U);
}

TEST(Rule19Evidence, DetectsConflictInsideCertificate) {
  Bench bench;
  const QuorumCertificate nullification = bench.by_others(VoteKind::kNullify, 1, {});
  const ValidatorIndex byzantine = bench.others()[2];
  bench.vote(VoteKind::kFinalize, 1, digest_of(1), byzantine);
  const Actions actions = bench.step(Received{bench.others()[0], nullification});
  ASSERT_EQ(actions.evidence.size(), 1U);
  EXPECT_EQ(actions.evidence[0].validator, byzantine);
}

}  // namespace
}  // namespace kimberlite::consensus::bench
