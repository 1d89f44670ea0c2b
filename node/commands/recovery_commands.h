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

/// Adds the recovery subcommands to `app`. Parsing the command line stores the configuration file's path in
/// `configuration`, and a function that runs the selected command in `chosen`. The caller must run that function. The
/// commands report on standard output.
void add_recovery_commands(CLI::App& app, std::string& configuration, std::function<Result<void>()>& chosen);

}  // namespace kimberlite
