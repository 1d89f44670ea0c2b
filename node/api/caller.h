// Determines a client's IP address from gRPC peer names and HTTP proxy headers. Pure functions; thread-safe.
#pragma once

#include <array>
#include <boost/asio/ip/address.hpp>
#include <string_view>

namespace kimberlite::api {

/// Lower-case names of the headers that mark a request as forwarded by a proxy.
inline constexpr std::array<std::string_view, 6> kProxyHeaders{
    "forwarded", "via", "x-forwarded-for", "x-forwarded-host", "x-forwarded-proto", "x-real-ip"};

/// Returns the IP address in a string from ServerContext::peer(), such as "ipv4:192.0.2.1:4000" or
/// "ipv6:%5B2001:db8::1%5D:4000". Returns 0.0.0.0 if the string has no address.
boost::asio::ip::address parse_peer_address(std::string_view peer);

/// Returns the client address to use for rate limits. This is normally the connection's address, `caller`. A loopback
/// or private address is trusted to be the operator's proxy, so in that case the result is the last address in
/// `forwarded_for` (the X-Forwarded-For header).
boost::asio::ip::address client_address(const boost::asio::ip::address& caller, std::string_view forwarded_for);

}  // namespace kimberlite::api
