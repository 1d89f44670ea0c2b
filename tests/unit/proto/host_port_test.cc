// Tests "host:port" parsing, both for user input and for the canonical form in events.
#include "proto/base/host_port.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "proto/base/formats.h"

namespace kimberlite {
namespace {

TEST(HostPort, ParsesNamesAndAddresses) {
  EXPECT_EQ(parse_host_port("node.example:7000", "listen"), (HostPort{"node.example", 7000}));
  EXPECT_EQ(parse_host_port(" node.example:7000\n", "listen"), (HostPort{"node.example", 7000}));
  EXPECT_EQ(parse_host_port("127.0.0.1:0", "listen"), (HostPort{"127.0.0.1", 0}));
  EXPECT_EQ(parse_host_port("127.0.0.1:07000", "listen"), (HostPort{"127.0.0.1", 7000}));
  EXPECT_EQ(parse_host_port("[2001:db8::1]:65535", "listen"), (HostPort{"2001:db8::1", 65535}));
  EXPECT_EQ(parse_host_port("2001:db8::1:7000", "listen"), (HostPort{"2001:db8::1", 7000}));
  EXPECT_EQ(parse_host_port("2001:db8::1:7000", "listen")->to_string(), "[2001:db8::1]:7000");
}

TEST(HostPort, ErrorNamesTheFieldAndTheFormat) {
  for (const char* text : {"",
                           ":",
                           "host",
                           "host:",
                           ":7000",
                           "host:65536",
                           "host:-1",
                           "host:+1",
                           "host:7 0",
                           "ho st:7",
                           "host:0x10",
                           "2001:db8::1",
                           "::1",
                           "[2001:db8::1]",
                           "[]:7000",
                           "[host:7000",
                           "host]:7000",
                           "a[b]:7",
                           "http://host:7000",
                           "host:7000/path"}) {
    const auto parsed = parse_host_port(text, "peers[3].address");
    ASSERT_FALSE(parsed.has_value()) << text;
    EXPECT_EQ(parsed.error().reason, Reason::BAD_CONFIGURATION);
    EXPECT_EQ(parsed.error().field, "peers[3].address");
    EXPECT_THAT(parsed.error().message.text(), ::testing::HasSubstr("Write the address as HOST:PORT, such as")) << text;
  }
}

// The ledger's rules depend on this function, so its results must never change.
TEST(HostPort, EventsRequireTheCanonicalForm) {
  for (const char* text : {"node.example:7000", "1.2.3.4:1", "[2001:db8::1]:65535", "[a]:7", "x!:7"})
    EXPECT_TRUE(is_host_port(text)) << text;
  for (const char* text : {"host:0", "host:07", "::1:7", " host:7", "host:7 ", "h\u00F6st:7", "[]:7", "[a:7", "a]:7",
                           "[::1]", "a/b:7", "host:123456"})
    EXPECT_FALSE(is_host_port(text)) << text;
  EXPECT_TRUE(is_host_port(std::string(255, 'h') + ":7"));
  EXPECT_FALSE(is_host_port(std::string(256, 'h') + ":7"));
}

}  // namespace
}  // namespace kimberlite
