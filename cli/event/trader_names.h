// Checks that a trader named on a certificate is registered. An unregistered trader could never acknowledge receipt.
// Thread-safe.
#pragma once

#include <cstdint>
#include <string>

#include "cli/home/home.h"

namespace kimberlite::cli {

/// Returns a message that the trader is not registered, with the closest registered name. Returns "" if the trader is
/// registered, or if the traders cannot be listed.
std::string describe_unknown_trader(const ClientConfig& config, std::int64_t timeout_ms, const std::string& participant,
                                    const std::string& trader);

}  // namespace kimberlite::cli
