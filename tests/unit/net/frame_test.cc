// Tests the frame decoder on whole, split and coalesced frames, and on invalid lengths.
#include "node/net/frame.h"

#include <gtest/gtest.h>
#include <rapidcheck.h>

#include <string>
#include <vector>

#include "tests/unit/net/raw_peer.h"
#include "tests/world/must.h"

namespace kimberlite::net {
namespace {

TEST(Frame, HeaderIsBigEndian) {
  const auto header = frame_header(0x00010203);
  EXPECT_EQ(std::string(header.data(), header.size()), std::string("\x00\x01\x02\x03", 4));
}

TEST(Frame, LimitIsFourMebibytesInclusive) {
  FrameDecoder decoder(kFrameBytesMax);
  const std::string payload(kFrameBytesMax, 'x');
  const std::string bytes = framed(payload);
  std::string_view input = bytes;
  const auto read = decoder.next(input);
  ASSERT_TRUE(read.has_value());
  ASSERT_TRUE(read->has_value());
  EXPECT_EQ(**read, payload);
  EXPECT_TRUE(decoder.between_frames());
}

TEST(Frame, OneByteAboveTheLimitIsRefused) {
  FrameDecoder decoder(kFrameBytesMax);
  std::string_view input("\x00\x40\x00\x01", 4);
  const Error error = test::error_of(decoder.next(input));
  EXPECT_EQ(error.reason, Reason::MALFORMED);
  EXPECT_EQ(error.field, "frame.length");
  EXPECT_NE(error.message.text().find("4194305"), std::string::npos) << error.message.text();
}

TEST(Frame, LengthWithTheTopBitSetIsRefused) {
  FrameDecoder decoder(kFrameBytesMax);
  std::string_view input("\xff\xff\xff\xff", 4);
  EXPECT_FALSE(decoder.next(input).has_value());
}

TEST(Frame, ZeroLengthIsRefused) {
  FrameDecoder decoder(kFrameBytesMax);
  std::string_view input("\x00\x00\x00\x00", 4);
  EXPECT_EQ(test::error_of(decoder.next(input)).reason, Reason::MALFORMED);
}

std::string segment(Segment kind, const std::string& payload) {
  const auto header = frame_header(payload.size(), kind);
  return std::string(header.data(), header.size()) + (kind == Segment::kReceipt ? "" : payload);
}

TEST(Frame, InterleavedPiecesAreJoinedByPriority) {
  const std::string bytes = segment(Segment::kCatchUpPiece, "ra") + segment(Segment::kEnvelopePiece, "enve") +
                            framed("vote") + segment(Segment::kReceipt, "12345") +
                            segment(Segment::kLastEnvelopePiece, "lope") + segment(Segment::kLastCatchUpPiece, "nge");
  for (std::size_t step = 1; step <= bytes.size(); ++step) {
    FrameDecoder decoder(kFrameBytesMax, Protocol::kPaced);
    std::vector<std::string> payloads;
    for (std::size_t at = 0; at < bytes.size(); at += step) {
      std::string_view input = std::string_view(bytes).substr(at, step);
      while (auto payload = decoder.next(input).value()) payloads.push_back(*payload);
      EXPECT_EQ(decoder.between_frames(), at + step >= bytes.size());
    }
    EXPECT_EQ(payloads, (std::vector<std::string>{"vote", "envelope", "range"}));
    const FlowReport flow = decoder.take_flow();
    EXPECT_EQ(flow.received, 13U);
    EXPECT_EQ(flow.confirmed, 5U);
  }
}

TEST(Frame, PiecesTogetherMayNotExceedTheLimit) {
  FrameDecoder decoder(4, Protocol::kPaced);
  const std::string bytes = segment(Segment::kCatchUpPiece, "abc") + segment(Segment::kCatchUpPiece, "de");
  std::string_view input = bytes;
  EXPECT_EQ(test::error_of(decoder.next(input)).reason, Reason::MALFORMED);
}

TEST(Frame, KindThatTheProtocolLacksIsRefused) {
  const std::string piece = segment(Segment::kLastEnvelopePiece, "a");
  std::string_view input = piece;
  EXPECT_EQ(test::error_of(FrameDecoder(kFrameBytesMax).next(input)).reason, Reason::MALFORMED);
  input = std::string_view("\x06\x00\x00\x01", 4);
  EXPECT_EQ(test::error_of(FrameDecoder(kFrameBytesMax, Protocol::kPaced).next(input)).reason, Reason::MALFORMED);
}

TEST(Frame, PartialFrameIsBufferedUntilComplete) {
  const std::string bytes = framed("abcd");
  for (std::size_t cut = 1; cut < bytes.size(); ++cut) {
    FrameDecoder decoder(kFrameBytesMax);
    std::string_view first = std::string_view(bytes).substr(0, cut);
    EXPECT_FALSE(decoder.next(first).value().has_value()) << cut;
    EXPECT_TRUE(first.empty());
    EXPECT_FALSE(decoder.between_frames()) << cut;
    std::string_view rest = std::string_view(bytes).substr(cut);
    EXPECT_EQ(decoder.next(rest).value(), "abcd") << cut;
    EXPECT_TRUE(decoder.between_frames());
  }
}

TEST(Frame, AnySplitOfStreamGivesSameFrames) {
  const bool holds = rc::check("frames survive any cutting", [] {
    const auto payloads = *rc::gen::container<std::vector<std::string>>(
        rc::gen::nonEmpty(rc::gen::container<std::string>(rc::gen::arbitrary<char>())));
    const auto cuts =
        *rc::gen::nonEmpty(rc::gen::container<std::vector<std::size_t>>(rc::gen::inRange<std::size_t>(1, 9)));
    std::string bytes;
    for (const std::string& payload : payloads) bytes += framed(payload);
    FrameDecoder decoder(kFrameBytesMax);
    std::vector<std::string> read;
    std::string_view rest = bytes;
    for (std::size_t i = 0; !rest.empty(); ++i) {
      std::string_view piece = rest.substr(0, cuts[i % cuts.size()]);
      rest.remove_prefix(piece.size());
      for (auto payload = decoder.next(piece).value(); payload; payload = decoder.next(piece).value())
        read.push_back(*payload);
    }
    RC_ASSERT(read == payloads);
    RC_ASSERT(decoder.between_frames());
  });
  EXPECT_TRUE(holds);
}

}  // namespace
}  // namespace kimberlite::net
