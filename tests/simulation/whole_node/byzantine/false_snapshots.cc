// Falsifies or withholds responses to nodes that join from a snapshot. Offers have non-final blocks, a forged state,
// wrong hashes or certificates, or are outdated. Epoch links are removed or added, and chunks are altered.
#include <vector>

#include "kimberlite/v1/peer.pb.h"
#include "node/runtime/peers/codec.h"
#include "proto/log/block.h"
#include "tests/simulation/whole_node/byzantine/behaviours.h"
#include "tests/world/naive_map.h"

namespace kimberlite::whole_node {
namespace {

using consensus::VoteKind;

class FalseSnapshots final : public Behaviour {
 public:
  explicit FalseSnapshots(ByzantineContext& context) : Behaviour(context) {
    for (std::uint64_t* one : {&offers_per_mille_, &links_per_mille_, &chunks_per_mille_})
      *one = kPerMille[random().below(std::size(kPerMille))];
    silent_ = random().chance(kSilentPerMille);
    if (!context.environment().forges_snapshots) return;
    offers_per_mille_ = 1000;
    silent_ = false;
  }

  bool intercept(const OutgoingMessage& outgoing) override {
    v1::PeerMessage message = outgoing.message;
    if (message.has_snapshot_offer()) return intercept_offer(outgoing.to, message);
    if (message.has_epoch_links() && random().chance(links_per_mille_))
      change_links(*message.mutable_epoch_links());
    else if (message.has_state_chunk() && (forged_ || random().chance(chunks_per_mille_)))
      change_chunk(*message.mutable_state_chunk());
    else
      return false;
    context().count(simulation::Fault::kFalseSnapshot);
    if (!silent_) context().send(outgoing.to, message);
    return true;
  }

  /// Sends an unsolicited offer.
  void inject() override {
    if (offers_.empty()) return;
    v1::PeerMessage message = offers_[random().below(offers_.size())];
    change_offer(*message.mutable_snapshot_offer());
    context().count(simulation::Fault::kFalseSnapshot);
    context().send(context().some_peers(), message);
  }

 private:
  static constexpr std::uint64_t kPerMille[] = {0, 300, 1000};
  static constexpr std::uint64_t kSilentPerMille = 300;
  static constexpr std::size_t kOffersMax = 4;

  bool intercept_offer(const PublicKey& to, v1::PeerMessage& message) {
    if (offers_.size() < kOffersMax)
      offers_.push_back(message);
    else
      offers_[random().below(kOffersMax)] = message;
    forged_ = false;
    if (!random().chance(offers_per_mille_)) return false;
    context().count(simulation::Fault::kFalseSnapshot);
    change_offer(*message.mutable_snapshot_offer());
    context().send(to, message);
    return true;
  }

  void change_offer(v1::SnapshotOffer& offer) {
    if (context().environment().forges_snapshots) return forge(offer, 0);
    switch (random().below(8)) {
      case 0:
        return context().flip_bit(*offer.mutable_record_leaf());
      case 1:
        offer.set_depth(offer.depth() + 1);
        return;
      case 2:
        return use_other_chunking(offer);
      case 3:
        if (!offer.top().empty()) context().flip_bit(*offer.mutable_top(0));
        return;
      case 4:
        return context().flip_bit(*offer.mutable_finalization()->mutable_signatures(0));
      case 5:
        offer = offers_.front().snapshot_offer();
        return;
      case 6:
        return forge(offer, 1'000'000);
      default:
        return forge(offer, 0);
    }
  }

  // Offers a valid snapshot with a chunk layout that no other node uses, so no other node can serve its chunks.
  static void use_other_chunking(v1::SnapshotOffer& offer) {
    offer.set_depth(0);
    offer.clear_top();
  }

  // Offers a made-up state with a forged quorum certificate.
  void forge(v1::SnapshotOffer& offer, std::uint64_t ahead) {
    auto header = decode_block_leaf(offer.record_leaf());
    const ValidatorSet* voters = header ? context().environment().log.voters(header->epoch) : nullptr;
    if (voters == nullptr) return;
    forged_ = true;
    header->height.value += ahead;
    header->state_root = test::naive_map_root({{kForgedKey, kForgedValue}});
    offer.set_record_leaf(encode_block_leaf(*header));
    use_other_chunking(offer);
    consensus::QuorumCertificate votes{
        VoteKind::kFinalize, header->epoch, header->view, block_digest(offer.record_leaf()), {}, {}};
    for (std::size_t i = 0; i < voters->quorum_size(); ++i) {
      votes.validators.push_back(static_cast<consensus::ValidatorIndex>(i));
      votes.signatures.push_back(*Signature::from_bytes(context().random_bytes(Signature::kSize)));
    }
    offer.clear_finalization();
    runtime::encode(votes, *offer.mutable_finalization());
  }

  void change_links(v1::EpochLinks& links) const {
    auto& all = *links.mutable_links();
    switch (random().below(5)) {
      case 0:
        if (!all.empty()) all.RemoveLast();
        return;
      case 1:
        if (!all.empty()) links.add_links()->CopyFrom(all[0]);
        return;
      case 2:
        links.set_epochs_ended(links.epochs_ended() + 1'000);
        return;
      case 3:
        if (!all.empty()) context().flip_bit(*all[0].mutable_record_leaf());
        return;
      default:
        links.set_epochs_ended(0);
        return all.Clear();
    }
  }

  void change_chunk(v1::StateChunk& chunk) const {
    auto& items = *chunk.mutable_items();
    if (forged_) items.Clear();
    if (forged_ || random().chance(200)) {
      v1::StateEntry& item = *chunk.add_items();
      item.set_key(kForgedKey);
      item.set_value(kForgedValue);
      return;
    }
    if (items.empty()) return;
    const int one = static_cast<int>(random().below(static_cast<std::uint64_t>(items.size())));
    switch (random().below(4)) {
      case 0:
        return context().flip_bit(*items[one].mutable_value());
      case 1:
        return items.RemoveLast();
      case 2:
        return items.Clear();
      default:
        chunk.set_chunk(chunk.chunk() + 1);
    }
  }

  static constexpr const char* kForgedKey = "forged";
  static constexpr const char* kForgedValue = "state";

  std::uint64_t offers_per_mille_{};
  std::uint64_t links_per_mille_{};
  std::uint64_t chunks_per_mille_{};
  bool silent_{};  ///< Drop links and chunks instead of sending falsified ones.
  bool forged_{};  ///< The last offer was of a made-up state.
  std::vector<v1::PeerMessage> offers_;
};

}  // namespace

BehaviourPtr false_snapshots(ByzantineContext& context) {
  return std::make_unique<FalseSnapshots>(context);
}

}  // namespace kimberlite::whole_node
