// Event handlers for a participant's internal controls: licences, production and purchase notes, convictions and closed
// areas. Notes trace carats from the mine to the certificate, and the total sold or exported from a note never exceeds
// its weight. Thread-safe: no state.
#pragma once

#include "kimberlite/v1/controls.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::v1 {
class CertificateRecord;
}

namespace kimberlite::ledger {

// Unless stated otherwise, an exporting office signs the following events. Each handler first checks the signer, which
// can fail with NOT_A_PARTICIPANT or SIGNER_NOT_AUTHORISED.

/// Handles `licence.grant`. Fails with EXISTS_ALREADY or BAD_DATES (the licence has already expired).
Result<void> apply(Context& context, const v1::LicenceGrant& event);
/// Handles `licence.revoke`. Fails with NOT_FOUND, WRONG_PARTY (another participant's licence) or WRONG_STATE (already
/// revoked).
Result<void> apply(Context& context, const v1::LicenceRevoke& event);
/// Handles `licence.inspect`, which records an inspection of a licence holder. Fails with NOT_FOUND, WRONG_PARTY or
/// RECORD_FULL.
Result<void> apply(Context& context, const v1::LicenceInspect& event);
/// Handles `production.note`, which records carats mined under a miner's licence. Fails with EXISTS_ALREADY, an error
/// of load_valid_licence(), BAD_AMOUNT or BAD_DATES.
Result<void> apply(Context& context, const v1::ProductionNote& event);
/// Handles `purchase.note`, which records a purchase by a licensed buyer or exporter. The carats are deducted from the
/// earlier production or purchase notes that the event lists. Fails with EXISTS_ALREADY or an error of
/// load_valid_licence(). Each listed note can then fail with BAD_AMOUNT, NOT_FOUND, WRONG_PARTY, WRONG_STATE (its buyer
/// has not signed it) or SOURCE_OVERDRAWN.
Result<void> apply(Context& context, const v1::PurchaseNote& event);
/// Handles `purchase.sign`, by which the buyer confirms a purchase note. Fails with NOT_FOUND, SIGNER_NOT_AUTHORISED
/// (not the licence holder) or WRONG_STATE.
Result<void> apply(Context& context, const v1::PurchaseSign& event);
/// Handles `export.note`, which links a certificate to the production or purchase notes that its goods come from. Fails
/// with UNKNOWN_CERTIFICATE, WRONG_PARTY, WRONG_STATE (already shipped, or a re-export) or EXISTS_ALREADY. Each listed
/// note is then checked as for `purchase.note`. Fails with SOURCES_NOT_EQUAL if their carats do not add up to the
/// certificate's weight.
Result<void> apply(Context& context, const v1::ExportNote& event);
/// Handles `export.release`, which credits the carats of a voided, expired or returned certificate back to their notes.
/// Fails with UNKNOWN_CERTIFICATE, WRONG_PARTY, NOT_FOUND (no export note) or WRONG_STATE.
Result<void> apply(Context& context, const v1::ExportRelease& event);
/// Handles `controls.require`, by which a participant requires export notes for its own production from a given time. A
/// later event replaces that time. Fails with NOT_A_PARTICIPANT or SIGNER_NOT_AUTHORISED (not a root key).
Result<void> apply(Context& context, const v1::ControlsRequire& event);

// A participant's root key signs the following events. Each handler first checks the signer, which can fail with
// NOT_A_PARTICIPANT or SIGNER_NOT_AUTHORISED.

/// Handles `conviction.notice`, which reports a court conviction. Fails with EXISTS_ALREADY, UNKNOWN_TRADER or
/// BAD_DATES (the judgment date is in the future).
Result<void> apply(Context& context, const v1::ConvictionNotice& event);
/// Handles `conviction.quash`, which reports that a conviction was overturned. Fails with NOT_FOUND, WRONG_PARTY
/// (another participant reported it) or WRONG_STATE (already quashed).
Result<void> apply(Context& context, const v1::ConvictionQuash& event);
/// Handles `area.close`, which closes a mining zone. Stones mined there can no longer be certified or shipped, and the
/// participant's other production certificates must name their zone. Fails with EXISTS_ALREADY or RECORD_FULL.
Result<void> apply(Context& context, const v1::AreaClose& event);
/// Handles `area.open`, which reopens a closed area. Fails with NOT_FOUND if the area is not closed.
Result<void> apply(Context& context, const v1::AreaOpen& event);

/// Fails with NOT_FOUND if the certificate lacks a required export note. The note is required only for the exporter's
/// own production, and only if the exporter opted in with `controls.require`.
Result<void> require_notes(const Context& context, const v1::CertificateRecord& certificate);

}  // namespace kimberlite::ledger
