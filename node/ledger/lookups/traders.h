// Looks up the traders that a participant has registered. Thread-safe: no state.
#pragma once

#include <string>
#include <string_view>

#include "node/ledger/context.h"

namespace kimberlite::ledger {

/// "IN-IN-TRADER-01": the own part of the key of a trader's record.
std::string trader_key(std::string_view participant, std::string_view trader);

/// False only if the network keeps a list of traders and this one has no key in it.
bool is_registered_trader(const Context& context, std::string_view participant, std::string_view trader);

}  // namespace kimberlite::ledger
