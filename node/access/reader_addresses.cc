#include "node/access/reader_addresses.h"

#include <ifaddrs.h>
#include <netinet/in.h>

#include <algorithm>
#include <boost/asio/ip/address_v6.hpp>
#include <charconv>
#include <cstring>
#include <memory>
#include <string>

namespace kimberlite::access {
namespace {

namespace ip = boost::asio::ip;

constexpr unsigned short kBitsOfV6 = 128;
constexpr unsigned short kBitsBeforeV4 = 96;  // The prefix length of an IPv4-mapped IPv6 address.

/// Converts an address to IPv6, mapping IPv4, so that addresses from any kind of socket can be compared.
ip::address_v6 normalized_address(const ip::address& address) {
  if (address.is_v4()) return ip::make_address_v6(ip::v4_mapped, address.to_v4());
  const auto bytes = address.to_v6().to_bytes();
  return ip::address_v6(bytes);  // Drops the scope id of a link-local address.
}

bool is_loopback(const ip::address_v6& address) {
  return address.is_v4_mapped() ? ip::make_address_v4(ip::v4_mapped, address).is_loopback() : address.is_loopback();
}

std::optional<ip::address_v6> address_of(const sockaddr* socket) {
  if (socket == nullptr) return std::nullopt;
  if (socket->sa_family == AF_INET) {
    sockaddr_in v4{};
    std::memcpy(&v4, socket, sizeof v4);
    return normalized_address(ip::address_v4(ntohl(v4.sin_addr.s_addr)));
  }
  if (socket->sa_family != AF_INET6) return std::nullopt;
  sockaddr_in6 v6{};
  std::memcpy(&v6, socket, sizeof v6);
  ip::address_v6::bytes_type bytes{};
  std::memcpy(bytes.data(), &v6.sin6_addr, bytes.size());
  return ip::address_v6(bytes);
}

/// Returns true for a loopback address or an interface address of this machine. A local client can connect from either.
/// The interfaces are listed on every call, because their addresses can change.
bool is_of_this_machine(const ip::address_v6& address) {
  if (is_loopback(address)) return true;
  ifaddrs* list = nullptr;
  if (getifaddrs(&list) != 0) return false;
  const std::unique_ptr<ifaddrs, decltype(&freeifaddrs)> owner(list, freeifaddrs);
  for (const ifaddrs* one = list; one != nullptr; one = one->ifa_next)
    if (address_of(one->ifa_addr) == address) return true;
  return false;
}

}  // namespace

std::optional<ReaderAddresses> ReaderAddresses::parse(std::string_view text) {
  ReaderAddresses out;
  if (text == "local") return out;
  const std::size_t slash = text.find('/');
  boost::system::error_code error;
  const auto address = ip::make_address(std::string(text.substr(0, slash)), error);
  if (error) return std::nullopt;
  const unsigned short before = address.is_v4() ? kBitsBeforeV4 : 0;
  unsigned short bits = kBitsOfV6 - before;
  if (slash != std::string_view::npos) {
    const std::string_view digits = text.substr(slash + 1);
    const auto [end, wrong] = std::from_chars(digits.data(), digits.data() + digits.size(), bits);
    if (wrong != std::errc() || end != digits.data() + digits.size() || bits > kBitsOfV6 - before) return std::nullopt;
  }
  out.network_ =
      ip::make_network_v6(normalized_address(address), static_cast<unsigned short>(before + bits)).canonical();
  out.trusts_proxies_ = before + bits == kBitsOfV6;
  return out;
}

ReaderAddresses ReaderAddresses::local_programs() {
  ReaderAddresses out;
  out.trusts_proxies_ = false;
  return out;
}

bool ReaderAddresses::contains(const ip::address& address) const {
  const ip::address_v6 one = normalized_address(address);
  if (!network_) return is_of_this_machine(one);
  return ip::make_network_v6(one, network_->prefix_length()).canonical() == *network_;
}

}  // namespace kimberlite::access
