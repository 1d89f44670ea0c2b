// Event handlers for action plans: dated steps that a participant carries out and that monitors verify. A plan changes
// no certificate; only the measure that it refers to can require co-approval. Thread-safe: no state.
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
/// Handles `plan.agree`. A plan needs the agreement of the Chair (of the Vice-Chair for the Chair's own plan). It also
/// needs that of the monitoring group's chair, unless there is none or the plan is its own. Fails with NOT_FOUND,
/// WRONG_STATE or SIGNER_NOT_AUTHORISED.
Result<void> apply(Context& context, const v1::PlanAgree& event);
/// Handles `plan.progress`, which changes the state of one step. The plan is fulfilled when all steps are verified.
/// Fails with NOT_FOUND (unknown plan or step), WRONG_STATE or SIGNER_NOT_AUTHORISED.
Result<void> apply(Context& context, const v1::PlanProgress& event);
/// Handles `plan.inspect`, by which a monitor records its inspection of goods before shipment. Fails with NOT_FOUND,
/// SIGNER_NOT_AUTHORISED (not a monitor), WRONG_STATE, UNKNOWN_CERTIFICATE, WRONG_PARTY (another participant's export)
/// or EXISTS_ALREADY.
Result<void> apply(Context& context, const v1::PlanInspect& event);

}  // namespace kimberlite::ledger
