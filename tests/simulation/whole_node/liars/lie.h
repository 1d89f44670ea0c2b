// The interface of a Byzantine behaviour. A Byzantine node draws several, and they add to or replace its honest
// messages. Each behaviour is in its own file. Not thread-safe.
#pragma once

#include "tests/simulation/whole_node/liars/mouth.h"
#include "tests/simulation/whole_node/shell.h"

namespace kimberlite::v1 {
class PeerMessage;
}  // namespace kimberlite::v1

namespace kimberlite::whole_node {

/// A message that the honest node is sending to one peer.
struct Letter {
  const PublicKey& to;
  const FrameBytes& bytes;
  const v1::PeerMessage& message;
};

class Lie {
 public:
  /// `context` must outlive this object.
  explicit Lie(Mouth& mouth) : mouth_(mouth) {}
  virtual ~Lie() = default;
  Lie(const Lie&) = delete;
  Lie& operator=(const Lie&) = delete;

  /// Called for each outgoing message. Returns true to suppress the original, after sending any replacement.
  virtual bool take(const Letter& /*outgoing*/) { return false; }
  /// Called at random times to send unprompted messages.
  virtual void speak() {}
  /// Called for each message from a peer.
  virtual void hear(const PublicKey& /*from*/, const FrameBytes& /*bytes*/, const v1::PeerMessage& /*message*/) {}

 protected:
  [[nodiscard]] Mouth& mouth() const { return mouth_; }
  [[nodiscard]] simulation::Random& random() const { return mouth_.random(); }

 private:
  Mouth& mouth_;
};

}  // namespace kimberlite::whole_node
