// The dated registers: to which participant a number prefix belongs, and to which a territory. They are never derived
// from ISO 3166-1: in 2007 the prefix EC was the European Community's, not Ecuador's. Thread-safe: no state.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "node/ledger/context.h"

namespace kimberlite::ledger {

/// From now on the prefix, or territory, is this participant's and nobody else's. `digits`: of the
/// numbers, 0 for the usual; none: as the register has them.
void give_prefix(Context& context, std::string_view prefix, const std::string& participant,
                 std::optional<std::uint32_t> digits = {});
void give_territory(Context& context, std::string_view territory, const std::string& participant);

}  // namespace kimberlite::ledger
