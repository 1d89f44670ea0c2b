// Working groups: who leads one. Thread-safe: no state.
#pragma once

#include <string_view>

#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// The group that looks at how the scheme is kept, and verifies what was recommended.
inline constexpr std::string_view kMonitoringGroup = "WGM";

/// SIGNER_NOT_AUTHORISED unless the root key of the participant that leads the group signs, or the Chair's. NOT_CHAIR
/// while the group has nobody.
Result<void> require_group_chair(const Context& context, std::string_view group);

/// True if the root key of the participant that leads the group signs.
bool signed_by_group_chair(const Context& context, std::string_view group);

}  // namespace kimberlite::ledger
