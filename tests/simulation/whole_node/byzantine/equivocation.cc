// Proposes two valid blocks in one view: the honest node's block, and a copy with a timestamp one millisecond later.
#include <map>

#include "kimberlite/v1/peer.pb.h"
#include "node/runtime/peers/codec.h"
#include "proto/log/block.h"
#include "tests/simulation/whole_node/byzantine/behaviours.h"

namespace kimberlite::whole_node {
namespace {

class Equivocation final : public Behaviour {
 public:
  Equivocation(ByzantineContext& context, const Coalition& coalition) : Behaviour(context), coalition_(coalition) {}

  bool intercept(const OutgoingMessage& outgoing) override {
    if (outgoing.message.has_vote()) return reveals_equivocation(outgoing);
    if (!outgoing.message.has_proposal()) return false;
    const auto vote = runtime::decode(outgoing.message.proposal().vote());
    const auto header = decode_block_leaf(outgoing.message.proposal().record_leaf());
    if (!vote || !header || header->view != vote->view) return false;
    const auto [entry, fresh] = splits_.emplace(std::pair(vote->epoch, vote->view), Split{});
    if (fresh) split(entry->second, outgoing.message.proposal(), *vote, *header);
    if (!entry->second.second_shown_to(outgoing.to)) return false;
    context().send(outgoing.to, entry->second.second);
    return true;
  }

 private:
  struct Split {
    FrameBytes second;
    std::map<PublicKey, Digest> shown;
    Digest second_block;
    [[nodiscard]] bool second_shown_to(const PublicKey& peer) const {
      const auto found = shown.find(peer);
      return found != shown.end() && found->second == second_block;
    }
  };

  // Returns whether this is the honest node's vote in a split view, addressed to a peer that was shown the second
  // block. Sending it would reveal the equivocation.
  [[nodiscard]] bool reveals_equivocation(const OutgoingMessage& outgoing) const {
    const auto vote = runtime::decode(outgoing.message.vote().vote());
    const auto entry = vote ? splits_.find({vote->epoch, vote->view}) : splits_.end();
    return entry != splits_.end() && entry->second.second_shown_to(outgoing.to);
  }

  void split(Split& split, const v1::Proposal& first, const consensus::Vote& vote, BlockHeader header) {
    context().count(simulation::Fault::kEquivocation);
    ++header.time_ms.value;
    v1::PeerMessage message;
    *message.mutable_proposal() = first;
    auto& second = *message.mutable_proposal();
    second.set_record_leaf(encode_block_leaf(header));
    split.second_block = block_digest(second.record_leaf());
    runtime::encode(context().vote(vote.kind, vote.epoch, vote.view, split.second_block), *second.mutable_vote());
    split.second = std::make_shared<const std::string>(message.SerializeAsString());
    for (const PublicKey& peer : context().peers())
      split.shown.emplace(peer, random().chance(500) ? vote.block : split.second_block);
    coalition_.support(vote.epoch, vote.view, split.shown);
  }

  const Coalition& coalition_;
  std::map<std::pair<Epoch, View>, Split> splits_;
};

}  // namespace

BehaviourPtr equivocation(ByzantineContext& context, const Coalition& coalition) {
  return std::make_unique<Equivocation>(context, coalition);
}

}  // namespace kimberlite::whole_node
