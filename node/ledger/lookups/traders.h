// Looks up the traders that a participant has registered. Thread-safe: no state.
#pragma once

#include <string>
#include <string_view>

#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Returns the id of a trader's record, such as "IN-IN-TRADER-01".
std::string trader_key(std::string_view participant, std::string_view trader);

/// Returns true if the trader has at least one unrevoked key, or if the network has no trader registry.
bool is_registered_trader(const Context& context, std::string_view participant, std::string_view trader);

/// Fails with UNKNOWN_TRADER in `field` unless `trader` is empty or registered. An unregistered importing trader has no
/// key, and so could never acknowledge receipt.
Result<void> require_registered_trader(const Context& context, std::string_view participant, std::string_view trader,
                                       std::string_view field);

/// Returns true if an office signs, and the rules version lets offices register and revoke the keys of traders.
bool signed_by_office_for_traders(const Context& context);

}  // namespace kimberlite::ledger
