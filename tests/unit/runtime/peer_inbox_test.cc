// Tests of how often, and on which thread, PeerInbox verifies signatures. The checks for each kind of message are
// tested with whole nodes (tests/simulation/whole_node, tests/cluster/security/hostile_peers_test.cc).
#include "node/runtime/peers/peer_inbox.h"

#include <gtest/gtest.h>

#include <boost/asio/thread_pool.hpp>

#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/peer.pb.h"
#include "tests/unit/runtime/test_network.h"

namespace kimberlite::runtime {
namespace {

class Bytes final : public net::Frame {
 public:
  explicit Bytes(std::string bytes) : bytes_(std::move(bytes)) {}
  [[nodiscard]] const std::string& bytes() const override { return bytes_; }

 private:
  std::string bytes_;
};

class PeerInboxTest : public ::testing::Test {
 protected:
  PeerInboxTest()
      : inbox_(
            {.chain_id = network_.genesis().chain_id,
             .epoch = Epoch{1},
             .validators = network_.genesis().validators,
             .checkpoint = [](std::size_t, const CheckpointVote&) { return Result<void>(); },
             .verified = [this](std::size_t count) { verified_ += count; }},
            workers_.get_executor(), core_,
            [this](std::size_t, PeerInput input) {
              for (auto& envelope : std::get<EnvelopesFrame>(input).envelopes) taken_.push_back(envelope);
            },
            [this](std::size_t, const Error& why) { punished_.push_back(why.reason); }) {}

  /// Delivers an envelope in a small frame, which the inbox verifies inline.
  void receive(std::size_t peer, const std::string& signed_bytes) {
    v1::PeerMessage message;
    message.mutable_envelopes()->add_envelopes(signed_bytes);
    inbox_.receive(peer, std::make_shared<const Bytes>(message.SerializeAsString()));
    core_.restart();
    core_.run();
  }

  TestNetwork network_{{"AE", "BW", "EC", "IN"}};
  boost::asio::thread_pool workers_{1};
  boost::asio::io_context core_;
  std::size_t verified_{};
  std::vector<EnvelopePtr> taken_;
  std::vector<Reason> punished_;
  PeerInbox inbox_;
};

TEST_F(PeerInboxTest, VerifiesAnEnvelopeFromSeveralPeersOnce) {
  const std::string envelope = network_.issue("BW", "EC", 1);
  for (std::size_t peer = 0; peer < 3; ++peer) receive(peer, envelope);
  ASSERT_EQ(taken_.size(), 3U);
  EXPECT_EQ(taken_.front(), taken_.back());
  EXPECT_EQ(verified_, 1U);
}

TEST_F(PeerInboxTest, SkipsVerificationOfALocallySubmittedEnvelope) {
  const std::string signed_bytes = network_.issue("BW", "EC", 1);
  const auto envelope = open_envelope(signed_bytes, network_.genesis().chain_id);
  ASSERT_TRUE(envelope);
  inbox_.add_verified_envelope(*envelope);
  receive(0, signed_bytes);
  EXPECT_EQ(taken_, std::vector{*envelope});
  EXPECT_EQ(verified_, 0U);
}

// The id covers the signature, so the same payload with another signature misses the cache.
TEST_F(PeerInboxTest, AForgedSignatureOverAKnownPayloadIsRefused) {
  const std::string envelope = network_.issue("BW", "EC", 1);
  receive(0, envelope);
  v1::SignedEnvelope forged;
  ASSERT_TRUE(forged.ParseFromString(envelope));
  forged.mutable_signature()->back() = static_cast<char>(forged.signature().back() ^ 1);
  receive(1, forged.SerializeAsString());
  EXPECT_EQ(taken_.size(), 1U);
  EXPECT_EQ(punished_, std::vector{Reason::BAD_SIGNATURE});
}

/// An inbox whose worker tasks run only when the test runs them.
class BusyWorkersTest : public PeerInboxTest {
 protected:
  /// Delivers an invalid certificate. The resulting penalty shows when it was verified.
  void receive_bad_certificate(std::size_t peer) {
    v1::PeerMessage message;
    message.mutable_certificate()->set_kind(v1::VOTE_KIND_NULLIFY);
    message.mutable_certificate()->set_epoch(1);
    message.mutable_certificate()->set_view(1);
    inbox_.receive(peer, std::make_shared<const Bytes>(message.SerializeAsString()));
  }
  void receive_bad_vote(std::size_t peer) {
    v1::PeerMessage message;
    message.mutable_vote()->mutable_vote()->set_epoch(1);
    inbox_.receive(peer, std::make_shared<const Bytes>(message.SerializeAsString()));
  }

  boost::asio::io_context workers_;
  std::map<std::size_t, std::size_t> refused_;  // the number of penalties, by peer
  PeerInbox inbox_{{.chain_id = network_.genesis().chain_id,
                    .epoch = Epoch{1},
                    .validators = network_.genesis().validators,
                    .checkpoint = [](std::size_t, const CheckpointVote&) { return Result<void>(); },
                    .verified = [](std::size_t) {}},
                   workers_.get_executor(),
                   core_,
                   [](std::size_t, const PeerInput&) {},
                   [this](std::size_t peer, const Error&) { ++refused_[peer]; }};
};

// A validator that replays old certificates must not be able to occupy the network thread.
TEST_F(BusyWorkersTest, EvenSmallCertificatesGoToTheWorkers) {
  receive_bad_certificate(0);
  EXPECT_EQ(refused_[0], 0U) << "the certificate was verified on the network thread";
  workers_.run();
  EXPECT_EQ(refused_[0], 1U);
}

// A validator that floods votes must not be able to occupy the network thread.
TEST_F(BusyWorkersTest, VoteFloodOverflowsToTheWorkers) {
  constexpr std::size_t kVotes = 100;
  for (std::size_t i = 0; i < kVotes; ++i) receive_bad_vote(0);
  EXPECT_EQ(refused_[0], kConsecutiveInlineMax);
  receive_bad_vote(1);
  EXPECT_EQ(refused_[1], 1U) << "another peer's vote was queued";
  workers_.run();
  EXPECT_EQ(refused_[0], kVotes);
  receive_bad_vote(0);
  EXPECT_EQ(refused_[0], kVotes + 1) << "the peer has no queued votes left";
}

TEST(VerifiedEnvelopeCache, HoldsWeakPointersAndEvictsTheOldest) {
  const auto make = [](std::size_t number) {
    return std::make_shared<const OpenedEnvelope>("", sha256(std::to_string(number)), PublicKey{},
                                                  std::make_unique<v1::Envelope>());
  };
  VerifiedEnvelopeCache known;
  std::vector<EnvelopePtr> held;
  for (std::size_t number = 0; number < kVerifiedEnvelopesMax; ++number) {
    held.push_back(make(number));
    known.add(held.back());
  }
  EXPECT_EQ(known.find(held.front()->id()), held.front());
  known.add(make(kVerifiedEnvelopesMax));
  EXPECT_EQ(known.find(sha256(std::to_string(kVerifiedEnvelopesMax))), nullptr) << "the envelope has no owner left";
  EXPECT_EQ(known.find(held.front()->id()), nullptr);
  EXPECT_EQ(known.find(held.back()->id()), held.back());
}

}  // namespace
}  // namespace kimberlite::runtime
