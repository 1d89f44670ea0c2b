// The interface through which a Byzantine node intercepts its own messages. An honest node has no interceptor. Not
// thread-safe.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "proto/crypto/ed25519.h"

namespace kimberlite::whole_node {

/// A shared, immutable, serialized PeerMessage.
using FrameBytes = std::shared_ptr<const std::string>;

class Interceptor {
 public:
  virtual ~Interceptor() = default;
  /// Called instead of sending a frame. The interceptor sends the frame, a replacement, or nothing.
  virtual void send(const PublicKey& to, const FrameBytes& frame) = 0;
  /// Returns the frame that the node receives in place of `frame`, or null to drop it.
  virtual FrameBytes on_receive(const PublicKey& from, FrameBytes frame) = 0;
  /// Returns the height to announce in the Hello message, given the real height.
  [[nodiscard]] virtual std::uint64_t advertised_height(std::uint64_t height) = 0;
};

}  // namespace kimberlite::whole_node
