// Tests the content of the Hello message and each reason for refusing one.
#include "node/net/hello.h"

#include <gtest/gtest.h>

#include <limits>

#include "kimberlite/v1/peer.pb.h"
#include "proto/base/release.h"
#include "proto/messages/strict.h"
#include "tests/world/must.h"

namespace kimberlite::net {
namespace {

const Digest kOurs = sha256("our network");
const Digest kTheirs = sha256("their network");
constexpr TimeMs kNow{1'000'000};

TEST(Hello, RoundTrips) {
  const auto hello = read_hello(encode_hello(kOurs, node_software(), TimeMs{1'002'500}, 77), kOurs, kNow);
  ASSERT_TRUE(hello.has_value()) << hello.error().to_string();
  EXPECT_EQ(hello->software, node_software());
  EXPECT_EQ(hello->clock_offset_ms, 2500);
  EXPECT_EQ(hello->final_height, 77U);
}

TEST(Hello, FitsItsLimitWithTheLongestText) {
  EXPECT_LE(encode_hello(kOurs, std::string(kTextBytesMax, 'x'), kNow, ~std::uint64_t{0}).size(), kHelloBytesMax);
}

TEST(Hello, OtherChainIsRefusedNamingBoth) {
  const auto hello = read_hello(encode_hello(kTheirs, "x", kNow, 0), kOurs, kNow);
  ASSERT_FALSE(hello.has_value());
  EXPECT_EQ(hello.error().reason, Reason::WRONG_NETWORK);
  EXPECT_EQ(hello.error().field, "hello.chain_id");
  EXPECT_NE(hello.error().message.text().find(kOurs.hex()), std::string::npos);
  EXPECT_NE(hello.error().message.text().find(kTheirs.hex()), std::string::npos);
}

/// Returns a serialised Hello, modified by `alter`.
std::string altered(const std::function<void(v1::Hello&)>& alter) {
  v1::PeerMessage message;
  EXPECT_TRUE(message.ParseFromString(encode_hello(kOurs, node_software(), kNow, 1)));
  alter(*message.mutable_hello());
  return serialize_canonical(message);
}

TEST(Hello, OtherProtocolIsRefusedNamingBoth) {
  const auto hello = read_hello(altered([](v1::Hello& h) { h.set_protocol(2); }), kOurs, kNow);
  ASSERT_FALSE(hello.has_value());
  EXPECT_EQ(hello.error().reason, Reason::WRONG_NETWORK);
  EXPECT_EQ(hello.error().field, "hello.protocol");
  EXPECT_NE(hello.error().message.text().find("the peer uses protocol version 2"), std::string::npos);
  EXPECT_NE(hello.error().message.text().find("this node uses version 1"), std::string::npos);
}

/// Returns the message with which a Hello that has this software text is refused, or "" if it is accepted.
std::string release_refusal(const std::string& software) {
  const auto hello = read_hello(encode_hello(kOurs, software, kNow, 0), kOurs, kNow);
  if (hello) return "";
  EXPECT_EQ(hello.error().reason, Reason::RELEASE_TOO_OLD) << software;
  return hello.error().message.text();
}

TEST(Hello, PreviousAndAllLaterReleasesAreAccepted) {
  const std::string previous = "kimberlited " + std::string(oldest_supported_release());
  for (const std::string& software :
       {software_with_rules(previous, 5), node_software(), std::string("kimberlited 0.100.0, rules 9"),
        std::string("kimberlited 10.0.0-rc1")})
    EXPECT_EQ(release_refusal(software), "") << software;
}

TEST(Hello, OlderReleaseIsRefusedNamingBoth) {
  EXPECT_TRUE(release_refusal("kimberlited 0.1.0").contains("runs release 0.1.0"));
  const std::string message = release_refusal("kimberlited 0.4.10, rules 4");
  EXPECT_TRUE(message.contains("runs release 0.4.10")) << message;
  EXPECT_TRUE(message.contains(std::string(oldest_supported_release()) + " or later")) << message;
}

TEST(Hello, PeerThatStatesNoReleaseIsRefused) {
  for (const char* software : {"", "kimberlited ", "kimberlited 9.9", "kimberlited 9.9.x", "kimberlited -9.9.9",
                               "kimberlited 99999999999.0.0", "other 9.9.9"})
    EXPECT_TRUE(release_refusal(software).contains("does not state its release")) << software;
}

TEST(Hello, ChainIdOfAnotherLengthIsRefused) {
  const auto hello = read_hello(altered([](v1::Hello& h) { h.set_chain_id("short"); }), kOurs, kNow);
  ASSERT_FALSE(hello.has_value());
  EXPECT_EQ(hello.error().reason, Reason::FIELD_OUT_OF_RANGE);
  EXPECT_EQ(hello.error().field, "hello.chain_id");
}

TEST(Hello, ClockBefore1970IsRefused) {
  const auto bytes = altered([](v1::Hello& h) { h.set_clock_ms(std::numeric_limits<std::int64_t>::min()); });
  const auto hello = read_hello(bytes, kOurs, kNow);
  ASSERT_FALSE(hello.has_value());
  EXPECT_EQ(hello.error().reason, Reason::FIELD_OUT_OF_RANGE);
  EXPECT_EQ(hello.error().field, "hello.clock_ms");
}

TEST(Hello, FarFutureClockIsAcceptedAndMeasured) {
  constexpr std::int64_t kLatest = std::numeric_limits<std::int64_t>::max();
  const auto hello = read_hello(altered([](v1::Hello& h) { h.set_clock_ms(kLatest); }), kOurs, kNow);
  ASSERT_TRUE(hello.has_value());
  EXPECT_EQ(hello->clock_offset_ms, kLatest - kNow.value);
}

TEST(Hello, AnotherMessageIsRefused) {
  v1::PeerMessage message;
  message.mutable_block_request()->set_digest(kOurs.view().data(), Digest::kSize);
  EXPECT_EQ(test::error_of(read_hello(serialize_canonical(message), kOurs, kNow)).reason, Reason::MALFORMED);
}

TEST(Hello, BytesThatAreNoMessageAreRefused) {
  EXPECT_FALSE(read_hello("GET / HTTP/1.1\r\n\r\n", kOurs, kNow).has_value());
  EXPECT_FALSE(read_hello("", kOurs, kNow).has_value());
}

TEST(Hello, TrailingUnknownFieldIsRefused) {
  EXPECT_EQ(test::error_of(
                read_hello(encode_hello(kOurs, node_software(), kNow, 1) + std::string("\xfa\x07\x00", 3), kOurs, kNow))
                .reason,
            Reason::UNKNOWN_FIELD);
}

}  // namespace
}  // namespace kimberlite::net
