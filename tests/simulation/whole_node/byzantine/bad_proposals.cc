// Sends correctly signed proposals that each break one block rule. Also relays other leaders' proposals, with changes
// to the parts that their votes do not cover.
#include <vector>

#include "kimberlite/v1/peer.pb.h"
#include "node/runtime/peers/codec.h"
#include "proto/log/block.h"
#include "tests/simulation/whole_node/byzantine/behaviours.h"

namespace kimberlite::whole_node {
namespace {

using simulation::Fault;

class BadProposals final : public Behaviour {
 public:
  explicit BadProposals(ByzantineContext& context)
      : Behaviour(context), per_mille_(random().chance(500) ? 1000 : 300) {}

  bool intercept(const OutgoingMessage& outgoing) override {
    if (!outgoing.message.has_proposal() || !random().chance(per_mille_)) return false;
    v1::PeerMessage message = outgoing.message;
    if (random().chance(700))
      change_record(*message.mutable_proposal());
    else
      change_ids(*message.mutable_proposal());
    context().count(Fault::kBadProposal);
    context().send(outgoing.to, message);
    return random().chance(700);
  }

  void on_receive(const PublicKey& /*from*/, const FrameBytes& /*bytes*/, const v1::PeerMessage& message) override {
    if (!message.has_proposal()) return;
    if (received_.size() < kReceivedMax)
      received_.push_back(message);
    else
      received_[random().below(kReceivedMax)] = message;
    if (random().chance(kRelayedPerMille)) relay(message);
  }

  /// Proposes a block received from another leader as if it belonged to the current view.
  void inject() override {
    if (received_.empty()) return;
    v1::PeerMessage message = received_[random().below(received_.size())];
    auto& proposal = *message.mutable_proposal();
    const View view{context().view().value + random().below(3)};
    if (random().chance(500)) proposal.set_parent_view(view.value - random().below(3));
    runtime::encode(
        context().vote(consensus::VoteKind::kNotarize, context().epoch(), view, block_digest(proposal.record_leaf())),
        *proposal.mutable_vote());
    context().count(Fault::kBadProposal);
    context().send(context().some_peers(), message);
  }

 private:
  static constexpr std::size_t kReceivedMax = 32;
  static constexpr std::uint64_t kRelayedPerMille = 100;
  static constexpr std::int64_t kAheadMs = 3'600'000;

  void relay(v1::PeerMessage message) {
    change_ids(*message.mutable_proposal());
    context().count(Fault::kBadProposal);
    context().send(context().some_peers(), message);
  }

  void change_ids(v1::Proposal& proposal) const {
    auto& ids = *proposal.mutable_envelope_ids();
    if (ids.empty()) return;
    const int one = static_cast<int>(random().below(static_cast<std::uint64_t>(ids.size())));
    switch (random().below(3)) {
      case 0:
        ids[one] = context().random_bytes(Digest::kSize);
        return;
      case 1:
        ids[one] = ids[0];
        return;
      default:
        ids.SwapElements(0, one);
    }
  }

  void change_record(v1::Proposal& proposal) const {
    auto header = decode_block_leaf(proposal.record_leaf());
    if (!header) return;
    break_rule(*header);
    if (random().chance(100)) proposal.set_parent_view(random().below(header->view.value + 2));
    proposal.set_record_leaf(encode_block_leaf(*header));
    proposal.mutable_vote()->set_block(std::string(block_digest(proposal.record_leaf()).view()));
    context().sign(*proposal.mutable_vote());
  }

  void break_rule(BlockHeader& header) const {
    switch (random().below(13)) {
      case 0:
        header.chain_id = context().random_digest();
        return;
      case 1:
        header.epoch.value += random().chance(500) ? 1 : -1;
        return;
      case 2:
        header.view.value += random().chance(500) ? 1 : -1;
        return;
      case 3:
        header.height.value += random().chance(500) ? 1 : -1;
        return;
      case 4:
        header.parent = random().chance(500) ? context().final_block() : context().random_digest();
        return;
      case 5:
        header.time_ms.value += random().chance(500) ? kAheadMs : -kAheadMs;
        return;
      case 6:
        header.proposer = context().environment().participants.code(
            static_cast<NodeId>(random().below(context().environment().participants.size())));
        return;
      case 7:
        header.first_index.value += random().chance(500) ? 1 : -1;
        return;
      case 8:
        header.count += 1;
        return;
      case 9:
        header.events_root = context().random_digest();
        return;
      case 10:
        header.state_root = context().random_digest();
        return;
      case 11:
        header.validators = context().random_digest();
        return;
      default:  // Pretend that the block ends its epoch.
        header.next_validators = random().chance(500) ? header.validators : context().random_digest();
    }
  }

  std::uint64_t per_mille_;
  std::vector<v1::PeerMessage> received_;
};

}  // namespace

BehaviourPtr bad_proposals(ByzantineContext& context) {
  return std::make_unique<BadProposals>(context);
}

}  // namespace kimberlite::whole_node
