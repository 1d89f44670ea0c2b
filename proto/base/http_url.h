// Parses HTTP and HTTPS URLs (RFC 3986). Thread-safe: pure.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace kimberlite {

/// The host and optional port of a URL: "host:port", "192.0.2.1" or "[2001:db8::1]:7300".
struct HttpAuthority {
  std::string host;  ///< an IPv6 address has no brackets here
  std::string port;  ///< decimal, 1 to 65535; empty if not given
  friend bool operator==(const HttpAuthority&, const HttpAuthority&) = default;

  /// Formats the authority as in a URL, with the port if there is one.
  [[nodiscard]] std::string to_string() const;
};

/// A parsed URL of the form "http://host:port/path?query".
struct HttpUrl {
  std::string scheme;  ///< "http" or "https"
  HttpAuthority server;
  std::string target;  ///< path and query, as in a request line; begins with "/"
  friend bool operator==(const HttpUrl&, const HttpUrl&) = default;
};

/// Parses a host with an optional port. Returns nullopt if the text is invalid or includes a user name.
std::optional<HttpAuthority> parse_http_authority(std::string_view text);
/// Parses an absolute HTTP or HTTPS URL. Returns nullopt if the text is invalid or has a fragment.
std::optional<HttpUrl> parse_http_url(std::string_view text);

}  // namespace kimberlite
