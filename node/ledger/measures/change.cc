// Event handlers that change an active measure: its zones, its experts or its term.
#include <string>

#include "kimberlite/v1/measures.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/measures/events.h"
#include "node/ledger/measures/lift_checks.h"
#include "node/ledger/motions/motions.h"
#include "node/ledger/state_key.h"
#include "proto/base/civil_time.h"

namespace kimberlite::ledger {

Result<void> apply(Context& context, const v1::MeasureAmend& event) {
  TRY(require_chair(context));
  TRY_ASSIGN(v1::MeasureRecord measure, load_unlifted_measure(context, event.id()));
  TRY(use_adopted_motion(context, event));
  *measure.mutable_zones() = event.zones();
  *measure.mutable_approvers() = event.approvers();
  context.transaction.store(key_of<v1::MeasureRecord>(event.id()), measure);
  return {};
}

Result<void> apply(Context& context, const v1::MeasureRenew& event) {
  TRY_ASSIGN(v1::MeasureRecord measure, load_unlifted_measure(context, event.id()));
  TRY(require_imposing_authority(context, measure));
  if (event.until_ms() <= context.now.value)
    return fail(Reason::BAD_DATES, "until_ms",
                concat({"the new end date must be after the ledger's time, ", format_time(context.now)}));
  if (measure.imposed_by() != kSecurityCouncil) TRY(use_adopted_motion(context, event));
  measure.set_until_ms(event.until_ms());
  measure.set_decision(event.decision());
  context.transaction.store(key_of<v1::MeasureRecord>(event.id()), measure);
  return {};
}

}  // namespace kimberlite::ledger
