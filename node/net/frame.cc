#include "node/net/frame.h"

#include <algorithm>
#include <utility>

#include "proto/base/assert.h"

namespace kimberlite::net {
namespace {

constexpr std::size_t kLengthBits = 24;
static_assert(kFrameBytesMax < (std::size_t{1} << kLengthBits), "a frame's length leaves the first byte for the kind");

}  // namespace

std::array<char, kFrameHeaderBytes> frame_header(std::size_t length, Segment kind) {
  KIMBERLITE_ASSERT(length > 0 && length <= kFrameBytesMax, "a frame's payload has 1 byte to 4 MiB");
  const std::size_t value = (static_cast<std::size_t>(kind) << kLengthBits) | length;
  std::array<char, kFrameHeaderBytes> header{};
  for (std::size_t i = 0; i < kFrameHeaderBytes; ++i) {
    const std::size_t shift = 8 * (kFrameHeaderBytes - 1 - i);
    header[i] = static_cast<char>((value >> shift) & 0xff);
  }
  return header;
}

std::string& FrameDecoder::payload() {
  if (kind_ == Segment::kEnvelopePiece || kind_ == Segment::kLastEnvelopePiece) return payloads_[1];
  if (kind_ == Segment::kCatchUpPiece || kind_ == Segment::kLastCatchUpPiece) return payloads_[2];
  return payloads_[0];
}

// A header with an unknown kind is read as a whole frame's, whose length is then too large.
Result<void> FrameDecoder::begin_segment() {
  length_ = 0;
  for (const char byte : header_) length_ = (length_ << 8) | static_cast<unsigned char>(byte);
  const std::size_t kind = length_ >> kLengthBits;
  const bool is_known = protocol_ == Protocol::kPaced && kind <= static_cast<std::size_t>(Segment::kReceipt);
  kind_ = is_known ? static_cast<Segment>(kind) : Segment::kFrame;
  if (is_known) length_ -= kind << kLengthBits;
  const std::size_t frame_bytes = length_ == 0 ? 0 : payload().size() + length_;
  if (frame_bytes == 0 || frame_bytes > payload_bytes_max_) {
    return fail(Reason::MALFORMED, "frame.length",
                "a frame (one message between nodes) must have 1 to " + std::to_string(payload_bytes_max_) +
                    " bytes, but this frame's header specifies " + std::to_string(frame_bytes) + " bytes",
                "The peer is faulty or runs an incompatible release.");
  }
  bytes_left_ = kind_ == Segment::kReceipt ? 0 : length_;
  return {};
}

Result<std::optional<std::string>> FrameDecoder::next(std::string_view& input) {
  while (!input.empty()) {
    if (header_bytes_ < kFrameHeaderBytes) {
      const std::size_t taken = std::min(kFrameHeaderBytes - header_bytes_, input.size());
      std::copy_n(input.begin(), taken, header_.begin() + static_cast<std::ptrdiff_t>(header_bytes_));
      input.remove_prefix(taken);
      header_bytes_ += taken;
      if (header_bytes_ < kFrameHeaderBytes) break;
      TRY(begin_segment());
    }
    const std::size_t taken = std::min(bytes_left_, input.size());
    payload().append(input.substr(0, taken));
    input.remove_prefix(taken);
    bytes_left_ -= taken;
    if (bytes_left_ > 0) break;
    header_bytes_ = 0;
    if (kind_ != Segment::kFrame) (kind_ == Segment::kReceipt ? flow_.confirmed : flow_.received) += length_;
    if (kind_ == Segment::kFrame || kind_ == Segment::kLastEnvelopePiece || kind_ == Segment::kLastCatchUpPiece)
      return std::exchange(payload(), {});
  }
  return std::nullopt;
}

bool FrameDecoder::between_frames() const {
  return header_bytes_ == 0 && std::ranges::all_of(payloads_, &std::string::empty);
}

}  // namespace kimberlite::net
