// Event handlers that impose, change and lift measures and import bans. Thread-safe: no state.
#pragma once

#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::v1 {
class BanAmend;
class BanImpose;
class BanLift;
class MeasureAmend;
class MeasureImpose;
class MeasureLift;
class MeasureRenew;
}  // namespace kimberlite::v1

namespace kimberlite::ledger {

/// Handles `measure.impose`. The measure applies from this event's position in the log. The Security Council's
/// sanctions key imposes `embargo_origin`, a participant's root key imposes its own `self_suspension`, and the Chair
/// imposes all other measures. Fails with:
/// - SIGNER_NOT_AUTHORISED if another key imposes `embargo_origin` without a motion, or if `imposed_by` does not match
///   the signer. For the Chair it must be PLENARY or CHAIR.
/// - NOT_CHAIR.
/// - DUPLICATE_MEASURE if the id exists.
/// - NOT_A_PARTICIPANT if a non-member suspends itself, and DUPLICATE_MEASURE if a member does so twice.
/// - NO_ADOPTED_MOTION unless a motion with the subject "KIND:TARGET" was adopted. The sanctions key and a
///   participant that suspends itself need no motion.
/// - MISSING_FIELD if an embargo by motion cites no resolution.
Result<void> apply(Context& context, const v1::MeasureImpose& event);
/// Handles `measure.lift`, which ends a measure at this event's position in the log. The sanctions key lifts the
/// Security Council's measures, and the Chair lifts all others. A participant may also lift its own self-suspension.
/// Fails with NO_SUCH_MEASURE, SIGNER_NOT_AUTHORISED, WRONG_STATE (a removal, which only an admission ends) or
/// NO_ADOPTED_MOTION. The motion's subject must be "lift:MEASURE"; the Security Council needs no motion. A motion
/// that lifts an embargo fails with MISSING_FIELD unless it cites the decision.
Result<void> apply(Context& context, const v1::MeasureLift& event);

/// Handles `measure.amend`, which replaces a measure's permitted zones and its approving experts. Certificates that are
/// already issued keep their experts. Fails with NOT_CHAIR, NO_SUCH_MEASURE or NO_ADOPTED_MOTION (the subject must be
/// "amend:MEASURE").
Result<void> apply(Context& context, const v1::MeasureAmend& event);
/// Handles `measure.renew`, which sets a measure's new end date. A measure stays in force after that date, and is only
/// listed as due for renewal. The signer must be allowed to lift the measure. Fails with NO_SUCH_MEASURE,
/// SIGNER_NOT_AUTHORISED, BAD_DATES (the new date has passed) or NO_ADOPTED_MOTION (the subject must be
/// "renew:MEASURE").
Result<void> apply(Context& context, const v1::MeasureRenew& event);
/// Handle `ban.impose`, `ban.amend` and `ban.lift`, which record an import ban under a participant's own law. A ban
/// does not affect goods that were shipped before its start. They fail with NOT_A_PARTICIPANT, SIGNER_NOT_AUTHORISED,
/// EXISTS_ALREADY, HS_NOT_ROUGH, BAD_DATES or NOT_FOUND (no such ban is in force).
Result<void> apply(Context& context, const v1::BanAmend& event);
Result<void> apply(Context& context, const v1::BanImpose& event);
Result<void> apply(Context& context, const v1::BanLift& event);

}  // namespace kimberlite::ledger
