// Tests when a node sends, offers and requests envelopes. The check "thin" of the whole-node simulator tests the effect
// on a network.
#include "node/runtime/core/gossip.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "tests/unit/runtime/core_harness.h"

namespace kimberlite::runtime {
namespace {

class GossipTest : public testing::Test {
 protected:
  using Peer = consensus::ValidatorIndex;
  static constexpr std::int64_t kDeltaMs = CoreHarness::kDeltaMs;

  EnvelopePtr next_of(const std::string& participant) {
    return *open_envelope(node_.network().issue(participant, participant == "EC" ? "BW" : "EC", ++number_),
                          node_.network().genesis().chain_id);
  }
  void import(std::size_t count) {
    for (std::size_t i = 0; i < count; ++i) ASSERT_FALSE(node_.submit(next_of("BW")));
  }
  /// Returns the ids of all envelopes that the peer has received, with repetitions.
  std::vector<Digest> received_by(Peer peer) const {
    std::vector<Digest> ids;
    for (const auto& message : node_.sent_to(peer, v1::PeerMessage::kEnvelopes))
      for (const auto& bytes : message.envelopes().envelopes()) ids.push_back(envelope_id(bytes));
    return ids;
  }
  std::size_t requests_to(Peer peer) const { return node_.sent_to(peer, v1::PeerMessage::kEnvelopeRequest).size(); }
  void gossip_from(Peer peer, const EnvelopePtr& envelope) {
    v1::PeerMessage message;
    message.mutable_envelopes()->add_envelopes(envelope->signed_bytes());
    node_.send_from(peer, message);
  }
  ExecutedPtr propose(const EnvelopePtr& envelope) {
    const auto& proposer = node_.network().genesis().validators[leader_].participant;
    auto block = node_.build({View{1}, wall_now_ms(), proposer}, {envelope});
    node_.send_from(leader_, node_.proposal(block->header, {envelope}));
    return block;
  }
  /// Congests the links to two of the three peers, after a first envelope.
  void congest_quorum() {
    import(1);
    node_.set_congested(leader_, true);
    node_.set_congested(bystander_, true);
  }

  CoreHarness node_;
  const Peer leader_ = node_.leader(View{1});
  const Peer bystander_ = node_.bystander();
  const Peer third_ = static_cast<Peer>(0 + 1 + 2 + 3 - node_.self() - leader_ - bystander_);
  std::uint64_t number_{};
};

TEST_F(GossipTest, WaitsForTheLinksOfAQuorumButNotForASlowPeer) {
  congest_quorum();
  import(30);
  node_.advance(kDeltaMs / 2);
  EXPECT_EQ(received_by(third_).size(), 1U);
  EXPECT_EQ(node_.core().status().pool_envelopes, 31U);
  node_.set_congested(leader_, false);
  node_.advance(kDeltaMs / 4);
  EXPECT_EQ(received_by(third_).size(), 31U);
  EXPECT_EQ(received_by(bystander_).size(), 1U);
  node_.set_congested(bystander_, false);
  node_.advance(kDeltaMs / 4);
  EXPECT_EQ(received_by(bystander_), received_by(third_));
}

TEST_F(GossipTest, AnotherSignerOvertakesAnImport) {
  congest_quorum();
  import(100);
  const EnvelopePtr single = next_of("EC");
  ASSERT_FALSE(node_.submit(single));
  node_.set_congested(leader_, false);
  node_.advance(kGossipIntervalMs);
  const auto first_batch = received_by(third_);
  EXPECT_LT(first_batch.size(), 20U);
  EXPECT_EQ(std::ranges::count(first_batch, single->id()), 1);
}

TEST_F(GossipTest, OnlyASignerWithALongBacklogIsRefused) {
  congest_quorum();
  import(kBacklogEnvelopesMax + 30);
  const EnvelopePtr waiting = next_of("BW");
  ASSERT_FALSE(node_.submit(waiting));
  node_.advance(kBacklogWaitMaxMs);
  const ledger::Refusal refusal = node_.submit(next_of("BW")).value_or(ledger::Refusal{});
  EXPECT_EQ(refusal.reason, Reason::OVERLOADED);
  EXPECT_EQ(refusal.field, "links");
  EXPECT_FALSE(node_.submit(waiting)) << "an envelope that was admitted stays pending";
  EXPECT_FALSE(node_.submit(next_of("EC")));
}

TEST_F(GossipTest, DoesNotRepeatAPeersGossip) {
  congest_quorum();
  const EnvelopePtr gossiped_first = next_of("BW");
  const EnvelopePtr submitted_first = next_of("BW");
  gossip_from(third_, gossiped_first);
  ASSERT_FALSE(node_.submit(gossiped_first));
  ASSERT_FALSE(node_.submit(submitted_first));
  gossip_from(third_, submitted_first);
  node_.set_congested(leader_, false);
  node_.set_congested(bystander_, false);
  node_.advance(kDeltaMs / 2);
  EXPECT_EQ(received_by(bystander_).size(), 1U);
}

TEST_F(GossipTest, ARequestGetsNothingThatIsStillQueued) {
  congest_quorum();
  v1::PeerMessage request;
  request.mutable_envelope_request()->add_ids(std::string(received_by(bystander_).at(0).view()));
  node_.send_from(bystander_, request);
  EXPECT_EQ(received_by(bystander_).size(), 1U);
  node_.set_congested(bystander_, false);
  node_.send_from(bystander_, request);
  EXPECT_EQ(received_by(bystander_).size(), 2U) << "the peer may have dropped it";
}

TEST_F(GossipTest, ARequestMovesAWaitingEnvelopeAhead) {
  node_.set_congested(bystander_, true);
  import(1);
  const Digest id = received_by(third_).at(0);
  v1::PeerMessage request;
  request.mutable_envelope_request()->add_ids(std::string(id.view()));
  node_.send_from(bystander_, request);
  EXPECT_EQ(received_by(bystander_), std::vector{id});
  node_.set_congested(bystander_, false);
  node_.advance(kDeltaMs / 2);
  EXPECT_EQ(received_by(bystander_), std::vector{id});
}

TEST_F(GossipTest, AnOutageDoesNotReleaseTheBacklog) {
  node_.disconnect(leader_);
  node_.disconnect(bystander_);
  import(100);
  node_.advance(kDeltaMs / 2);
  EXPECT_GE(received_by(third_).size(), kPendingWithoutQuorumMax);
  EXPECT_LT(received_by(third_).size(), 50U);
  node_.reconnect(bystander_);
  node_.advance(kDeltaMs / 2);
  EXPECT_EQ(received_by(third_).size(), 100U);
}

TEST_F(GossipTest, ALateLeaderIsOfferedIds) {
  for (int i = 0; i < kOfferedIdsMax + 5; ++i) gossip_from(third_, next_of("BW"));
  node_.advance(kDeltaMs);
  const auto offers = node_.sent_to(leader_, v1::PeerMessage::kEnvelopeOffer);
  ASSERT_EQ(offers.size(), 1U);
  EXPECT_EQ(offers[0].envelope_offer().ids_size(), kOfferedIdsMax);
  EXPECT_TRUE(received_by(leader_).empty());
}

TEST_F(GossipTest, ANewConnectionGetsOwnEnvelopesAndAnOfferOfOthers) {
  import(1);
  gossip_from(third_, next_of("EC"));
  node_.reconnect(bystander_);
  node_.advance(kGossipIntervalMs);
  EXPECT_EQ(received_by(bystander_).size(), 2U);
  EXPECT_EQ(node_.sent_to(bystander_, v1::PeerMessage::kEnvelopeOffer).at(0).envelope_offer().ids_size(), 1);
}

TEST_F(GossipTest, FollowsOneOfferAtATime) {
  const EnvelopePtr envelope = next_of("BW");
  v1::PeerMessage offer;
  offer.mutable_envelope_offer()->add_ids(std::string(envelope->id().view()));
  for (const Peer peer : {leader_, bystander_, third_}) node_.send_from(peer, offer);
  EXPECT_EQ(requests_to(leader_), 1U);
  EXPECT_EQ(requests_to(bystander_), 0U);
  node_.advance(kDeltaMs / 4);
  EXPECT_EQ(requests_to(bystander_), 1U);
  gossip_from(bystander_, envelope);
  node_.advance(kDeltaMs / 2);
  EXPECT_EQ(requests_to(third_), 0U);
}

TEST_F(GossipTest, AProposalThatOvertakesGossipCausesNoRequest) {
  const EnvelopePtr envelope = next_of("BW");
  const auto block = propose(envelope);
  node_.advance(kDeltaMs / 10);
  gossip_from(third_, envelope);
  EXPECT_TRUE(node_.voted_for(block->digest));
  node_.advance(kDeltaMs);
  EXPECT_EQ(requests_to(leader_), 0U);
}

TEST_F(GossipTest, TheLeaderIsAskedOnceIfNoGossipComes) {
  const EnvelopePtr envelope = next_of("BW");
  const auto block = propose(envelope);
  node_.advance(kDeltaMs);
  EXPECT_EQ(requests_to(leader_), 1U);
  gossip_from(leader_, envelope);
  EXPECT_TRUE(node_.voted_for(block->digest));
}

}  // namespace
}  // namespace kimberlite::runtime
