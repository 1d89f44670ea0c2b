// The disaster recovery commands (`kimberlited rescue`), for a network that has permanently lost more than a third of
// its nodes. Not thread-safe.
#pragma once

#include <functional>
#include <string>

#include "proto/base/error.h"

namespace CLI {
class App;
}

namespace kimberlite {

/// Adds the recovery subcommands to `app`. `configuration` receives the path of the configuration file. Parsing stores
/// the selected command in `chosen` for the caller to run. The commands report on standard output.
void add_recovery_commands(CLI::App& app, std::string& configuration, std::function<Result<void>()>& chosen);

}  // namespace kimberlite
