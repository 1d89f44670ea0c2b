// Tests the address ranges from which clients may read without an access token.
#include "node/access/reader_addresses.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/host_name.hpp>
#include <boost/asio/ip/tcp.hpp>

namespace kimberlite::access {
namespace {

bool may_read(const std::vector<std::string>& readers, const std::string& caller) {
  return std::ranges::any_of(readers, [&](const std::string& text) {
    return ReaderAddresses::parse(text).value().contains(boost::asio::ip::make_address(caller));
  });
}

TEST(ReaderAddresses, LocalMatchesEveryAddressOfThisMachine) {
  for (const char* loopback : {"127.0.0.1", "127.0.0.2", "::1", "::ffff:127.0.0.1"})
    EXPECT_TRUE(may_read({"local"}, loopback)) << loopback;
  for (const char* other : {"192.0.2.1", "2001:db8::1", "::ffff:192.0.2.1", "0.0.0.0", "::"})
    EXPECT_FALSE(may_read({"local"}, other)) << other;
  boost::asio::io_context context;
  boost::system::error_code none;
  boost::asio::ip::tcp::resolver resolver(context);
  for (const auto& own : resolver.resolve(boost::asio::ip::host_name(), "", none)) {
    const auto address = own.endpoint().address();
    boost::asio::ip::tcp::acceptor binds(context, own.endpoint().protocol());
    // The host name resolves to another machine.
    if (binds.bind(boost::asio::ip::tcp::endpoint(address, 0), none)) continue;
    EXPECT_TRUE(may_read({"local"}, address.to_string())) << address;
  }
}

TEST(ReaderAddresses, MatchesConfiguredAddressesAndNetworks) {
  const std::vector<std::string> readers{"192.0.2.7", "10.2.0.0/16", "2001:db8:1::/48"};
  for (const char* named : {"192.0.2.7", "::ffff:192.0.2.7", "10.2.0.1", "10.2.255.255", "2001:db8:1:2::3"})
    EXPECT_TRUE(may_read(readers, named)) << named;
  for (const char* other : {"192.0.2.8", "10.3.0.1", "2001:db8:2::1", "127.0.0.1", "::a02:1"})
    EXPECT_FALSE(may_read(readers, other)) << other;
}

TEST(ReaderAddresses, RejectsMalformedAddresses) {
  for (const char* text : {"", "localhost", "10.2.0.0/33", "10.2.0.0/", "10.2.0.0/x", "2001:db8::/129", "10.2/16"})
    EXPECT_FALSE(ReaderAddresses::parse(text)) << text;
}

}  // namespace
}  // namespace kimberlite::access
