// Groups client addresses by their likely owner, for limits that anonymous clients share. Pure and thread-safe.
#pragma once

#include <boost/asio/ip/address.hpp>

namespace kimberlite::net {

/// Returns the address block that a single client typically controls: an IPv4 address itself, or the first address of
/// an IPv6 /64 network (RFC 6177).
boost::asio::ip::address source_of(const boost::asio::ip::address& address);

}  // namespace kimberlite::net
