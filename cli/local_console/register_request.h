// Tells the local register reader what a node would tell its own: the registered traders, and the office's companies.
// Nothing of the register leaves this machine. Thread-safe.
#pragma once

#include <string>
#include <string_view>

#include "cli/local_console/console_keys.h"
#include "cli/terminal/context.h"

namespace kimberlite::cli {

/// Returns the body of a request to /v1/register, with what the holder of the access token in `authorization` may read
/// added to its first line. It omits whatever no node supplies in time, and the reader then asks the user.
std::string with_known_traders(const std::string& body, GlobalOptions options, const ConsoleKeys& keys,
                               std::string_view authorization);

}  // namespace kimberlite::cli
