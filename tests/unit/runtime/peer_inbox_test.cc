// Tests of how often, and on which thread, PeerInbox verifies signatures. The checks for each kind of message are
// tested with whole nodes (tests/simulation/whole_node, tests/cluster/security/hostile_peers_test.cc).
#include "node/runtime/peers/peer_inbox.h"

#include <gtest/gtest.h>

#include <boost/asio/thread_pool.hpp>

#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/peer.pb.h"
#include "node/runtime/peers/codec.h"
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

/// An inbox of seven validators that receives votes and certificates.
class VotesInboxTest : public ::testing::Test {
 protected:
  using Signers = std::vector<consensus::ValidatorIndex>;

  consensus::Vote vote(consensus::ValidatorIndex by, const Digest& block, std::uint64_t view = 1) const {
    consensus::Vote made{consensus::VoteKind::kNotarize, Epoch{1}, View{view}, block, by, {}};
    made.signature = consensus::Ed25519VoteSigner(chain_id_, keys_[by]).sign(made);
    return made;
  }
  consensus::QuorumCertificate certificate(const Signers& signers) const {
    consensus::QuorumCertificate made{consensus::VoteKind::kNotarize, Epoch{1}, View{1}, block_, {}, signers, {}};
    for (const auto signer : signers) made.signatures.push_back(vote(signer, block_).signature);
    return made;
  }
  /// These two functions deliver a message, and return the number of signatures that it cost.
  std::size_t cost_of(const consensus::Vote& sent) {
    v1::PeerMessage message;
    encode(sent, *message.mutable_vote()->mutable_vote());
    return cost_of(message);
  }
  std::size_t cost_of(const consensus::QuorumCertificate& sent) {
    v1::PeerMessage message;
    encode(sent, *message.mutable_certificate());
    return cost_of(message);
  }
  std::size_t cost_of(const v1::PeerMessage& message) {
    verified_ = 0;
    inbox_.receive(0, std::make_shared<const Bytes>(message.SerializeAsString()));
    context_.restart();
    context_.run();
    return verified_;
  }
  ValidatorSet make_validators() {
    std::vector<Validator> validators;
    for (char code = 'A'; code <= 'G'; ++code)
      validators.push_back({std::string(2, code), keys_.emplace_back(SecretKey::generate()).public_key()});
    return ValidatorSet(validators);
  }

  const Digest chain_id_ = sha256("chain");
  const Digest block_ = sha256("block");
  std::vector<SecretKey> keys_;
  const ValidatorSet validators_ = make_validators();
  boost::asio::io_context context_;
  std::size_t verified_{};
  std::size_t certificates_{};  // the number that reached the core
  std::vector<Reason> punished_;
  PeerInbox inbox_{{.chain_id = chain_id_,
                    .epoch = Epoch{1},
                    .validators = validators_,
                    .checkpoint = {},
                    .verified = [this](std::size_t count) { verified_ += count; }},
                   context_.get_executor(),
                   context_,
                   [this](std::size_t, const PeerInput& input) {
                     if (std::holds_alternative<consensus::QuorumCertificate>(input)) ++certificates_;
                   },
                   [this](std::size_t, const Error& why) { punished_.push_back(why.reason); }};
};

TEST_F(VotesInboxTest, VerifiesEachSignatureOnceWhetherItComesAloneOrInACertificate) {
  for (const consensus::ValidatorIndex by : {0, 1, 2}) EXPECT_EQ(cost_of(vote(by, block_)), 1U);
  EXPECT_EQ(cost_of(certificate({0, 1, 2, 3, 4})), 2U);
  EXPECT_EQ(cost_of(certificate({0, 1, 2, 3, 4})), 0U);
  EXPECT_EQ(cost_of(vote(4, block_)), 0U);
  EXPECT_EQ(certificates_, 2U);
  EXPECT_TRUE(punished_.empty());
}

TEST_F(VotesInboxTest, AVerifiedSignatureVouchesForNothingElse) {
  const auto genuine = certificate({0, 1, 2, 3, 4});
  cost_of(genuine);
  std::vector forged(5, genuine);
  forged[0].kind = consensus::VoteKind::kFinalize;
  forged[1].view = View{2};
  forged[2].block = sha256("other");
  forged[3].validators.back() = 5;
  forged[4].signatures.back().bytes[0] ^= 1;
  for (const auto& one : forged) cost_of(one);
  cost_of(forged[4]);
  EXPECT_EQ(punished_, std::vector(6, Reason::BAD_SIGNATURE));
  EXPECT_EQ(certificates_, 1U);
}

TEST_F(VotesInboxTest, DropsACertificateOfADecidedViewWithoutVerifyingIt) {
  inbox_.set_final_view(View{1});
  EXPECT_EQ(cost_of(certificate({0, 1, 2, 3, 4})), 0U);
  EXPECT_EQ(certificates_, 0U);
  inbox_.begin_epoch(Epoch{1}, validators_);
  EXPECT_EQ(cost_of(certificate({0, 1, 2, 3, 4})), 5U) << "a new epoch has no decided view";
}

TEST_F(VotesInboxTest, VerifiesACertificateOfADecidedViewThatMayProveEquivocation) {
  cost_of(vote(3, sha256("other")));
  inbox_.set_final_view(View{1});
  EXPECT_EQ(cost_of(certificate({0, 1, 2, 3, 4})), 5U);
  EXPECT_EQ(certificates_, 1U);
}

TEST_F(VotesInboxTest, AValidatorsFloodEvictsOnlyItsOwnVotes) {
  cost_of(certificate({0, 1, 2, 3, 4}));
  for (std::uint64_t view = 2; view < 2 + kVerifiedVotesPerValidatorMax; ++view) cost_of(vote(0, block_, view));
  EXPECT_EQ(cost_of(certificate({0, 1, 2, 3, 4})), 1U);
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
