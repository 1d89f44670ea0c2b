// Drops outgoing messages to some peers. The affected peers change after a random number of messages.
#include <map>

#include "tests/simulation/whole_node/byzantine/behaviours.h"

namespace kimberlite::whole_node {
namespace {

class SelectiveSending final : public Behaviour {
 public:
  using Behaviour::Behaviour;

  bool intercept(const OutgoingMessage& outgoing) override {
    if (left_ == 0) {
      left_ = 1 + random().below(kMessagesMax);
      lost_per_mille_.clear();
    }
    --left_;
    const auto [entry, fresh] = lost_per_mille_.emplace(outgoing.to, 0);
    if (fresh) entry->second = random().chance(500) ? 0 : random().below(1001);
    if (!random().chance(entry->second)) return false;
    context().count(simulation::Fault::kSelectiveSend);
    return true;
  }

 private:
  static constexpr std::uint64_t kMessagesMax = 500;
  std::uint64_t left_{};
  std::map<PublicKey, std::uint64_t> lost_per_mille_;
};

}  // namespace

BehaviourPtr selective_sending(ByzantineContext& context) {
  return std::make_unique<SelectiveSending>(context);
}

}  // namespace kimberlite::whole_node
