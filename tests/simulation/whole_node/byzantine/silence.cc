// Drops some or all responses to peers' requests.
#include "kimberlite/v1/peer.pb.h"
#include "tests/simulation/whole_node/byzantine/behaviours.h"

namespace kimberlite::whole_node {
namespace {

class Silence final : public Behaviour {
 public:
  explicit Silence(ByzantineContext& context)
      : Behaviour(context), per_mille_(random().chance(500) ? 1000 : random().below(1000)) {}

  bool intercept(const OutgoingMessage& outgoing) override {
    const v1::PeerMessage& message = outgoing.message;
    const bool response = message.has_block() || message.has_log_range() || message.has_certificate() ||
                          message.has_snapshot_offer() || message.has_epoch_links() || message.has_state_chunk();
    if (!response || !random().chance(per_mille_)) return false;
    context().count(simulation::Fault::kNoResponse);
    return true;
  }

 private:
  std::uint64_t per_mille_;
};

}  // namespace

BehaviourPtr silence(ByzantineContext& context) {
  return std::make_unique<Silence>(context);
}

}  // namespace kimberlite::whole_node
