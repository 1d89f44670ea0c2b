// Votes but never proposes, so the views that this node leads time out.
#include "kimberlite/v1/peer.pb.h"
#include "tests/simulation/whole_node/byzantine/behaviours.h"

namespace kimberlite::whole_node {
namespace {

class Idleness final : public Behaviour {
 public:
  using Behaviour::Behaviour;

  bool intercept(const OutgoingMessage& outgoing) override {
    if (!outgoing.message.has_proposal()) return false;
    context().count(simulation::Fault::kNoProposal);
    return true;
  }
};

}  // namespace

BehaviourPtr idleness(ByzantineContext& context) {
  return std::make_unique<Idleness>(context);
}

}  // namespace kimberlite::whole_node
