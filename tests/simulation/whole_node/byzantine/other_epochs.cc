// Sends votes, proposals, requests and unverifiable certificates for past and future epochs.
#include <limits>

#include "kimberlite/v1/peer.pb.h"
#include "node/runtime/peers/codec.h"
#include "tests/simulation/whole_node/byzantine/behaviours.h"

namespace kimberlite::whole_node {
namespace {

using consensus::VoteKind;

class OtherEpochs final : public Behaviour {
 public:
  using Behaviour::Behaviour;

  bool intercept(const OutgoingMessage& outgoing) override {
    if (!random().chance(kPerMille)) return false;
    v1::PeerMessage message = outgoing.message;
    if (message.has_vote())
      move(*message.mutable_vote()->mutable_vote());
    else if (message.has_proposal())
      move(*message.mutable_proposal()->mutable_vote());
    else if (message.has_certificate())
      message.mutable_certificate()->set_epoch(some_epoch());
    else
      return false;
    context().count(simulation::Fault::kOtherEpoch);
    context().send(outgoing.to, message);
    return false;
  }

  void inject() override {
    context().count(simulation::Fault::kOtherEpoch);
    v1::PeerMessage message;
    if (random().chance(400)) {
      auto& request = *message.mutable_certificate_request();
      request.set_epoch(some_epoch());
      request.set_finalization_only(random().chance(500));
    } else if (random().chance(500)) {
      message = context().vote_message(
          context().vote(VoteKind::kNullify, Epoch{some_epoch()}, View{1 + random().below(5)}, Digest{}));
    } else {
      forge_epoch_end(*message.mutable_certificate());
    }
    context().send(context().some_peers(), message);
  }

 private:
  static constexpr std::uint64_t kPerMille = 100;

  [[nodiscard]] std::uint64_t some_epoch() const {
    const std::uint64_t now = context().epoch().value;
    const std::uint64_t epochs[] = {0,       1,       now - 1,     now + 1,
                                    now + 1, now + 2, now + 1'000, std::numeric_limits<std::uint64_t>::max()};
    return epochs[random().below(std::size(epochs))];
  }

  void move(v1::Vote& vote) const {
    vote.set_epoch(some_epoch());
    context().sign(vote);
  }

  /// Builds a finalization for some epoch that only this node has signed.
  void forge_epoch_end(v1::QuorumCertificate& certificate) const {
    const std::uint64_t epoch = some_epoch();
    const auto vote =
        context().vote(VoteKind::kFinalize, Epoch{epoch}, View{1 + random().below(9)}, context().final_block());
    certificate.set_kind(v1::VOTE_KIND_FINALIZE);
    certificate.set_epoch(epoch);
    certificate.set_view(vote.view.value);
    certificate.set_block(std::string(vote.block.view()));
    certificate.add_validators(vote.validator);
    certificate.add_signatures(std::string(vote.signature.view()));
  }
};

}  // namespace

BehaviourPtr other_epochs(ByzantineContext& context) {
  return std::make_unique<OtherEpochs>(context);
}

}  // namespace kimberlite::whole_node
