#include "cli/nodes/stale_warning.h"

#include <ostream>

#include "cli/nodes/any_node.h"
#include "proto/base/printable.h"

namespace kimberlite::cli {

void warn_if_stale(const Context& context, std::string_view why) {
  if (!why.empty())
    context.err << "NOTE: this data may be out of date (try another node with --node HOST:PORT): " << printable(why)
                << '\n';
}

std::string node_stale_reason(const Context& context, const ClientConfig& config) {
  const auto status = recent_status_of_any_node(config, context.timeout_ms());
  return status && !status->progressing() ? status->why() : std::string();
}

}  // namespace kimberlite::cli
