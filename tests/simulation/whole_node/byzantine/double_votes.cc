// Adds a conflicting vote to some of the node's honest votes, and sends it to the same peer or to another.
#include "kimberlite/v1/peer.pb.h"
#include "node/runtime/peers/codec.h"
#include "tests/simulation/whole_node/byzantine/behaviours.h"

namespace kimberlite::whole_node {
namespace {

using consensus::VoteKind;

class DoubleVotes final : public Behaviour {
 public:
  using Behaviour::Behaviour;

  bool intercept(const OutgoingMessage& outgoing) override {
    if (!outgoing.message.has_vote() || !random().chance(kPerMille)) return false;
    const auto vote = runtime::decode(outgoing.message.vote().vote());
    const auto peers = context().peers();
    if (!vote || peers.empty()) return false;
    context().count(simulation::Fault::kDoubleVote);
    const PublicKey to = random().chance(500) ? outgoing.to : peers[random().below(peers.size())];
    context().send(to, context().vote_message(contradiction(*vote)));
    return random().chance(300);
  }

 private:
  static constexpr std::uint64_t kPerMille = 300;

  [[nodiscard]] consensus::Vote contradiction(const consensus::Vote& vote) const {
    const Digest other = random().chance(500) ? context().final_block() : context().random_digest();
    switch (vote.kind) {
      case VoteKind::kNotarize:
        return context().vote(random().chance(500) ? VoteKind::kNullify : VoteKind::kFinalize, vote.epoch, vote.view,
                              vote.block);
      case VoteKind::kNullify:
        return context().vote(random().chance(500) ? VoteKind::kNotarize : VoteKind::kFinalize, vote.epoch, vote.view,
                              other);
      case VoteKind::kFinalize:
        return context().vote(random().chance(700) ? VoteKind::kNullify : VoteKind::kFinalize, vote.epoch, vote.view,
                              other);
    }
    return vote;
  }
};

}  // namespace

BehaviourPtr double_votes(ByzantineContext& context) {
  return std::make_unique<DoubleVotes>(context);
}

}  // namespace kimberlite::whole_node
