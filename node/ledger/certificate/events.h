// Event handlers for the life cycle of a certificate. Each handler lists its errors in the order in which it checks
// them. That order is part of the interface, because the first failing check determines the reason code.
//
// All handlers except those for `cert.issue`, `cert.coapprove`, `cert.replace` and `incident.report` start with the
// same checks: UNKNOWN_CERTIFICATE, the signer, the certificate's state, and then the amounts. If the wrong participant
// signs, exporter events fail with SIGNER_NOT_AUTHORISED and importer events with NOT_IMPORTING_AUTHORITY. A key of the
// right participant that lacks the role fails with SIGNER_NOT_AUTHORISED. If one side is not connected, the other side
// signs most of its events; see load_as_importer().
//
// Thread-safe: no state.
#pragma once

#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::v1 {
class CertificateArrive;
class CertificateCoapprove;
class CertificateExpire;
class CertificateIssue;
class CertificateLost;
class CertificateReplace;
class CertificateSeize;
class CertificateShip;
class CertificateVoid;
class IncidentReport;
class ReceiptAcknowledge;
class ReceiptConfirm;
class ReceiptHold;
class ReceiptRefuse;
class ReceiptSupplement;
class SeizureForfeit;
class SeizureRelease;
class TechnicalClose;
class TechnicalIssue;
}  // namespace kimberlite::v1

namespace kimberlite::ledger {

/// Handles `cert.issue`, which creates a certificate. Fails with NOT_A_PARTICIPANT, SIGNER_NOT_AUTHORISED,
/// EXPORTER_EMBARGOED, PREFIX_MISMATCH, DUPLICATE_NUMBER, INTRA_PARTICIPANT, IMPORTER_NOT_PARTICIPANT,
/// IMPORTER_EMBARGOED, BAD_AMOUNT, HS_NOT_ROUGH, HS_SUM_MISMATCH, BAD_DATES, VALIDITY_TOO_LONG, ORIGIN_EMBARGOED, an
/// error of draw_sources(), ORIGIN_NOT_PROVEN, ZONE_NOT_ALLOWED, UNKNOWN_TRADER or an error of
/// require_allowed_on_day().
Result<void> apply(Context& context, const v1::CertificateIssue& event);
/// Handles `cert.coapprove`, by which an expert approves a monitored export. Fails with UNKNOWN_CERTIFICATE,
/// WRONG_STATE or SIGNER_NOT_AUTHORISED (the measure does not name the signer as an expert).
Result<void> apply(Context& context, const v1::CertificateCoapprove& event);
/// Handles `cert.void`, which cancels a certificate. For a re-export, the carats are credited back to the imports or
/// lots that they came from. Fails with WRONG_STATE after shipment.
Result<void> apply(Context& context, const v1::CertificateVoid& event);
/// Handles `cert.expire`, which ends a certificate that was not shipped in time. For a re-export, the carats are
/// credited back to the imports or lots that they came from. Fails with WRONG_STATE or NOT_EXPIRED.
Result<void> apply(Context& context, const v1::CertificateExpire& event);
/// Handles `cert.ship`. Membership and measures are checked again, because they may have changed since issue. Fails
/// with CO_APPROVAL_MISSING, WRONG_STATE, BAD_DATES, CERT_EXPIRED, an error of require_may_trade() for today or for
/// the stated date, or NOT_FOUND (a required
/// export note is missing).
Result<void> apply(Context& context, const v1::CertificateShip& event);
/// Handles `cert.arrive`. Fails with WRONG_STATE unless the certificate is shipped or lost.
Result<void> apply(Context& context, const v1::CertificateArrive& event);
/// Handles `cert.lost` from the exporter or the importer. Fails with SIGNER_NOT_AUTHORISED or WRONG_STATE.
Result<void> apply(Context& context, const v1::CertificateLost& event);
/// Handles `cert.replace`, which gives a lost certificate a new number. Fails with UNKNOWN_CERTIFICATE,
/// SIGNER_NOT_AUTHORISED, WRONG_STATE, DUPLICATE_NUMBER, REPLACEMENT_DIFFERS, PREFIX_MISMATCH, BAD_DATES,
/// VALIDITY_TOO_LONG or an error of require_may_trade().
Result<void> apply(Context& context, const v1::CertificateReplace& event);
/// Handles `cert.seize`, by which the importer seizes the goods. Fails with WRONG_STATE or RECORD_FULL (too many
/// seizures).
Result<void> apply(Context& context, const v1::CertificateSeize& event);
/// Handles `seizure.release`, which returns seized goods to the state ARRIVED. Fails with WRONG_STATE.
Result<void> apply(Context& context, const v1::SeizureRelease& event);
/// Handles `seizure.forfeit`, which confiscates seized goods permanently. Fails with WRONG_STATE.
Result<void> apply(Context& context, const v1::SeizureForfeit& event);

/// Handles `receipt.acknowledge` from the trader that the certificate names as its importer. The effect depends on the
/// importing participant's receipt policy. Fails with UNKNOWN_CERTIFICATE, NOT_THE_IMPORTER, ALREADY_ACKNOWLEDGED
/// (the earlier acknowledgement can no longer be corrected),
/// NOT_SHIPPED, WRONG_STATE or BAD_AMOUNT.
Result<void> apply(Context& context, const v1::ReceiptAcknowledge& event);
/// Handles `receipt.confirm` from the importing office. Fails with UNKNOWN_CERTIFICATE, NOT_IMPORTING_AUTHORITY,
/// SIGNER_NOT_AUTHORISED, NOT_CONNECTED, ALREADY_CONFIRMED, NOT_SHIPPED, WRONG_STATE, BAD_DATES, BAD_AMOUNT,
/// EXCESS_OVER_TOLERANCE, ACKNOWLEDGEMENT_MISSING, DUPLICATE_NUMBER (presented twice, and no cause is given) or
/// IMPORTER_RULE. If the trader has already confirmed the receipt and some of the goods have been re-exported, the
/// event finally fails with WRONG_STATE if the office's weight contradicts the trader's.
Result<void> apply(Context& context, const v1::ReceiptConfirm& event);
/// Handles `receipt.supplement`, which records the late arrival of goods that were missing from a confirmed shipment.
/// Fails with MISSING_FIELD (no id), EXISTS_ALREADY (a repeated id), WRONG_STATE, BAD_AMOUNT, EXCESS_OVER_TOLERANCE or
/// IMPORTER_RULE.
Result<void> apply(Context& context, const v1::ReceiptSupplement& event);
/// Handles `receipt.hold`, by which the importing office holds the goods. Fails with WRONG_STATE.
Result<void> apply(Context& context, const v1::ReceiptHold& event);
/// Handles `receipt.refuse`, by which the importing office rejects the goods. Fails with WRONG_STATE.
Result<void> apply(Context& context, const v1::ReceiptRefuse& event);

/// Handles `tech.issue`, which creates the technical certificate for returning refused goods. Fails with WRONG_STATE,
/// DUPLICATE_NUMBER or PREFIX_MISMATCH.
Result<void> apply(Context& context, const v1::TechnicalIssue& event);
/// Handles `tech.close`, by which the exporter confirms that refused goods came back. The carats of a re-export are
/// credited back to their sources. Fails with WRONG_STATE if the goods are not being returned, or if the event names
/// the technical (return) certificate of another shipment.
Result<void> apply(Context& context, const v1::TechnicalClose& event);

/// Handles `incident.report`, which reports a certificate number that is not on the ledger. Fails with
/// NOT_A_PARTICIPANT, SIGNER_NOT_AUTHORISED (neither a root key nor an importing office), KNOWN_CERTIFICATE, BAD_AMOUNT
/// or, under old rules versions, RECORD_FULL.
Result<void> apply(Context& context, const v1::IncidentReport& event);

}  // namespace kimberlite::ledger
