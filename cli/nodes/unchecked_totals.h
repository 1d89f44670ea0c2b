// Counts the unchecked values of proven totals, for the commands that print the totals' records. A record itself does
// not have that count. Thread-safe.
#pragma once

#include <string>
#include <string_view>

#include "cli/terminal/context.h"

namespace kimberlite::cli {

/// The prefix of the state keys of proven totals.
inline constexpr std::string_view kProvenTotalKey = "proven-total/";

/// Prints a note for each proven total with unchecked values whose state key starts with `key`, or a note that the
/// counts are unavailable. Prints nothing for the keys of other records. `file` is as in query_tables().
void print_unchecked_totals(const Context& context, std::string_view key, const std::string& file = "");

}  // namespace kimberlite::cli
