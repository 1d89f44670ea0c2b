#include "cli/nodes/web_proxy.h"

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

#include "cli/nodes/node_connection.h"
#include "proto/base/encoding.h"
#include "proto/base/percent_encoding.h"

namespace kimberlite::cli {
namespace {

constexpr std::string_view kProxyScheme = "http://";
constexpr const char* kDefaultProxyPort = "80";

/// What is known about the way to one server.
struct Route {
  std::optional<bool> uses_proxy;  ///< nullopt while neither way has worked
  std::string failure;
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
  const auto tunnel = NodeConnection().connect(server, proxy, kRouteProbeTimeoutMs);
  if (tunnel) return {true, ""};
  if (NodeConnection().connect(server, std::nullopt, kRouteProbeTimeoutMs)) return {false, ""};
  return {std::nullopt, tunnel.error().message};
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

bool bypasses_proxy(std::string_view host, std::string_view no_proxy) {
  const std::string name = absl::AsciiStrToLower(std::string(host));
  boost::system::error_code is_name;
  if (boost::asio::ip::make_address(name, is_name).is_loopback()) return true;
  const std::vector<std::string> entries = absl::StrSplit("localhost," + absl::AsciiStrToLower(std::string(no_proxy)),
                                                          absl::ByAnyChar(", "), absl::SkipEmpty());
  return std::ranges::any_of(entries, [&](const std::string& entry) {
    const std::string domain = entry.substr(std::min(entry.find_first_not_of("*."), entry.size()));
    return entry == "*" || name == domain || (is_name && name.ends_with("." + domain));
  });
}

std::optional<WebProxy> proxy_for(const HttpAuthority& server) {
  const std::string_view setting = first_variable({"https_proxy", "HTTPS_PROXY", "http_proxy"});
  if (setting.empty() || bypasses_proxy(server.host, first_variable({"no_proxy", "NO_PROXY"}))) return std::nullopt;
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

std::string proxy_failure(const std::string& server) {
  Routes& routes = process_routes();
  const std::lock_guard lock(routes.mutex);
  const auto route = routes.by_server.find(server);
  return route == routes.by_server.end() ? "" : route->second.failure;
}

}  // namespace kimberlite::cli
