// Sends invalid signatures: with a flipped bit, for another network, or in another validator's name.
#include "kimberlite/v1/peer.pb.h"
#include "node/runtime/peers/codec.h"
#include "tests/simulation/whole_node/byzantine/behaviours.h"

namespace kimberlite::whole_node {
namespace {

class Forgery final : public Behaviour {
 public:
  using Behaviour::Behaviour;

  bool intercept(const OutgoingMessage& outgoing) override {
    if (!random().chance(kPerMille)) return false;
    v1::PeerMessage message = outgoing.message;
    if (message.has_vote())
      forge(*message.mutable_vote()->mutable_vote());
    else if (message.has_proposal())
      forge(*message.mutable_proposal()->mutable_vote());
    else if (message.has_envelopes() && message.envelopes().envelopes_size() > 0)
      context().flip_bit(*message.mutable_envelopes()->mutable_envelopes(0));
    else
      return false;
    context().count(simulation::Fault::kForgery);
    context().send(outgoing.to, message);
    return true;
  }

  void inject() override {
    auto message = context().vote_message(
        context().vote(consensus::VoteKind::kNullify, context().epoch(), context().view(), Digest{}));
    forge(*message.mutable_vote()->mutable_vote());
    context().count(simulation::Fault::kForgery);
    context().send(context().some_peers(), message);
  }

 private:
  static constexpr std::uint64_t kPerMille = 50;

  void forge(v1::Vote& vote) const {
    switch (random().below(4)) {
      case 0:
        return context().flip_bit(*vote.mutable_signature());
      case 1:  // Claim another validator's index, and sign that with this node's key.
        vote.set_validator(static_cast<std::uint32_t>(random().below(100)));
        return context().sign(vote);
      case 2:  // Claim another validator's index, and keep the original signature.
        vote.set_validator(vote.validator() + 1);
        return;
      default: {
        auto other = runtime::decode(vote);
        if (!other) return;
        other->signature = consensus::Ed25519VoteSigner(context().random_digest(), context().key()).sign(*other);
        runtime::encode(*other, vote);
      }
    }
  }
};

}  // namespace

BehaviourPtr forgery(ByzantineContext& context) {
  return std::make_unique<Forgery>(context);
}

}  // namespace kimberlite::whole_node
