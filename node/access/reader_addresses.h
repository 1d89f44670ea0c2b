// An address range from which clients may read a members-only log without an access token. The operator configures
// these ranges. Thread-safe.
#pragma once

#include <boost/asio/ip/address.hpp>
#include <boost/asio/ip/network_v6.hpp>
#include <optional>
#include <string_view>

namespace kimberlite::access {

class ReaderAddresses {
 public:
  /// Parses "local" (all addresses of this machine), an IP address, or a network such as "10.2.0.0/16". Returns nullopt
  /// for any other text.
  static std::optional<ReaderAddresses> parse(std::string_view text);
  /// Returns the default range, which trusts programs on this machine. It does not trust requests that a local proxy
  /// forwards, because they can come from remote clients.
  static ReaderAddresses local_programs();

  [[nodiscard]] bool contains(const boost::asio::ip::address& address) const;
  /// Returns true if requests that a proxy in this range forwards are trusted too. That requires the operator to have
  /// configured a single address or "local", rather than a network.
  [[nodiscard]] bool trusts_proxies() const { return trusts_proxies_; }

 private:
  std::optional<boost::asio::ip::network_v6> network_;  // Empty for this machine. IPv4 is stored as IPv4-mapped IPv6.
  bool trusts_proxies_ = true;
};

}  // namespace kimberlite::access
