// Event handlers for action plans: steps with deadlines that a participant carries out and that monitors verify. A plan
// has no effect on certificates. If exports need an expert's approval, that comes from the measure to which the plan
// refers. Thread-safe: no state.
#pragma once

#include "kimberlite/v1/plans.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Handles `plan.propose`. The participant may revise its plan until it is agreed. Fails with NOT_A_PARTICIPANT,
/// SIGNER_NOT_AUTHORISED (not a root key), EXISTS_ALREADY (another participant's id), WRONG_STATE, NOT_ELIGIBLE (the
/// participant as its own monitor), NOT_FOUND (unknown monitor), NO_SUCH_MEASURE (not a measure on this participant) or
/// BAD_DATES (a step is due in the past).
Result<void> apply(Context& context, const v1::PlanPropose& event);
/// Handles `plan.agree`. A plan needs two agreements:
/// - The Chair's, or the Vice-Chair's if the plan is the Chair's own.
/// - That of the monitoring group's chair, unless the group has no chair or the plan is that chair's own.
/// Fails with NOT_FOUND, WRONG_STATE or SIGNER_NOT_AUTHORISED.
Result<void> apply(Context& context, const v1::PlanAgree& event);
/// Handles `plan.progress`, which changes the state of one step. The plan is fulfilled when all steps are verified.
/// Fails with NOT_FOUND (unknown plan or step), WRONG_STATE or SIGNER_NOT_AUTHORISED.
Result<void> apply(Context& context, const v1::PlanProgress& event);
/// Handles `plan.inspect`, by which a monitor records its inspection of goods before shipment. Fails with NOT_FOUND,
/// SIGNER_NOT_AUTHORISED (not a monitor), WRONG_STATE, UNKNOWN_CERTIFICATE, WRONG_PARTY (another participant's export)
/// or EXISTS_ALREADY.
Result<void> apply(Context& context, const v1::PlanInspect& event);

}  // namespace kimberlite::ledger
