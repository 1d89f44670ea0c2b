// Framing on a peer connection (README.md). The stream consists of segments, each with a 4-byte header: one byte for
// the kind, and a big-endian length. Does no I/O. A decoder holds at most three incomplete frames, and allocates memory
// for the bytes received, not for the announced length. Not thread-safe.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "node/net/peer_network.h"
#include "proto/base/error.h"

namespace kimberlite::net {

inline constexpr std::size_t kFrameHeaderBytes = 4;

/// The kinds of segment. Protocol::kWholeFrames has only the first.
enum class Segment : std::uint8_t {
  kFrame,
  kEnvelopePiece,
  kLastEnvelopePiece,
  kCatchUpPiece,
  kLastCatchUpPiece,
  kReceipt,  ///< has no payload; its length is the payload of the pieces that arrived since the last receipt
};

/// Returns a segment's header. REQUIRES: `length` is between 1 and kFrameBytesMax.
std::array<char, kFrameHeaderBytes> frame_header(std::size_t length, Segment kind = Segment::kFrame);

/// What a part of the incoming stream means for the outgoing one, in bytes of pieces.
struct FlowReport {
  std::size_t received{};   ///< arrived from the peer, which awaits a receipt
  std::size_t confirmed{};  ///< arrived at the peer, according to its receipts
};

/// Splits a byte stream into frame payloads.
class FrameDecoder {
 public:
  /// The decoder rejects payloads longer than `payload_bytes_max`, which must be at most kFrameBytesMax.
  explicit FrameDecoder(std::size_t payload_bytes_max, Protocol protocol = Protocol::kWholeFrames)
      : payload_bytes_max_(payload_bytes_max), protocol_(protocol) {}

  /// Consumes bytes from the front of `input`. Returns the next complete payload, or nullopt when the input is
  /// exhausted. Fails with MALFORMED if the protocol has no such kind of segment, a length is zero, or a frame exceeds
  /// the limit. Do not use the decoder after that.
  Result<std::optional<std::string>> next(std::string_view& input);
  /// Returns the pieces and receipts that were decoded since the last call.
  FlowReport take_flow() { return std::exchange(flow_, {}); }

  /// Returns false while a frame is incomplete. A connection that closes at that point was truncated.
  [[nodiscard]] bool between_frames() const;

 private:
  Result<void> begin_segment();
  [[nodiscard]] std::string& payload();

  std::size_t payload_bytes_max_;
  Protocol protocol_;
  std::array<char, kFrameHeaderBytes> header_{};
  std::size_t header_bytes_{};
  Segment kind_{};
  std::size_t length_{};
  std::size_t bytes_left_{};             // of the current segment's payload
  std::array<std::string, 3> payloads_;  // the incomplete whole frame, envelope frame and catch-up frame
  FlowReport flow_;
};

}  // namespace kimberlite::net
