// Resends old messages from any sender, including some from before the validators changed.
#include <vector>

#include "kimberlite/v1/peer.pb.h"
#include "tests/simulation/whole_node/byzantine/behaviours.h"

namespace kimberlite::whole_node {
namespace {

class Replays final : public Behaviour {
 public:
  using Behaviour::Behaviour;

  bool intercept(const OutgoingMessage& outgoing) override {
    remember(outgoing.bytes);
    return false;
  }

  void on_receive(const PublicKey& /*from*/, const FrameBytes& bytes, const v1::PeerMessage& /*message*/) override {
    remember(bytes);
  }

  void inject() override {
    if (memory_.empty()) return;
    const auto peers = context().some_peers();
    for (std::uint64_t left = 1 + random().below(kAtOnceMax); left > 0; --left) {
      context().count(simulation::Fault::kStaleCertificate);
      const FrameBytes& old = memory_[random().below(memory_.size())];
      for (const PublicKey& peer : peers) context().send(peer, old);
    }
  }

 private:
  static constexpr std::size_t kMemoryMax = 256;
  static constexpr std::uint64_t kAtOnceMax = 8;

  // Once the buffer is full, entries are replaced only rarely, so that some become very old.
  void remember(const FrameBytes& bytes) {
    if (memory_.size() < kMemoryMax)
      memory_.push_back(bytes);
    else if (random().chance(50))
      memory_[random().below(kMemoryMax)] = bytes;
  }

  std::vector<FrameBytes> memory_;
};

}  // namespace

BehaviourPtr replays(ByzantineContext& context) {
  return std::make_unique<Replays>(context);
}

}  // namespace kimberlite::whole_node
