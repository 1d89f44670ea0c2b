// Falsifies unsigned fields (the highest final view, and certificate heights), and sends votes for distant views.
#include <limits>

#include "kimberlite/v1/peer.pb.h"
#include "tests/simulation/whole_node/byzantine/behaviours.h"

namespace kimberlite::whole_node {
namespace {

using consensus::VoteKind;
using simulation::Fault;

class Claims final : public Behaviour {
 public:
  using Behaviour::Behaviour;

  bool intercept(const OutgoingMessage& outgoing) override {
    if (!random().chance(kPerMille)) return false;
    v1::PeerMessage message = outgoing.message;
    if (message.has_vote())
      message.mutable_vote()->set_final_view(some_number(message.vote().final_view()));
    else if (message.has_certificate())
      message.mutable_certificate()->set_height(some_number(message.certificate().height()));
    else
      return false;
    context().count(Fault::kFarView);
    context().send(outgoing.to, message);
    return true;
  }

  void inject() override {
    context().count(Fault::kFarView);
    constexpr VoteKind kKinds[] = {VoteKind::kNotarize, VoteKind::kNullify, VoteKind::kFinalize};
    const View there{some_number(context().view().value)};
    auto message = context().vote_message(
        context().vote(kKinds[random().below(3)], context().epoch(), there, context().random_digest()));
    message.mutable_vote()->set_final_view(some_number(there.value));
    context().send(context().some_peers(), message);
  }

 private:
  static constexpr std::uint64_t kPerMille = 200;

  [[nodiscard]] std::uint64_t some_number(std::uint64_t truth) const {
    const std::uint64_t numbers[] = {0,
                                     1,
                                     truth + 1,
                                     truth + random().below(20),
                                     truth + 1'000,
                                     truth * 100,
                                     truth >> 1U,
                                     std::numeric_limits<std::uint64_t>::max()};
    return numbers[random().below(std::size(numbers))];
  }
};

}  // namespace

BehaviourPtr claims(ByzantineContext& context) {
  return std::make_unique<Claims>(context);
}

}  // namespace kimberlite::whole_node
