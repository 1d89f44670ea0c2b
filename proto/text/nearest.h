// Suggests the intended name for a mistyped one. Thread-safe: pure.
#pragma once

#include <set>
#include <string>
#include <string_view>

namespace kimberlite {

/// Returns the first name within one edit of `text`, or within two if both have at least 8 bytes. Returns "" if there
/// is none. An edit changes, adds or drops a letter, or swaps two adjacent letters.
std::string nearest_name(std::string_view text, const std::set<std::string>& names);

}  // namespace kimberlite
