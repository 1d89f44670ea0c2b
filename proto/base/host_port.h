// Parses and formats network addresses of the form "host:port". Thread-safe: pure.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "proto/base/error.h"

namespace kimberlite {

struct HostPort {
  std::string host;      ///< a host name or IP address; IPv6 without brackets
  std::uint16_t port{};  ///< 0 lets a listener choose any free port
  friend bool operator==(const HostPort&, const HostPort&) = default;

  /// Formats the address as "node.example:7000" or "[2001:db8::1]:7000".
  [[nodiscard]] std::string to_string() const;
};

/// Parses "node.example:7000", "192.0.2.1:7000" or "[2001:db8::1]:7000". If an IPv6 address has no brackets, its last
/// group is the port. Fails with BAD_CONFIGURATION and a message that shows the correct format. The argument `field`
/// becomes the error's field.
Result<HostPort> parse_host_port(std::string_view text, std::string_view field);
/// Returns true for a numeric IPv6 address without brackets.
bool is_ipv6(std::string_view host);

}  // namespace kimberlite
