#include "cli/local_console/own_node.h"

#include <algorithm>

#include "cli/nodes/http_get.h"
#include "proto/base/formats.h"
#include "proto/base/json_object.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {

bool is_for_own_node(std::string_view target) {
  return target.starts_with("/v1/office/");
}

std::optional<std::size_t> find_own_node(const ConsoleNodes& nodes, const std::set<std::string>& parties) {
  if (parties.size() != 1) return std::nullopt;
  const auto named = std::ranges::find(nodes.addresses, *parties.begin(), &NodeAddress::name);
  if (named != nodes.addresses.end()) return static_cast<std::size_t>(named - nodes.addresses.begin());
  // Only the default node may state whose it is, and only if client.toml does not.
  const NodeAddress& first = nodes.addresses.front();
  if (is_participant_code(first.name)) return std::nullopt;
  const auto body = HttpGet(first.http, kOwnRequestTimeoutSeconds * 1000, {}, first.tls).get("/v1/status");
  const auto status = body ? parse_object(*body, "status") : std::unexpected(body.error());
  return status && parties.contains(text_at(*status, "participant")) ? std::optional<std::size_t>(0) : std::nullopt;
}

}  // namespace kimberlite::cli
