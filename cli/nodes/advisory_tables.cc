#include "cli/nodes/advisory_tables.h"

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "cli/nodes/failover.h"
#include "cli/nodes/http_get.h"
#include "cli/nodes/record_pages.h"

namespace kimberlite::cli {

prepare::TableLookup make_table_lookup(const ClientConfig& config, std::int64_t timeout_ms) {
  const auto connections = std::make_shared<std::map<std::string, HttpGet>>();
  return [nodes = config.default_first(), connections, timeout_ms](const std::string& query) {
    std::optional<prepare::TableResponse> best;
    // Unlike try_nodes(), this never waits again for a silent node, because an import makes many such queries.
    for (const NodeAddress& node : nodes) {
      if (node.http.empty()) continue;
      HttpGet& http =
          connections->try_emplace(node.name, node.http, timeout_ms, node.access_key, node.tls).first->second;
      // The certificate that a command repeats may have been issued a moment ago.
      http.wait_for_tables();
      auto body = call_unless_silent(node, {NodePort::kHttp, timeout_ms}, [&] { return http.get("/v1/" + query); });
      if (!body && should_try_another_node(body.error().reason)) continue;
      const bool is_stale = !http.stale_reason().empty();
      if (body && (!best || !is_stale)) best = prepare::TableResponse{*std::move(body), is_stale};
      if (!best || !best->is_stale) break;
    }
    return best;
  };
}

prepare::Lookups make_lookups(const ClientConfig& config, std::int64_t timeout_ms, std::uint64_t height) {
  const prepare::TableLookup advisory = make_table_lookup(config);
  const bool has_tables = !std::ranges::all_of(config.nodes, &std::string::empty, &NodeAddress::http);
  return {prepare::usual_in_tables(advisory), advisory, has_tables ? make_table_lookup(config, timeout_ms) : nullptr,
          record_lister(config, timeout_ms), height};
}

}  // namespace kimberlite::cli
