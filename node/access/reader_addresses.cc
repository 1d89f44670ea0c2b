#include "node/access/reader_addresses.h"

#include <ifaddrs.h>
#include <netinet/in.h>

#include <algorithm>
#include <boost/asio/ip/address_v6.hpp>
#include <cstring>
#include <memory>

#include "proto/base/address_range.h"

namespace kimberlite::access {
namespace {

namespace ip = boost::asio::ip;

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
  out.network_ = parse_address_range(text);
  if (!out.network_) return std::nullopt;
  out.trusts_proxies_ = out.network_->prefix_length() == kIpv6Bits;
  return out;
}

ReaderAddresses ReaderAddresses::local_programs() {
  ReaderAddresses out;
  out.trusts_proxies_ = false;
  return out;
}

bool ReaderAddresses::contains(const ip::address& address) const {
  return network_ ? range_contains(*network_, address) : is_of_this_machine(normalized_address(address));
}

}  // namespace kimberlite::access
