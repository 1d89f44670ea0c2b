// Ranges of IP addresses. IPv4 is represented as IPv4-mapped IPv6, so that addresses from any kind of socket can be
// compared. Thread-safe: pure.
#pragma once

#include <boost/asio/ip/address.hpp>
#include <boost/asio/ip/address_v6.hpp>
#include <boost/asio/ip/network_v6.hpp>
#include <charconv>
#include <optional>
#include <string>
#include <string_view>

namespace kimberlite {

inline constexpr unsigned short kIpv6Bits = 128;
inline constexpr unsigned short kIpv4Bits = 32;

/// Converts an address to IPv6, and drops the scope id of a link-local address.
inline boost::asio::ip::address_v6 normalized_address(const boost::asio::ip::address& address) {
  namespace ip = boost::asio::ip;
  if (address.is_v4()) return ip::make_address_v6(ip::v4_mapped, address.to_v4());
  return ip::address_v6(address.to_v6().to_bytes());
}

/// Parses an IP address, or a network such as "10.2.0.0/16". Returns nullopt for any other text.
inline std::optional<boost::asio::ip::network_v6> parse_address_range(std::string_view text) {
  const std::size_t slash = text.find('/');
  boost::system::error_code error;
  const auto address = boost::asio::ip::make_address(std::string(text.substr(0, slash)), error);
  if (error) return std::nullopt;
  const unsigned short bits_max = address.is_v4() ? kIpv4Bits : kIpv6Bits;
  unsigned short bits = bits_max;
  if (slash != std::string_view::npos) {
    const std::string_view digits = text.substr(slash + 1);
    const auto [end, wrong] = std::from_chars(digits.data(), digits.data() + digits.size(), bits);
    if (wrong != std::errc() || end != digits.data() + digits.size() || bits > bits_max) return std::nullopt;
  }
  const auto prefix_bits = static_cast<unsigned short>(kIpv6Bits - bits_max + bits);
  return boost::asio::ip::make_network_v6(normalized_address(address), prefix_bits).canonical();
}

/// REQUIRES: `range` is a result of parse_address_range().
inline bool range_contains(const boost::asio::ip::network_v6& range, const boost::asio::ip::address& address) {
  return boost::asio::ip::make_network_v6(normalized_address(address), range.prefix_length()).canonical() == range;
}

}  // namespace kimberlite
