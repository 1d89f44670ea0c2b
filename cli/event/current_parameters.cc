#include "cli/event/current_parameters.h"

#include "cli/nodes/any_node.h"
#include "cli/nodes/remote_state.h"
#include "node/facts/parameters.h"

namespace kimberlite::cli {

Result<v1::Parameters> current_parameters(const Context& context, const ClientConfig& config, TimeMs now) {
  RemoteState state([&](const std::string& key) {
    return call_any_node(config, context.timeout_ms(), [&](NodeClient& node) { return node.value(key); });
  });
  return state.read([&](const StateReader& records) { return facts::parameters_in_force(records, now); });
}

}  // namespace kimberlite::cli
