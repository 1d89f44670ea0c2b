// Converts a command-line argument to a state key. Thread-safe: pure.
#pragma once

#include <string>
#include <string_view>

#include "proto/base/error.h"

namespace kimberlite::cli {

/// Converts a certificate number to "certificate/NUMBER" and a technical certificate number to "technical/NUMBER".
/// Returns other valid keys unchanged. Fails with BAD_REQUEST for an unknown record kind or a lower-case party code,
/// and with MALFORMED_NUMBER for other text, so that a typing error is not reported as a missing record.
Result<std::string> state_key_of(std::string_view typed);

}  // namespace kimberlite::cli
