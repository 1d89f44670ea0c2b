// Checks whether the chair of a working group signed the current event. Thread-safe: no state.
#pragma once

#include <string_view>

#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// The Working Group on Monitoring, which oversees compliance and verifies recommendations.
inline constexpr std::string_view kMonitoringGroup = "WGM";

/// Fails with SIGNER_NOT_AUTHORISED unless the root key of the group's chair or of the scheme's Chair signs. If the
/// group has not been appointed, only the Chair may sign, and the error is NOT_CHAIR.
Result<void> require_group_chair(const Context& context, std::string_view group);

/// Returns true if the root key of the participant that chairs the group signs.
bool signed_by_group_chair(const Context& context, std::string_view group);

}  // namespace kimberlite::ledger
