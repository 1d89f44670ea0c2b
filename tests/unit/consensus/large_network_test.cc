// The rules that matter only with many validators: absent leaders, and the traffic that slow peers cause
// (consensus/README.md, rules 10, 11, 12 and 15).
#include <gtest/gtest.h>

#include <set>

#include "tests/unit/consensus/bench.h"

namespace kimberlite::consensus::bench {
namespace {

constexpr std::size_t kScheme = 46;

/// A replica that leads the last view of the first round, and the votes of its peers.
class ManyValidators : public Bench {
 public:
  explicit ManyValidators(std::size_t validators = kScheme) : Bench(validators, validators) {}

  /// Delivers the nullify votes of all peers except those that lead the first `absent` views.
  Actions nullify(std::uint64_t in_view, std::uint64_t absent) {
    Actions last = durable();
    for (std::uint64_t turn = absent + 1; turn <= others().size(); ++turn) {
      const bool is_open = view() == in_view;
      Actions actions = vote(VoteKind::kNullify, in_view, {}, leader(turn));
      if (is_open) last = std::move(actions);
    }
    return last;
  }
  /// Returns the time until the replica votes to nullify its view.
  std::int64_t time_to_nullify() {
    std::int64_t waited = kStepMs;
    while (!persists(wait(kStepMs), VoteKind::kNullify) && waited < 30 * kDelta) waited += kStepMs;
    return waited;
  }
  /// Waits, and returns the peers that are sent a certificate.
  std::set<ValidatorIndex> forwarded_after(std::int64_t ms) {
    std::set<ValidatorIndex> peers;
    for (const auto& [to, certificate] : sent<QuorumCertificate>(wait(ms))) peers.insert(*to);
    return peers;
  }

 private:
  static constexpr std::int64_t kStepMs = 50;
};

TEST(Rule11Skip, AllAbsentLeadersTogetherCostOneTimeoutAtEverySize) {
  for (std::size_t validators = 7; validators <= 85; ++validators) {
    const std::uint64_t absent = max_faulty(validators);
    ManyValidators bench(validators);
    bench.work();
    ASSERT_EQ(bench.time_to_nullify(), 2 * kDelta) << validators;
    bench.nullify(1, absent);
    ASSERT_EQ(bench.time_to_nullify(), kDelta / 4) << validators;
    for (std::uint64_t view = 2; view < absent; ++view)
      ASSERT_TRUE(persists(bench.nullify(view, absent), VoteKind::kNullify)) << validators << " " << view;
    EXPECT_FALSE(persists(bench.nullify(absent, absent), VoteKind::kNullify)) << "this leader is online";
    EXPECT_EQ(bench.time_to_nullify(), 2 * kDelta) << "absent leaders caused a back-off at " << validators;
  }
}

TEST(Rule11Skip, ALeaderWhoseVoteIsSlightlyLateKeepsItsTurn) {
  ManyValidators bench;
  bench.work();
  bench.time_to_nullify();
  bench.nullify(1, 2);
  bench.wait(kDelta / 4 - 50);
  bench.vote(VoteKind::kNullify, 1, {}, bench.leader(2));
  EXPECT_EQ(bench.time_to_nullify(), 2 * kDelta - (kDelta / 4 - 50));
}

TEST(Rule11Skip, AnAbsentLeaderRegainsItsTurnsWithAnyNewVote) {
  ManyValidators bench;
  bench.work();
  bench.time_to_nullify();
  bench.nullify(1, 3);
  bench.wait(kDelta / 4);
  const auto is_skipped = [&] { return std::ranges::count(bench.status().skipped, bench.leader(2)) > 0; };
  EXPECT_TRUE(is_skipped());
  bench.propose(make_block(kGenesis, 2, 0x22), 2, 0);
  EXPECT_FALSE(is_skipped());
}

TEST(Rule11Skip, AViewThatEndsQuicklyMarksNobodyAsAbsent) {
  ManyValidators bench;
  bench.work();
  bench.step(PeerDisconnected{bench.leader(1)});
  bench.nullify(1, 2);
  EXPECT_EQ(bench.time_to_nullify(), 2 * kDelta);
}

TEST(Rule12BackOff, ALateProposalShowsThatTheLeaderWasSlowAndNotAbsent) {
  ManyValidators bench;
  bench.work();
  bench.time_to_nullify();
  bench.nullify(1, 1);
  bench.propose(kFirst, 1, 0);
  bench.propose(kFirst, 1, 0);
  bench.time_to_nullify();
  bench.nullify(2, 1);
  EXPECT_EQ(bench.time_to_nullify(), 9 * kDelta / 2) << "each of the two views lengthens the timeout once";
}

// A slow network can make every leader seem absent in its own view.
TEST(Rule12BackOff, ViewsOfAbsentLeadersCountOnceNothingBecomesFinal) {
  ManyValidators bench(7);
  bench.work();
  const auto lose_view = [&bench](std::uint64_t view) {
    const std::int64_t waited = bench.time_to_nullify();
    bench.durable();
    for (const ValidatorIndex other : bench.others())
      if (other != bench.leader(view)) bench.vote(VoteKind::kNullify, view, {}, other);
    return waited;
  };
  for (std::uint64_t view = 1; view <= 5; ++view) EXPECT_EQ(lose_view(view), 2 * kDelta) << view;
  EXPECT_EQ(lose_view(6), 3 * kDelta);
}

TEST(Rule10Forward, ServesThreeNeighboursEarlyAndTheOthersLater) {
  ManyValidators bench;
  bench.certificate(VoteKind::kFinalize, 1, kFirst.digest);  // its sender needs no certificate
  std::set<ValidatorIndex> neighbours;
  for (std::size_t distance = 1; distance <= 3; ++distance)
    neighbours.insert(static_cast<ValidatorIndex>((bench.self() + distance) % kScheme));
  neighbours.erase(bench.others().front());
  EXPECT_EQ(bench.forwarded_after(kDelta / 4), neighbours);
  EXPECT_TRUE(bench.forwarded_after(3 * kDelta / 4 - 1).empty());
  EXPECT_EQ(bench.forwarded_after(1).size(), kScheme - 2 - neighbours.size());
}

TEST(Rule10Forward, AFinalizationReplacesTheNotarizationExceptForAPeerThatConnects) {
  ManyValidators bench;
  bench.certificate(VoteKind::kNotarize, 1, kFirst.digest);
  bench.certificate(VoteKind::kFinalize, 1, kFirst.digest);
  const auto forwarded = sent<QuorumCertificate>(bench.wait(kDelta));
  EXPECT_EQ(forwarded.size(), kScheme - 2);
  for (const auto& [to, certificate] : forwarded) EXPECT_EQ(certificate.kind, VoteKind::kFinalize);
  EXPECT_EQ(sent<QuorumCertificate>(bench.step(PeerConnected{bench.others().back()})).size(), 2U);
}

TEST(Rule10Forward, SendsADistantPeerNothingMoreUntilItResponds) {
  ManyValidators bench;
  const auto distant = static_cast<ValidatorIndex>((bench.self() + kScheme / 2) % kScheme);
  const auto forwards = [&](std::uint64_t view) {
    bench.step(Received{std::nullopt, bench.by_others(VoteKind::kFinalize, view, kFirst.digest)});
    return bench.forwarded_after(kDelta).contains(distant);
  };
  EXPECT_TRUE(forwards(1));
  EXPECT_FALSE(forwards(2));
  bench.step(Received{distant, QuorumCertificateRequest{Epoch{1}, View{2}, true}});
  EXPECT_TRUE(forwards(3));
  bench.step(PeerConnected{distant});
  bench.step(PeerDisconnected{distant});
  EXPECT_FALSE(forwards(4));
}

TEST(Rule10Forward, AnIdleReplicaSendsANullificationOnlyToPeersThatAreStuck) {
  ManyValidators bench;
  const auto distant = static_cast<ValidatorIndex>((bench.self() + kScheme / 2) % kScheme);
  bench.nullify(1, 0);
  EXPECT_EQ(bench.forwarded_after(kDelta).size(), 3U);
  bench.wait(kDelta);
  bench.vote(VoteKind::kNullify, 1, {}, distant);
  EXPECT_TRUE(bench.forwarded_after(kDelta).contains(distant));
}

TEST(Rule15Pulling, RequestsFromThreePeersFirstAndThenFromEnoughToIncludeAnHonestOne) {
  ManyValidators bench;
  for (const ValidatorIndex other : bench.others()) bench.vote(VoteKind::kNullify, 5000, {}, other);
  EXPECT_EQ(sent<QuorumCertificateRequest>(bench.wait(kDelta / 4)).size(), 3U);
  EXPECT_EQ(sent<QuorumCertificateRequest>(bench.wait(kDelta)).size(), 16U);
}

TEST(Rule15Pulling, EachOfAFewPeersThatAreAheadGetsOneRequest) {
  ManyValidators bench;
  for (std::uint64_t turn = 1; turn <= 5; ++turn) bench.vote(VoteKind::kNullify, 5000, {}, bench.leader(turn));
  std::multiset<ValidatorIndex> asked;
  for (int round = 0; round < 5; ++round)
    for (const auto& [to, request] : sent<QuorumCertificateRequest>(bench.wait(kDelta))) asked.insert(*to);
  EXPECT_EQ(asked,
            (std::multiset{bench.leader(1), bench.leader(2), bench.leader(3), bench.leader(4), bench.leader(5)}));
}

}  // namespace
}  // namespace kimberlite::consensus::bench
