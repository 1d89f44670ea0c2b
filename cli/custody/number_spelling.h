// Finds the leading zeros of a typed certificate number, for commands that read only tables. Not thread-safe.
#pragma once

#include <string>
#include <string_view>

#include "cli/terminal/context.h"

namespace kimberlite::cli {

/// Returns true if the printed numbers in two certificate numbers or ids differ at most in their leading zeros.
bool has_same_serial(std::string_view one, std::string_view other);

/// Returns a number or id with the leading zeros that it has in the tables of `file`, or of a node if that is empty.
/// Only a recorded certificate may be typed with an invalid number of digits. Returns `typed` if nothing is found.
std::string spelling_in_tables(const Context& context, const std::string& typed, const std::string& file = {});

}  // namespace kimberlite::cli
