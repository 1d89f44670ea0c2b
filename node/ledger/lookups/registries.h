// Looks up which participant holds a certificate number prefix or a territory. Each assignment in the two registries is
// valid for a period of time. Assignments are never derived from ISO 3166-1: in 2007 the prefix EC belonged to the
// European Community, not to Ecuador. Thread-safe: no state.
#pragma once

#include <string>
#include <string_view>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Returns the participant that now holds the prefix of a certificate number, or "" if there is none.
std::string prefix_holder(const Context& context, std::string_view number);

/// Checks that `participant` may use this certificate number now. Fails with PREFIX_MISMATCH or
/// MALFORMED_NUMBER (the wrong number of digits for the prefix).
Result<void> require_number_of(const Context& context, const std::string& participant, std::string_view number);
/// Runs require_number_of() for the signer's participant.
Result<void> require_own_number(const Context& context, std::string_view number);

/// Returns the participant that now holds the territory. If the registry has no entry, returns the territory's own
/// code.
std::string territory_holder(const Context& context, std::string_view territory);

/// Returns the current or future holder of the prefix. The result has no participant if there is none.
v1::DatedHolder last_prefix_holder(const Context& context, std::string_view prefix);

}  // namespace kimberlite::ledger
