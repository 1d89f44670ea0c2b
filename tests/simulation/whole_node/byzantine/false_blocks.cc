// Falsifies responses to block requests: envelopes are removed, reordered or duplicated, or a different block is
// returned. Also sends unsolicited responses.
#include <vector>

#include "kimberlite/v1/peer.pb.h"
#include "tests/simulation/whole_node/byzantine/behaviours.h"

namespace kimberlite::whole_node {
namespace {

class FalseBlocks final : public Behaviour {
 public:
  explicit FalseBlocks(ByzantineContext& context) : Behaviour(context), per_mille_(random().chance(500) ? 1000 : 400) {}

  bool intercept(const OutgoingMessage& outgoing) override {
    if (!outgoing.message.has_block()) return false;
    remember(outgoing.message.block());
    if (!random().chance(per_mille_)) return false;
    v1::PeerMessage message = outgoing.message;
    change(*message.mutable_block());
    context().count(simulation::Fault::kFalseBlock);
    context().send(outgoing.to, message);
    return true;
  }

  /// Sends a proposed block before it is requested, with the correct record but the wrong envelopes.
  void on_receive(const PublicKey& /*from*/, const FrameBytes& /*bytes*/, const v1::PeerMessage& message) override {
    if (!message.has_proposal() || !random().chance(kUnaskedPerMille)) return;
    v1::PeerMessage response;
    auto& block = *response.mutable_block();
    block.set_record_leaf(message.proposal().record_leaf());
    if (!bodies_.empty()) *block.mutable_envelopes() = bodies_[random().below(bodies_.size())].envelopes();
    context().count(simulation::Fault::kFalseBlock);
    context().send(context().some_peers(), response);
  }

  void inject() override {
    if (bodies_.empty()) return;
    v1::PeerMessage message;
    *message.mutable_block() = bodies_[random().below(bodies_.size())];
    change(*message.mutable_block());
    context().count(simulation::Fault::kFalseBlock);
    context().send(context().some_peers(), message);
  }

 private:
  static constexpr std::size_t kBodiesMax = 16;
  static constexpr std::uint64_t kUnaskedPerMille = 100;

  void remember(const v1::BlockBody& body) {
    if (bodies_.size() < kBodiesMax)
      bodies_.push_back(body);
    else
      bodies_[random().below(kBodiesMax)] = body;
  }

  void change(v1::BlockBody& block) const {
    auto& envelopes = *block.mutable_envelopes();
    const int one = static_cast<int>(random().below(static_cast<std::uint64_t>(envelopes.size())));
    switch (random().below(6)) {
      case 0:
        if (!envelopes.empty()) envelopes.RemoveLast();
        return;
      case 1:
        if (!envelopes.empty()) envelopes.SwapElements(0, one);
        return;
      case 2:
        if (!envelopes.empty()) block.add_envelopes(envelopes[one]);
        return;
      case 3:
        return envelopes.Clear();
      case 4:
        block = bodies_[random().below(bodies_.size())];
        return;
      default:
        context().flip_bit(*block.mutable_record_leaf());
    }
  }

  std::uint64_t per_mille_;
  std::vector<v1::BlockBody> bodies_;
};

}  // namespace

BehaviourPtr false_blocks(ByzantineContext& context) {
  return std::make_unique<FalseBlocks>(context);
}

}  // namespace kimberlite::whole_node
