// The command `kimberlited accept-loss`. Not thread-safe.
#pragma once

#include <functional>
#include <string>

#include "proto/base/error.h"

namespace CLI {
class App;
}

namespace kimberlite {

/// Adds the command to `app`. If it is the one given, parsing stores it in `chosen`. Both references must outlive
/// `app`.
void add_accept_loss_command(CLI::App& app, std::string& configuration_file, std::function<Result<void>()>& chosen);

}  // namespace kimberlite
