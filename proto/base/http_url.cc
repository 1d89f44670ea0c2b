#include "proto/base/http_url.h"

#include <algorithm>
#include <utility>

#include "proto/base/host_port.h"

namespace kimberlite {
namespace {

constexpr std::string_view kSchemeEnd = "://";
/// Characters that a host name may contain besides letters and digits.
constexpr std::string_view kNameMarks = "-._~!$&'()*+,;=%";

char lower(char c) {
  return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
}

bool is_visible(char c) {
  return c > ' ' && c <= '~';
}

// Returns true if the host has only characters that RFC 3986 allows in a registered name.
bool is_name(std::string_view host) {
  return std::ranges::all_of(host, [](char c) {
    return (lower(c) >= 'a' && lower(c) <= 'z') || (c >= '0' && c <= '9') ||
           kNameMarks.find(c) != std::string_view::npos;
  });
}

}  // namespace

std::string HttpAuthority::to_string() const {
  const bool ipv6 = host.find(':') != std::string::npos;
  return (ipv6 ? "[" + host + "]" : host) + (port.empty() ? "" : ":" + port);
}

std::optional<HttpAuthority> parse_http_authority(std::string_view text) {
  constexpr std::string_view kAnyPort = ":80";
  if (text.empty()) return HttpAuthority{};
  const bool in_brackets = text.starts_with('[');
  const bool has_port = text.find(':', in_brackets ? text.find(']') : 0) != std::string_view::npos;
  const auto address = parse_host_port(std::string(text).append(has_port ? "" : kAnyPort), {});
  if (!address || address->port == 0 || !std::ranges::all_of(text, is_visible)) return std::nullopt;
  if (in_brackets ? !is_ipv6(address->host) : !is_name(address->host)) return std::nullopt;
  return HttpAuthority{address->host, has_port ? std::to_string(address->port) : ""};
}

std::optional<HttpUrl> parse_http_url(std::string_view text) {
  const std::size_t scheme_end = text.find(kSchemeEnd);
  if (scheme_end == std::string_view::npos) return std::nullopt;
  std::string scheme(text.substr(0, scheme_end));
  std::ranges::transform(scheme, scheme.begin(), lower);
  text.remove_prefix(scheme_end + kSchemeEnd.size());
  const std::size_t server_end = std::min(text.find_first_of("/?"), text.size());
  auto server = parse_http_authority(text.substr(0, server_end));
  std::string target(text.substr(server_end));
  const bool whole = std::ranges::all_of(target, is_visible) && target.find('#') == std::string::npos;
  if ((scheme != "http" && scheme != "https") || !server || server->host.empty() || !whole) return std::nullopt;
  if (!target.starts_with('/')) target.insert(0, "/");
  return HttpUrl{std::move(scheme), *std::move(server), std::move(target)};
}

}  // namespace kimberlite
