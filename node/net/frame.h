// Framing on a peer connection: a 4-byte big-endian length followed by the payload. Does no I/O. A decoder holds at
// most one incomplete frame, and allocates memory for the bytes received, not for the announced length. Not
// thread-safe.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "node/net/peer_network.h"
#include "proto/base/error.h"

namespace kimberlite::net {

inline constexpr std::size_t kFrameHeaderBytes = 4;

/// Returns the length prefix for a payload. REQUIRES: payload_bytes is between 1 and kFrameBytesMax.
std::array<char, kFrameHeaderBytes> frame_header(std::size_t payload_bytes);

/// Splits a byte stream into frame payloads.
class FrameDecoder {
 public:
  /// The decoder rejects payloads longer than `payload_bytes_max`, which must be at most kFrameBytesMax.
  explicit FrameDecoder(std::size_t payload_bytes_max) : payload_bytes_max_(payload_bytes_max) {}

  /// Consumes bytes from the front of `input`. Returns the next complete payload, or nullopt when the input is
  /// exhausted. Fails with MALFORMED if a length is zero or above the limit; do not use the decoder after that.
  Result<std::optional<std::string>> next(std::string_view& input);

  /// Sets the size limit for frames whose header has not been read yet.
  void set_payload_bytes_max(std::size_t bytes) { payload_bytes_max_ = bytes; }
  /// Returns false while a frame is incomplete. A connection that closes at that point was truncated.
  [[nodiscard]] bool between_frames() const { return header_bytes_ == 0; }

 private:
  std::size_t payload_bytes_max_;
  std::array<char, kFrameHeaderBytes> header_{};
  std::size_t header_bytes_{};
  std::size_t payload_bytes_{};
  std::string payload_;
};

}  // namespace kimberlite::net
