// Sends invalid certificates: valid ones with one field changed, and ones that only this node has signed.
#include <vector>

#include "kimberlite/v1/peer.pb.h"
#include "node/runtime/peers/codec.h"
#include "tests/simulation/whole_node/byzantine/behaviours.h"

namespace kimberlite::whole_node {
namespace {

using consensus::VoteKind;

class BadCertificates final : public Behaviour {
 public:
  using Behaviour::Behaviour;

  bool intercept(const OutgoingMessage& outgoing) override {
    if (!outgoing.message.has_certificate()) return false;
    remember(outgoing.message.certificate());
    if (!random().chance(kPerMille)) return false;
    v1::PeerMessage message = outgoing.message;
    change(*message.mutable_certificate());
    context().count(simulation::Fault::kBadCertificate);
    context().send(outgoing.to, message);
    return true;
  }

  void on_receive(const PublicKey& /*from*/, const FrameBytes& /*bytes*/, const v1::PeerMessage& message) override {
    if (message.has_certificate()) remember(message.certificate());
  }

  void inject() override {
    v1::PeerMessage message;
    auto& certificate = *message.mutable_certificate();
    if (received_.empty() || random().chance(300)) {
      forge_from_own_votes(certificate);
    } else {
      certificate = received_[random().below(received_.size())];
      change(certificate);
    }
    context().count(simulation::Fault::kBadCertificate);
    context().send(context().some_peers(), message);
  }

 private:
  static constexpr std::uint64_t kPerMille = 100;
  static constexpr std::size_t kReceivedMax = 32;

  void remember(const v1::QuorumCertificate& certificate) {
    if (received_.size() < kReceivedMax)
      received_.push_back(certificate);
    else
      received_[random().below(kReceivedMax)] = certificate;
  }

  void change(v1::QuorumCertificate& certificate) const {
    auto& signers = *certificate.mutable_validators();
    auto& signatures = *certificate.mutable_signatures();
    if (signers.empty() || signers.size() != signatures.size()) return;  // Already corrupted by another Byzantine node.
    const int one = static_cast<int>(random().below(static_cast<std::uint64_t>(signers.size())));
    switch (random().below(9)) {
      case 0:  // One signer is counted twice.
        signers[one] = signers[0];
        signatures[one] = signatures[0];
        return;
      case 1:
        signers[one] = static_cast<std::uint32_t>(random().below(1'000'000));
        return;
      case 2:  // The signers are out of order.
        signers.SwapElements(0, one);
        signatures.SwapElements(0, one);
        return;
      case 3:  // One signature is missing.
        signatures.RemoveLast();
        return;
      case 4:  // One vote is missing.
        signers.RemoveLast();
        signatures.RemoveLast();
        return;
      case 5:
        return context().flip_bit(signatures[one]);
      case 6:  // The kind is wrong, such as a notarization presented as a finalization.
        certificate.set_kind(certificate.kind() == v1::VOTE_KIND_FINALIZE ? v1::VOTE_KIND_NOTARIZE
                                                                          : v1::VOTE_KIND_FINALIZE);
        if (certificate.block().empty()) certificate.set_block(std::string(context().final_block().view()));
        return;
      case 7:
        certificate.set_view(certificate.view() + 1 + random().below(3));
        return;
      default:
        certificate.set_block(context().random_bytes(Digest::kSize));
    }
  }

  /// Builds a certificate that repeats this node's own signature for the whole quorum.
  void forge_from_own_votes(v1::QuorumCertificate& certificate) const {
    const bool nullify = random().chance(500);
    const auto vote = context().vote(nullify ? VoteKind::kNullify : VoteKind::kFinalize, context().epoch(),
                                     context().view(), context().random_digest());
    consensus::QuorumCertificate made{vote.kind, vote.epoch, vote.view, vote.block, {}, {}, {}};
    const ValidatorSet* voters = context().environment().log.voters(vote.epoch);
    const std::size_t quorum = voters == nullptr ? 3 : voters->quorum_size();
    const bool distinct = random().chance(500);
    for (consensus::ValidatorIndex i = 0; i < quorum; ++i) {
      made.validators.push_back(distinct ? i : vote.validator);
      made.signatures.push_back(vote.signature);
    }
    runtime::encode(made, certificate);
  }

  std::vector<v1::QuorumCertificate> received_;
};

}  // namespace

BehaviourPtr bad_certificates(ByzantineContext& context) {
  return std::make_unique<BadCertificates>(context);
}

}  // namespace kimberlite::whole_node
