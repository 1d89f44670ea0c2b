// Withholds block contents. The node proposes envelopes that it has sent to only some peers. The others get those
// envelopes, and responses to their requests for them, much later or never.
#include <set>

#include "kimberlite/v1/peer.pb.h"
#include "tests/simulation/whole_node/byzantine/behaviours.h"
#include "tests/simulation/whole_node/virtual_time.h"

namespace kimberlite::whole_node {
namespace {

using simulation::Fault;

class Withholding final : public Behaviour {
 public:
  using Behaviour::Behaviour;

  bool intercept(const OutgoingMessage& outgoing) override {
    const bool content = outgoing.message.has_envelopes() || outgoing.message.has_block();
    if (outgoing.message.has_proposal()) draw_kept_from(outgoing.message.proposal().vote().view());
    if (!content || !kept_from_.contains(outgoing.to)) return false;
    context().count(Fault::kWithheldBody);
    if (random().chance(kNeverPerMille)) return true;
    const std::int64_t delay_ms = random().between(1, kRevealDeltasMax) * context().environment().delta_ms;
    context().later(delay_ms, [this, to = outgoing.to, bytes = outgoing.bytes] {
      context().count(Fault::kLateReveal);
      context().send(to, bytes);
    });
    return true;
  }

  /// Submits an envelope only to this node, so that it can propose content that its peers lack.
  void inject() override {
    if (++envelopes_ > kEnvelopesMax) return;
    draw_kept_from(0);
    const ByzantineEnvironment& environment = context().environment();
    const auto importer = static_cast<NodeId>((context().id() + 1) % environment.participants.founders());
    environment.submit(
        environment.participants.issue(context().id(), importer, TimeMs{kWorldBeginMs + environment.world.now_ms()}));
  }

 private:
  static constexpr std::uint64_t kNeverPerMille = 300;
  static constexpr std::int64_t kRevealDeltasMax = 30;
  static constexpr std::uint64_t kEnvelopesMax = 20;

  void draw_kept_from(std::uint64_t view) {
    if (view == view_ && view != 0) return;
    view_ = view;
    const std::uint64_t per_mille = random().below(1001);
    kept_from_.clear();
    for (const PublicKey& peer : context().peers())
      if (random().chance(per_mille)) kept_from_.insert(peer);
  }

  std::uint64_t view_{};  ///< The view of the newest withheld block.
  std::set<PublicKey> kept_from_;
  std::uint64_t envelopes_{};
};

}  // namespace

BehaviourPtr withholding(ByzantineContext& context) {
  return std::make_unique<Withholding>(context);
}

}  // namespace kimberlite::whole_node
