// The interface of a Byzantine behaviour. A Byzantine node draws several, and they add to or replace its honest
// messages. Each behaviour is in its own file. Not thread-safe.
#pragma once

#include "tests/simulation/whole_node/byzantine/context.h"
#include "tests/simulation/whole_node/interceptor.h"

namespace kimberlite::v1 {
class PeerMessage;
}  // namespace kimberlite::v1

namespace kimberlite::whole_node {

/// A message that the honest node is sending to one peer.
struct OutgoingMessage {
  const PublicKey& to;
  const FrameBytes& bytes;
  const v1::PeerMessage& message;
};

class Behaviour {
 public:
  /// `context` must outlive this object.
  explicit Behaviour(ByzantineContext& context) : context_(context) {}
  virtual ~Behaviour() = default;
  Behaviour(const Behaviour&) = delete;
  Behaviour& operator=(const Behaviour&) = delete;

  /// Called for each outgoing message. Returns true to suppress the original, after sending any replacement.
  virtual bool intercept(const OutgoingMessage& /*outgoing*/) { return false; }
  /// Called at random times to send unprompted messages.
  virtual void inject() {}
  /// Called for each message from a peer.
  virtual void on_receive(const PublicKey& /*from*/, const FrameBytes& /*bytes*/, const v1::PeerMessage& /*message*/) {}

 protected:
  [[nodiscard]] ByzantineContext& context() const { return context_; }
  [[nodiscard]] simulation::Random& random() const { return context_.random(); }

 private:
  ByzantineContext& context_;
};

}  // namespace kimberlite::whole_node
