// Asks the ledger's rules who acts as Chair, with records from any node. Thread-safe.
#pragma once

#include <cstdint>
#include <string>

#include "cli/home/home.h"
#include "proto/base/error.h"
#include "proto/base/types.h"

namespace kimberlite::cli {

/// Returns the code of the participant that acts as Chair at the ledger time `time`, or "" if none does. For an earlier
/// term, it is that term's Chair. Fails like call_any_node().
Result<std::string> fetch_acting_chair(const ClientConfig& config, std::int64_t timeout_ms, TimeMs time);

}  // namespace kimberlite::cli
