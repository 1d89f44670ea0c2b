// Event handlers that impose, change and lift measures and import bans. Thread-safe: no state.
#pragma once

#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::v1 {
class BanImpose;
class BanLift;
class MeasureAmend;
class MeasureImpose;
class MeasureLift;
class MeasureRenew;
}  // namespace kimberlite::v1

namespace kimberlite::ledger {

/// Handles `measure.impose`. The Security Council's sanctions key imposes `embargo_origin`, a participant's root key
/// imposes its own `self_suspension`, and the Chair imposes all other measures. The measure applies from this event's
/// position in the log. Fails with:
/// - SIGNER_NOT_AUTHORISED if another key imposes `embargo_origin`, or if `imposed_by` does not match the signer. For
///   the Chair it must be PLENARY or CHAIR.
/// - NOT_CHAIR.
/// - DUPLICATE_MEASURE if the id exists.
/// - NOT_A_PARTICIPANT or DUPLICATE_MEASURE if a participant that suspends itself is not a member or has already done
///   so.
/// - NO_ADOPTED_MOTION without a motion on KIND:TARGET. Embargoes and self-suspensions need none.
Result<void> apply(Context& context, const v1::MeasureImpose& event);
/// Handles `measure.lift`, which ends a measure at this event's position in the log. The sanctions key lifts the
/// Security Council's measures, and the Chair lifts all others. A participant may also lift its own self-suspension.
/// Fails with NO_SUCH_MEASURE, SIGNER_NOT_AUTHORISED, WRONG_STATE (a removal, which only an admission ends) or
/// NO_ADOPTED_MOTION (on lift:MEASURE; the Security Council needs none).
Result<void> apply(Context& context, const v1::MeasureLift& event);

/// Handles `measure.amend`, which replaces the zones and experts of a measure. Certificates that are already issued
/// keep their experts. Fails with NOT_CHAIR, NO_SUCH_MEASURE or NO_ADOPTED_MOTION (on amend:MEASURE).
Result<void> apply(Context& context, const v1::MeasureAmend& event);
/// Handles `measure.renew`, which sets a new term. The signer must be allowed to lift the measure. A measure stays in
/// force after its term and is only shown as due. Fails with NO_SUCH_MEASURE, SIGNER_NOT_AUTHORISED, BAD_DATES (the new
/// term is already over) or NO_ADOPTED_MOTION (on renew:MEASURE).
Result<void> apply(Context& context, const v1::MeasureRenew& event);
/// Handles `ban.impose` and `ban.lift`, which record an import ban under a participant's own law. A ban does not affect
/// goods that were shipped before it. Fails with NOT_A_PARTICIPANT, SIGNER_NOT_AUTHORISED, EXISTS_ALREADY (impose) or
/// NOT_FOUND (lift).
Result<void> apply(Context& context, const v1::BanImpose& event);
Result<void> apply(Context& context, const v1::BanLift& event);

}  // namespace kimberlite::ledger
