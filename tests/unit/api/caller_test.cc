// Tests how a client's address is derived from gRPC peer names and from X-Forwarded-For.
#include "node/api/caller.h"

#include <gtest/gtest.h>

namespace kimberlite::api {
namespace {

TEST(Caller, ParsesIpv4AndIpv6Peers) {
  EXPECT_EQ(parse_peer_address("ipv4:192.0.2.7:41000").to_string(), "192.0.2.7");
  EXPECT_EQ(parse_peer_address("ipv6:%5B2001:db8::7%5D:41000").to_string(), "2001:db8::7");
  EXPECT_EQ(parse_peer_address("ipv6:[2001:db8::7]:41000").to_string(), "2001:db8::7");
}

TEST(Caller, UnparsablePeerGivesUnspecifiedAddress) {
  for (const char* peer : {"", "unix:/run/kimberlite.sock", "ipv4:", "ipv4:nonsense:1", "ipv6:]["})
    EXPECT_TRUE(parse_peer_address(peer).is_unspecified()) << peer;
}

TEST(ClientAddress, TrustsForwardedForOnlyFromPrivateAddresses) {
  const auto client_of = [](const char* caller, const char* forwarded_for) {
    return client_address(boost::asio::ip::make_address(caller), forwarded_for).to_string();
  };
  for (const char* proxy :
       {"127.0.0.1", "::1", "::ffff:127.0.0.1", "10.2.0.7", "172.16.3.4", "192.168.1.1", "fd12::7"}) {
    EXPECT_EQ(client_of(proxy, "203.0.113.9"), "203.0.113.9") << proxy;
    EXPECT_EQ(client_of(proxy, "192.0.2.1, 203.0.113.9"), "203.0.113.9") << "the client can forge earlier entries";
    EXPECT_EQ(client_of(proxy, ""), proxy);
    EXPECT_EQ(client_of(proxy, "unknown"), proxy);
  }
  for (const char* outsider : {"198.51.100.7", "172.32.0.1", "2001:db8::7"})
    EXPECT_EQ(client_of(outsider, "203.0.113.9"), outsider) << "a public client must not choose its own address";
}

}  // namespace
}  // namespace kimberlite::api
