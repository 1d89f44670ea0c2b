#include "cli/nodes/usual_figures.h"

#include <memory>

#include "cli/nodes/failover.h"
#include "cli/nodes/http_get.h"

namespace kimberlite::cli {

UsualFiguresLookup make_usual_figures_lookup(const ClientConfig& config) {
  const NodeAddress node = config.default_first().front();
  auto http = node.http.empty()
                  ? nullptr
                  : std::make_shared<HttpGet>(node.http, kUsualFiguresTimeoutMs, node.access_key, node.tls);
  return [node, http](const std::string& exporter) mutable -> std::optional<tables::UsualFigures> {
    if (!http) return std::nullopt;
    const auto body = call_unless_silent(node, {NodePort::kHttp, kUsualFiguresTimeoutMs}, [&] {
      return http->get("/v1/" + tables::to_target(tables::usual_query(exporter)));
    });
    const auto result = body ? tables::query_result_from_json(*body) : std::unexpected(body.error());
    if (result) return tables::usual_figures(*result);
    http.reset();
    return std::nullopt;
  };
}

}  // namespace kimberlite::cli
