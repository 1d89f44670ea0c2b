// Converts a command-line argument to a state key. Thread-safe: pure.
#pragma once

#include <string>
#include <string_view>

#include "proto/base/error.h"

namespace kimberlite::cli {

/// Returns the state key for a command-line argument. A certificate number or id becomes "certificate/NUMBER", and a
/// technical certificate number becomes "technical/NUMBER". Other valid keys are returned unchanged.
///
/// Invalid text fails, so that a typing error is not reported as a missing record. The reason is BAD_REQUEST for an
/// unknown record kind or a lower-case party code, and MALFORMED_NUMBER otherwise.
Result<std::string> state_key_of(std::string_view typed);

}  // namespace kimberlite::cli
