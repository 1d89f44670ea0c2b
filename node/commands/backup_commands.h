// The commands `kimberlited backup`, `verify-backup`, `restore` and `seed`. Not thread-safe.
#pragma once

#include <functional>
#include <string>

#include "proto/base/error.h"

namespace CLI {
class App;
}

namespace kimberlite {

/// Adds the commands to `app`. Parsing stores --config in `configuration_file`, and the selected command in `chosen`.
/// Both must outlive `app`.
void add_backup_commands(CLI::App& app, std::string& configuration_file, std::function<Result<void>()>& chosen);

}  // namespace kimberlite
