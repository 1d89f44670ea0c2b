// Falsifies responses to nodes that are catching up: leaves are altered, reordered, removed or added, and peaks and
// proofs are wrong or truncated. Also sends unsolicited ranges.
#include "kimberlite/v1/peer.pb.h"
#include "tests/simulation/whole_node/byzantine/behaviours.h"

namespace kimberlite::whole_node {
namespace {

class FalseRanges final : public Behaviour {
 public:
  explicit FalseRanges(ByzantineContext& context)
      : Behaviour(context), per_mille_(context.environment().forges_ranges || random().chance(500) ? 1000 : 400) {}

  bool intercept(const OutgoingMessage& outgoing) override {
    if (!outgoing.message.has_log_range() || !random().chance(per_mille_)) return false;
    v1::PeerMessage message = outgoing.message;
    change(*message.mutable_log_range());
    last_ = message;
    context().count(simulation::Fault::kFalseRange);
    context().send(outgoing.to, message);
    return true;
  }

  /// Sends an unsolicited range.
  void inject() override {
    if (!last_.has_log_range()) return;
    change(*last_.mutable_log_range());
    context().count(simulation::Fault::kFalseRange);
    context().send(context().some_peers(), last_);
  }

 private:
  void change(v1::LogRange& range) const {
    auto& leaves = *range.mutable_leaves();
    if (leaves.empty()) return;
    const int one = static_cast<int>(random().below(static_cast<std::uint64_t>(leaves.size())));
    switch (context().environment().forges_ranges ? 0 : random().below(10)) {
      case 0:
        return context().flip_bit(leaves[one]);
      case 1:
        return leaves.SwapElements(0, one);
      case 2:
        return leaves.RemoveLast();
      case 3:
        range.add_leaves(leaves[one]);
        return;
      case 4:
        return leaves.Clear();
      case 5:
        range.add_before(context().random_bytes(Digest::kSize));
        return;
      case 6:
        if (!range.before().empty()) context().flip_bit(*range.mutable_before(0));
        return;
      case 7:
        if (!range.consistency().empty()) context().flip_bit(*range.mutable_consistency(0));
        return;
      case 8:
        range.clear_consistency();
        return;
      default:
        if (random().chance(500))
          range.set_first_index(range.first_index() + 1);
        else
          range.set_target_size(range.target_size() + 1);
    }
  }

  std::uint64_t per_mille_;
  v1::PeerMessage last_;
};

}  // namespace

BehaviourPtr false_ranges(ByzantineContext& context) {
  return std::make_unique<FalseRanges>(context);
}

}  // namespace kimberlite::whole_node
