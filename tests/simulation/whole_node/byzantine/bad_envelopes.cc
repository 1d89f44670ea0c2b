// Sends envelopes that no block may contain (from unregistered keys, outside their validity, or already final), and
// pairs that conflict with each other.
#include <vector>

#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/peer.pb.h"
#include "proto/messages/envelope.h"
#include "tests/simulation/whole_node/byzantine/behaviours.h"
#include "tests/simulation/whole_node/virtual_time.h"

namespace kimberlite::whole_node {
namespace {

class BadEnvelopes final : public Behaviour {
 public:
  using Behaviour::Behaviour;

  void on_receive(const PublicKey& /*from*/, const FrameBytes& /*bytes*/, const v1::PeerMessage& message) override {
    if (!message.has_envelopes() || message.envelopes().envelopes().empty()) return;
    const std::string& one = message.envelopes().envelopes(0);
    if (received_.size() < kReceivedMax)
      received_.push_back(one);
    else if (random().chance(100))
      received_[random().below(kReceivedMax)] = one;
  }

  void inject() override {
    context().count(simulation::Fault::kBadEnvelope);
    switch (random().below(4)) {
      case 0:
        return send_envelopes(context().some_peers(), {by_unregistered_key()});
      case 1:
        return send_envelopes(context().some_peers(), {out_of_date()});
      case 2:
        if (!received_.empty()) send_envelopes(context().some_peers(), {received_[random().below(received_.size())]});
        return;
      default:
        return contradict();
    }
  }

 private:
  static constexpr std::size_t kReceivedMax = 64;
  static constexpr std::uint64_t kContradictionsMax = 20;
  static constexpr std::int64_t kLongAgoMs = 30LL * 24 * 3'600'000;

  void send_envelopes(const std::vector<PublicKey>& to, const std::vector<std::string>& envelopes) const {
    v1::PeerMessage message;
    for (const std::string& envelope : envelopes) message.mutable_envelopes()->add_envelopes(envelope);
    context().send(to, message);
  }

  [[nodiscard]] TimeMs now() const { return TimeMs{kWorldBeginMs + context().environment().world.now_ms()}; }

  // Returns an envelope signed by an unregistered key.
  [[nodiscard]] std::string by_unregistered_key() const {
    const auto unregistered_key = *SecretKey::from_seed(context().random_bytes(SecretKey::kSeedSize));
    v1::SignedEnvelope wire;
    wire.ParseFromString(context().environment().participants.issue(context().id(), 0, now()));
    v1::Envelope content;
    content.ParseFromString(wire.payload());
    return sign_envelope(content, unregistered_key);
  }

  [[nodiscard]] std::string out_of_date() const {
    const std::int64_t offset_ms = random().chance(500) ? kLongAgoMs : -kLongAgoMs;
    return context().environment().participants.issue(context().id(), 0, TimeMs{now().value + offset_ms});
  }

  // Sends two certificates with the same number, in a random order for each peer.
  void contradict() {
    if (++contradictions_ > kContradictionsMax) return;
    Participants& participants = context().environment().participants;
    const auto importer = static_cast<NodeId>((context().id() + 1) % participants.founders());
    const auto pair = participants.issue_twice(context().id(), importer, now());
    for (const PublicKey& peer : context().peers())
      if (random().chance(500))
        send_envelopes({peer}, {pair.first, pair.second});
      else
        send_envelopes({peer}, {pair.second, pair.first});
  }

  std::vector<std::string> received_;
  std::uint64_t contradictions_{};
};

}  // namespace

BehaviourPtr bad_envelopes(ByzantineContext& context) {
  return std::make_unique<BadEnvelopes>(context);
}

}  // namespace kimberlite::whole_node
