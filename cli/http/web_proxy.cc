#include "cli/http/web_proxy.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <boost/asio/ip/address.hpp>
#include <cstdlib>
#include <initializer_list>
#include <map>
#include <mutex>
#include <utility>
#include <vector>

#include "cli/http/http_client.h"
#include "proto/base/address_range.h"
#include "proto/base/encoding.h"
#include "proto/base/percent_encoding.h"

namespace kimberlite::cli {
namespace {

constexpr std::string_view kProxyScheme = "http://";
constexpr const char* kDefaultProxyPort = "80";
constexpr const char* kLoopbackEntries = "localhost,127.0.0.0/8,::1,";

/// What is known about the way to one server.
struct Route {
  std::optional<bool> uses_proxy;  ///< nullopt while neither way has worked
  Explanation failure;
};

struct Routes {
  std::mutex mutex;
  std::map<std::string, Route> by_server;
};

Routes& process_routes() {
  static Routes routes;
  return routes;
}

std::string_view first_variable(std::initializer_list<const char*> names) {
  for (const char* name : names)
    if (const char* value = std::getenv(name); value != nullptr && *value != '\0') return value;
  return {};
}

Route probe_route(const HttpAuthority& server, const WebProxy& proxy) {
  const auto tunnel = probe_connection(server, proxy, kRouteProbeTimeoutMs);
  if (tunnel) return {true, ""};
  if (probe_connection(server, std::nullopt, kRouteProbeTimeoutMs)) return {false, ""};
  return {std::nullopt, tunnel.error().message};
}

/// Returns true if one entry of no_proxy covers the server. REQUIRES: the entry and the host are in lower case.
bool is_listed_in(const std::string& entry, const HttpAuthority& server) {
  std::string listed = entry;
  if (const auto authority = parse_http_authority(entry)) {
    if (!authority->port.empty() && authority->port != server.port) return false;
    listed = authority->host;
  }
  if (listed == "*") return true;
  boost::system::error_code is_name;
  const auto address = boost::asio::ip::make_address(server.host, is_name);
  if (!is_name) {
    const auto range = parse_address_range(listed);
    return range && range_contains(*range, address);
  }
  const std::string domain = listed.substr(std::min(listed.find_first_not_of("*."), listed.size()));
  return !domain.empty() && (server.host == domain || server.host.ends_with("." + domain));
}

}  // namespace

std::optional<WebProxy> parse_web_proxy(std::string_view text) {
  if (text.starts_with(kProxyScheme)) text.remove_prefix(kProxyScheme.size());
  if (text.ends_with('/')) text.remove_suffix(1);
  const std::size_t host_begin = text.rfind('@') + 1;  // 0 if there are no credentials
  auto server = parse_http_authority(text.substr(host_begin));
  if (!server || server->host.empty() || text.contains("://")) return std::nullopt;
  if (server->port.empty()) server->port = kDefaultProxyPort;
  if (host_begin == 0) return WebProxy{*server, ""};
  return WebProxy{*server, "Basic " + to_base64(percent_decoded(text.substr(0, host_begin - 1)))};
}

bool bypasses_proxy(const HttpAuthority& server, std::string_view no_proxy) {
  const HttpAuthority lower_case{absl::AsciiStrToLower(server.host), server.port};
  const std::vector<std::string> entries = absl::StrSplit(
      kLoopbackEntries + absl::AsciiStrToLower(std::string(no_proxy)), absl::ByAnyChar(", "), absl::SkipEmpty());
  return std::ranges::any_of(entries, [&](const std::string& entry) { return is_listed_in(entry, lower_case); });
}

void disable_grpc_proxy_exceptions() {
  ::setenv("no_grpc_proxy", "", 1);
}

std::optional<WebProxy> proxy_for(const HttpAuthority& server) {
  const std::string_view setting = first_variable({"https_proxy", "HTTPS_PROXY", "http_proxy"});
  if (setting.empty() || bypasses_proxy(server, first_variable({"no_proxy", "NO_PROXY"}))) return std::nullopt;
  auto proxy = parse_web_proxy(setting);
  Routes& routes = process_routes();
  std::unique_lock lock(routes.mutex);
  Route& route = routes.by_server[server.to_string()];
  if (!proxy) {
    route.failure = "the web proxy in the environment was not used, because it does not have the form http://HOST:PORT";
    return std::nullopt;
  }
  if (!route.uses_proxy) {
    lock.unlock();
    Route probed = probe_route(server, *proxy);
    lock.lock();
    route = std::move(probed);
  }
  return route.uses_proxy.value_or(true) ? proxy : std::nullopt;
}

Explanation proxy_failure(const std::string& server) {
  Routes& routes = process_routes();
  const std::lock_guard lock(routes.mutex);
  const auto route = routes.by_server.find(server);
  return route == routes.by_server.end() ? Explanation() : route->second.failure;
}

}  // namespace kimberlite::cli
