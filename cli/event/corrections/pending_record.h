// Explains a certificate that is unknown because its record awaits signatures. Thread-safe if the state reader is.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/state/state_reader.h"

namespace kimberlite::cli {

/// Returns UNKNOWN_CERTIFICATE with the command that signs, if one of `parties` has a pending correction that records
/// this number or id.
std::optional<Error> pending_record(const StateReader& state, TimeMs ledger_time, const std::string& number,
                                    const std::vector<std::string>& parties);

}  // namespace kimberlite::cli
