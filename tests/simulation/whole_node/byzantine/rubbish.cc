// Replaces outgoing messages with truncated, corrupted or random bytes.
#include "kimberlite/v1/peer.pb.h"
#include "tests/simulation/whole_node/byzantine/behaviours.h"

namespace kimberlite::whole_node {
namespace {

class Rubbish final : public Behaviour {
 public:
  using Behaviour::Behaviour;

  bool intercept(const OutgoingMessage& outgoing) override {
    if (!random().chance(kPerMille)) return false;
    std::string bytes = *outgoing.bytes;
    switch (random().below(3)) {
      case 0:
        bytes.resize(1 + random().below(bytes.size()));
        break;
      case 1:
        context().flip_bit(bytes);
        break;
      default:
        bytes = context().random_bytes(1 + random().below(kBytesMax));
    }
    context().count(simulation::Fault::kInvalidMessage);
    context().send(outgoing.to, std::make_shared<const std::string>(std::move(bytes)));
    return true;
  }

 private:
  static constexpr std::uint64_t kPerMille = 20;
  static constexpr std::uint64_t kBytesMax = 300;
};

}  // namespace

BehaviourPtr rubbish(ByzantineContext& context) {
  return std::make_unique<Rubbish>(context);
}

}  // namespace kimberlite::whole_node
