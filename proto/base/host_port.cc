#include "proto/base/host_port.h"

#include <arpa/inet.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cstddef>

#include "proto/base/formats.h"

namespace kimberlite {
namespace {

constexpr std::string_view kBlanks = " \t\r\n";

/// Returns true if the text is syntactically a possible host. It does not resolve the name.
bool may_be_host(std::string_view host) {
  return !host.empty() && host.find_first_of("/[]") == std::string_view::npos &&
         std::ranges::none_of(host, [](char c) { return (c >= '\0' && c <= ' ') || c == '\x7f'; });
}

}  // namespace

bool is_ipv6(std::string_view host) {
  std::array<char, sizeof(in6_addr)> address{};
  return !host.contains('\0') && inet_pton(AF_INET6, std::string(host).c_str(), address.data()) == 1;
}

std::string HostPort::to_string() const {
  return (host.contains(':') ? "[" + host + "]" : host) + ":" + std::to_string(port);
}

Result<HostPort> parse_host_port(std::string_view text, std::string_view field) {
  const auto refuse = [&](std::string_view why) {
    return fail(Reason::BAD_CONFIGURATION, std::string(field), quoted_excerpt(text).append(" ").append(why),
                "Write the address as HOST:PORT, such as node.example:7000, 192.0.2.1:7000 or [2001:db8::1]:7000.");
  };
  std::string_view typed = text.substr(std::min(text.find_first_not_of(kBlanks), text.size()));
  typed = typed.substr(0, typed.find_last_not_of(kBlanks) + 1);
  if (typed.contains("://")) return refuse("is a URL, not a host and port");
  const std::size_t colon = typed.rfind(':');
  if (colon == std::string_view::npos || typed.ends_with(']')) return refuse("has no port");
  std::string_view host = typed.substr(0, colon);
  const std::string_view digits = typed.substr(colon + 1);
  const bool in_brackets = host.size() > 2 && host.starts_with('[') && host.ends_with(']');
  if (in_brackets)
    host = host.substr(1, host.size() - 2);
  else if (host.contains(':') && !is_ipv6(host))
    return refuse("is not a valid host followed by a port");
  if (!may_be_host(host)) return refuse("has no valid host");
  HostPort address{std::string(host), 0};
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), address.port);
  if (error != std::errc() || end != digits.data() + digits.size())
    return refuse("does not end with a port number from 1 to 65535");
  return address;
}

}  // namespace kimberlite
