// Names a concern in a few words, for lists and e-mail. The line has no figures and no text that a user typed.
// Thread-safe: pure.
#pragma once

#include <string>
#include <string_view>

#include "node/facts/concerns/concern.h"

namespace kimberlite::facts {

/// Returns a line such as "CHECK: Duplicate reported (source BW-0000001)". The arguments are the values of these keys
/// in a concern's JSON. `source` may be empty.
std::string title_line(std::string_view level, std::string_view title, std::string_view source);
std::string title_line(const Concern& concern);

}  // namespace kimberlite::facts
