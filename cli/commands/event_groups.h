// Describes the commands that group related events, such as `motion` for `motion open`. Thread-safe.
#pragma once

#include <string_view>

namespace kimberlite::cli {

/// Returns the help text of a group. REQUIRES: the name is the `group` of an EventVerb.
std::string_view event_group_description(std::string_view name);

}  // namespace kimberlite::cli
