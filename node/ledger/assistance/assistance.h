// Event handlers for technical assistance: a participant states a need, others offer help, and the participant accepts
// one offer. Thread-safe: no state.
#pragma once

#include "kimberlite/v1/assistance.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Handles `assistance.need`, by which a participant asks for help. Fails with NOT_A_PARTICIPANT, SIGNER_NOT_AUTHORISED
/// (not a root key), EXISTS_ALREADY or NOT_FOUND (unknown recommendation).
Result<void> apply(Context& context, const v1::AssistanceNeed& event);
/// Handles `assistance.offer` from a participant or an observer. A new offer replaces the same party's earlier offer.
/// Fails with NOT_FOUND, SIGNER_NOT_AUTHORISED, NOT_ELIGIBLE (the signer's own need), WRONG_STATE (already matched or
/// closed), BAD_AMOUNT, BAD_DATES or RECORD_FULL.
Result<void> apply(Context& context, const v1::AssistanceOffer& event);
/// Handles `assistance.accept` from the participant that asked for help. Fails with NOT_FOUND (unknown need or offer),
/// SIGNER_NOT_AUTHORISED, WRONG_STATE or TOO_LATE (the offer has expired).
Result<void> apply(Context& context, const v1::AssistanceAccept& event);
/// Handles `assistance.progress` from the donor or the recipient. Fails with NOT_FOUND, SIGNER_NOT_AUTHORISED,
/// WRONG_STATE (no offer was accepted) or RECORD_FULL.
Result<void> apply(Context& context, const v1::AssistanceProgress& event);
/// Handles `assistance.close` from the participant that asked for help. A need that refers to a recommendation can be
/// closed only after that recommendation is verified. Fails with NOT_FOUND, SIGNER_NOT_AUTHORISED or WRONG_STATE.
Result<void> apply(Context& context, const v1::AssistanceClose& event);

}  // namespace kimberlite::ledger
