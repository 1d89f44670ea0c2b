// The command `kimberlited setup`, which turns a home folder or a backup into a running node. Not thread-safe.
#pragma once

#include <functional>

#include "proto/base/error.h"

namespace CLI {
class App;
}

namespace kimberlite::setup {

/// Adds the command to `app`. If it is selected, parsing stores it in `chosen`, which must outlive `app`.
void add_setup_command(CLI::App& app, std::function<Result<void>()>& chosen);

}  // namespace kimberlite::setup
