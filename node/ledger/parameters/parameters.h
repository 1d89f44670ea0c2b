// Changes to the network's parameters after genesis. Each change needs a motion and a notice period, and takes effect
// by the ledger's clock. Thread-safe: no state.
#pragma once

#include "kimberlite/v1/rules.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"
#include "proto/base/types.h"

namespace kimberlite::ledger {

/// Handles `rule.change`, which schedules a parameter change. Fails with NOT_CHAIR, FIELD_OUT_OF_RANGE (unknown
/// parameter or invalid value), PERIOD_TOO_SHORT (less than `rule_notice_days` of notice), NO_ADOPTED_MOTION (the
/// subject must be "rule:PARAMETER=VALUE") or BAD_DATES (a change with a later date has already taken effect).
Result<void> apply(Context& context, const v1::RuleChange& event);

/// Applies all changes that have taken effect by `now` to the parameters in `network`. The change with the latest date
/// wins or, under old rules versions, the one that was carried out last.
void apply_due_parameter_changes(v1::NetworkRecord& network, TimeMs now, std::uint32_t rules_version);

}  // namespace kimberlite::ledger
