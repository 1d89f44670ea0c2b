#include <string>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/measures/events.h"
#include "node/ledger/measures/lift_checks.h"
#include "node/ledger/motions/motions.h"
#include "node/ledger/state_key.h"

namespace kimberlite::ledger {

Result<void> apply(Context& context, const v1::MeasureLift& event) {
  TRY_ASSIGN(v1::MeasureRecord measure, load_unlifted_measure(context, event.id()));
  TRY(require_imposing_authority(context, measure));
  if (context.has(RulesFeature::kRemovalEndsMembership) && measure.kind() == v1::MEASURE_KIND_REMOVAL &&
      !is_member(context, measure.target()))
    return fail(
        Reason::WRONG_STATE, "id",
        concat({measure.target(), " was removed from the scheme by this measure, and a removal cannot be lifted"}),
        "To end the removal, the participants must admit the former participant again (event participant.admit).");
  if (measure.imposed_by() != kSecurityCouncil) TRY(use_adopted_motion(context, event));
  const bool rests_on_resolution = measure.imposed_by() == kSecurityCouncil || !measure.resolution().empty();
  if (context.decision != nullptr && rests_on_resolution && event.decision().empty())
    return fail(Reason::MISSING_FIELD, "decision",
                "a motion that lifts this measure must cite the resolution that ends it",
                "Give its number (decision), such as S/RES/2153 (2014).");
  measure.set_to_ms(context.now.value);
  measure.set_decision(event.decision());
  context.transaction.store(key_of<v1::MeasureRecord>(event.id()), measure);
  return {};
}

}  // namespace kimberlite::ledger
