#include "cli/nodes/usual_figures.h"

#include <memory>

#include "cli/nodes/http_get.h"

namespace kimberlite::cli {

UsualOf usual_by_tables(const ClientConfig& config) {
  const NodeAddress node = config.default_first().front();
  auto http = node.http.empty()
                  ? nullptr
                  : std::make_shared<HttpGet>(node.http, kUsualFiguresTimeoutMs, node.access_key, node.tls);
  return [http](const std::string& exporter) mutable -> std::optional<tables::UsualFigures> {
    if (!http) return std::nullopt;
    const auto body = http->get("/v1/" + tables::to_target(tables::usual_question(exporter)));
    const auto answer = body ? tables::answer_of_json(*body) : std::unexpected(body.error());
    if (answer) return tables::usual_figures(*answer);
    http.reset();
    return std::nullopt;
  };
}

}  // namespace kimberlite::cli
