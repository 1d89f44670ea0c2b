#include "cli/local_console/own_node.h"

#include "cli/nodes/http_get.h"
#include "cli/office/office_client.h"

namespace kimberlite::cli {

std::optional<std::size_t> find_own_node(const ConsoleNodes& nodes, const std::set<std::string>& parties) {
  if (parties.size() != 1) return std::nullopt;
  const auto own = possible_own_node(nodes.addresses, *parties.begin());
  if (!own || parties.contains(nodes.addresses[*own].name)) return own;
  const NodeAddress& node = nodes.addresses[*own];
  const auto host = HttpGet(node.http, kOwnRequestTimeoutSeconds * 1000, {}, node.tls).participant();
  return host && parties.contains(*host) ? own : std::nullopt;
}

}  // namespace kimberlite::cli
