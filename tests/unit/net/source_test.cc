// Tests how source_of groups client addresses.
#include "node/net/source.h"

#include <gtest/gtest.h>

namespace kimberlite::net {
namespace {

using boost::asio::ip::make_address;

TEST(Source, Ipv4AddressIsItsOwnSource) {
  EXPECT_EQ(source_of(make_address("192.0.2.7")), make_address("192.0.2.7"));
  EXPECT_EQ(source_of(make_address("::ffff:192.0.2.7")), make_address("192.0.2.7"));
}

TEST(Source, Ipv6AddressesAreGroupedBy64BitPrefix) {
  EXPECT_EQ(source_of(make_address("2001:db8:1:2:3:4:5:6")), make_address("2001:db8:1:2::"));
  EXPECT_NE(source_of(make_address("2001:db8:1:3::1")), source_of(make_address("2001:db8:1:2::1")));
}

}  // namespace
}  // namespace kimberlite::net
