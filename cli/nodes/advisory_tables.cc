#include "cli/nodes/advisory_tables.h"

#include <memory>
#include <utility>

#include <optional>
#include <string>
#include "cli/nodes/failover.h"
#include "cli/nodes/http_get.h"
#include "cli/nodes/record_pages.h"

namespace kimberlite::cli {

prepare::TableLookup make_table_lookup(const ClientConfig& config, std::int64_t timeout_ms) {
  const NodeAddress node = config.default_first().front();
  const auto http = std::make_shared<std::optional<HttpGet>>();
  // The certificate that a command repeats may have been issued a moment ago.
  if (!node.http.empty()) http->emplace(node.http, timeout_ms, node.access_key, node.tls).wait_for_tables();
  return [node, http, timeout_ms](const std::string& query) -> std::optional<prepare::TableResponse> {
    if (!*http) return std::nullopt;
    auto body = call_unless_silent(node, {NodePort::kHttp, timeout_ms}, [&] { return (*http)->get("/v1/" + query); });
    if (body) return prepare::TableResponse{*std::move(body), !(*http)->stale_reason().empty()};
    return std::nullopt;
  };
}

prepare::Lookups make_lookups(const ClientConfig& config, std::int64_t timeout_ms, std::uint64_t height) {
  const prepare::TableLookup advisory = make_table_lookup(config);
  return {prepare::usual_in_tables(advisory), advisory, make_table_lookup(config, timeout_ms),
          record_lister(config, timeout_ms), height};
}

}  // namespace kimberlite::cli
