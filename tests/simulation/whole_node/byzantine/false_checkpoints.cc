// Sends checkpoint signatures that are invalid, or that sign a log which does not exist.
#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/peer.pb.h"
#include "node/runtime/platform/clock.h"
#include "proto/log/checkpoint.h"
#include "tests/simulation/whole_node/byzantine/behaviours.h"

namespace kimberlite::whole_node {
namespace {

class FalseCheckpoints final : public Behaviour {
 public:
  using Behaviour::Behaviour;

  bool intercept(const OutgoingMessage& outgoing) override {
    if (!outgoing.message.has_cosigned_checkpoint() || !random().chance(kPerMille)) return false;
    v1::PeerMessage message = outgoing.message;
    auto& cosigned = *message.mutable_cosigned_checkpoint();
    auto& checkpoint = *cosigned.mutable_checkpoint();
    switch (random().below(5)) {
      case 0:
        context().flip_bit(*checkpoint.mutable_signature());
        break;
      case 1:
        checkpoint.set_public_key(context().random_bytes(PublicKey::kSize));
        break;
      case 2:
        checkpoint.set_size(checkpoint.size() + 1);
        break;
      case 3:
        context().flip_bit(*cosigned.mutable_cosignature());
        break;
      default:
        sign(cosigned, LogSize{checkpoint.size()}, context().random_digest());
    }
    context().count(simulation::Fault::kFalseCheckpoint);
    context().send(outgoing.to, message);
    return random().chance(500);
  }

  /// Signs a checkpoint for a future log size, which peers cannot check yet.
  void inject() override {
    v1::PeerMessage message;
    const std::uint64_t ahead = random().chance(500) ? random().below(20) : 1'000'000;
    message.mutable_cosigned_checkpoint()->set_time_s(static_cast<std::uint64_t>(runtime::wall_now_ms().value / 1'000));
    sign(*message.mutable_cosigned_checkpoint(), LogSize{context().environment().log.size().value + 1 + ahead},
         context().random_digest());
    context().count(simulation::Fault::kFalseCheckpoint);
    context().send(context().some_peers(), message);
  }

 private:
  static constexpr std::uint64_t kPerMille = 300;

  void sign(v1::CosignedCheckpoint& cosigned, LogSize size, const Digest& root) const {
    const Checkpoint checkpoint{context().environment().participants.genesis().genesis->network_name(), size, root};
    const Cosignature cosignature = cosign_note(checkpoint.text(), cosigned.time_s(), context().key());
    cosigned.set_cosignature(std::string(cosignature.signature.view()));
    auto& out = *cosigned.mutable_checkpoint();
    out.set_size(size.value);
    out.set_root(std::string(root.view()));
    out.set_public_key(std::string(context().key().public_key().view()));
    out.set_signature(std::string(sign_checkpoint(checkpoint, context().key()).view()));
  }
};

}  // namespace

BehaviourPtr false_checkpoints(ByzantineContext& context) {
  return std::make_unique<FalseCheckpoints>(context);
}

}  // namespace kimberlite::whole_node
