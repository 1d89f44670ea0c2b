#include "cli/office/office_client.h"

#include <algorithm>
#include <boost/json.hpp>
#include <cstdint>
#include <vector>

#include "cli/home/access_key.h"
#include "cli/nodes/failover.h"
#include "proto/base/formats.h"
#include "proto/base/json_object.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {

std::optional<std::size_t> possible_own_node(std::span<const NodeAddress> nodes, const std::string& party) {
  const auto named = std::ranges::find(nodes, party, &NodeAddress::name);
  if (named != nodes.end()) return static_cast<std::size_t>(named - nodes.begin());
  return is_participant_code(nodes.front().name) ? std::nullopt : std::optional<std::size_t>(0);
}

Result<OfficeClient> OfficeClient::connect(const GlobalOptions& options, const std::string& party) {
  TRY_ASSIGN(const auto config, load_client_config(options, false));
  TRY_ASSIGN(const auto genesis, load_home_genesis(options));
  TRY_ASSIGN(auto key, load_officers_access_key(options, genesis, party));
  const std::vector<NodeAddress> nodes = config.default_first();
  if (const auto own = possible_own_node(nodes, party); own && !nodes[*own].http.empty()) {
    const NodeAddress& node = nodes[*own];
    const std::int64_t timeout_ms = options.timeout_s * 1000;
    auto http = std::make_unique<HttpGet>(node.http, timeout_ms, std::move(key), node.tls);
    TRY_ASSIGN(const auto host,
               call_unless_silent(node, {NodePort::kHttp, timeout_ms}, [&] { return http->participant(); }));
    if (host == party) return OfficeClient(std::move(http));
  }
  return fail(Reason::BAD_CONFIGURATION, "node", "only the node of " + party + " may receive the names of companies",
              "List that node and its HTTP address in client.toml, or give them with --node and --http.");
}

Result<std::map<std::string, std::string>> OfficeClient::company_names() {
  TRY_ASSIGN(const auto body, http_->get("/v1/office/companies"));
  TRY_ASSIGN(auto response, parse_object(body, "companies"));
  std::map<std::string, std::string> names;
  if (const auto* companies = response["companies"].if_array())
    for (const boost::json::value& entry : *companies)
      if (const auto* company = entry.if_object())
        names.emplace(text_at(*company, "trader"), text_at(*company, "name"));
  return names;
}

Result<boost::json::object> OfficeClient::post(const std::string& resource, const boost::json::object& body) {
  TRY_ASSIGN(const auto response, http_->post("/v1/office/" + resource, boost::json::serialize(body)));
  return parse_object(response, resource);
}

}  // namespace kimberlite::cli
