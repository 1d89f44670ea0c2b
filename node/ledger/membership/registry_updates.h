// Updates the registries that assign certificate number prefixes and territories to participants. Thread-safe: no
// state.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Assigns the prefix to `participant` from now on, and ends any other assignment. `digits` is the number of digits
/// after the prefix, or 0 for the default. If that argument is omitted and the participant already holds the prefix,
/// nothing changes.
void assign_prefix(Context& context, std::string_view prefix, const std::string& participant,
                   std::optional<std::uint32_t> digits = {});
/// Assigns the territory to `participant` from now on, and ends any other assignment.
void assign_territory(Context& context, std::string_view territory, const std::string& participant);
/// Assigns a territory to a participant that joins. Fails with EXISTS_ALREADY if a member other than `parent`, from
/// which the participant separates, holds it.
Result<void> claim_territory(Context& context, const std::string& territory, const std::string& participant,
                             std::string_view parent = {});

}  // namespace kimberlite::ledger
