// Warns the user that a node's response may be stale. The warning goes to standard error, so that scripts can still
// parse the output. As thread-safe as the streams are.
#pragma once

#include <string>
#include <string_view>

#include "cli/home/home.h"
#include "cli/terminal/context.h"

namespace kimberlite::cli {

/// Prints the warning with the reason `why`. Does nothing if `why` is empty.
void warn_if_stale(const Context& context, std::string_view why);
/// Returns the reason that the responding node gives for not being up to date. Returns "" if it is current or no node
/// responds.
std::string node_stale_reason(const Context& context, const ClientConfig& config);

}  // namespace kimberlite::cli
