// Decides whether a connection to a node goes through the web proxy that the environment names. Every connection, with
// or without TLS, is a tunnel (HTTP CONNECT). gRPC and libcurl both follow this decision, because they read no_proxy
// differently: gRPC knows no ranges, and neither knows ports. Thread-safe.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "proto/base/explanation.h"
#include "proto/base/http_url.h"

namespace kimberlite::cli {

/// The timeout for finding out whether a route works, in milliseconds.
inline constexpr std::int64_t kRouteProbeTimeoutMs = 3'000;

struct WebProxy {
  HttpAuthority server;
  std::string authorization;  ///< the value of the header Proxy-Authorization, or empty; never print it
};

/// Parses a value of https_proxy: "[http://][USER:PASSWORD@]HOST[:PORT][/]". Returns nullopt for any other text.
std::optional<WebProxy> parse_web_proxy(std::string_view text);

/// Returns true if `server` is this machine's loopback interface, or is listed in `no_proxy`. That list is separated by
/// commas. An entry is a domain with its subdomains, an IP address or "*", each with an optional ":PORT", or a range
/// such as "10.0.0.0/8". Names are not resolved, so addresses and ranges match only a server that is given by address.
bool bypasses_proxy(const HttpAuthority& server, std::string_view no_proxy);

/// Keeps gRPC from applying its own reading of no_proxy after proxy_for() has chosen the proxy. It changes the
/// environment, so call it before any thread starts.
void disable_grpc_proxy_exceptions();

/// Returns the proxy to use for `server`, or nullopt to connect directly. The proxy is that of https_proxy, HTTPS_PROXY
/// or http_proxy. It is not used if it cannot reach the server and this machine can, as with a node in the same
/// building. The first call for a server may take twice kRouteProbeTimeoutMs. REQUIRES: `server` has a port.
std::optional<WebProxy> proxy_for(const HttpAuthority& server);

/// Returns why the proxy could not reach the server at "HOST:PORT" in the last call of proxy_for(), or an empty
/// explanation.
Explanation proxy_failure(const std::string& server);

}  // namespace kimberlite::cli
