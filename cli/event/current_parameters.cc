#include "cli/event/current_parameters.h"

#include "cli/nodes/remote_state.h"
#include "node/facts/parameters.h"

namespace kimberlite::cli {

Result<v1::Parameters> current_parameters(const Context& context, const ClientConfig& config, TimeMs now) {
  RemoteState state = state_of_any_node(config, context.timeout_ms());
  return state.read([&](const StateReader& records) { return facts::parameters_in_force(records, now); });
}

}  // namespace kimberlite::cli
