// Event handlers for exceptions in a certificate's life cycle: disputed receipts, closing by agreement,
// denied co-approval, late evidence, duplicate certificates and responses to incidents. Thread-safe: no state.
#pragma once

#include "kimberlite/v1/certificates.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// The days after an office's confirmation within which the importing trader can dispute it.
inline constexpr int kDisputeDays = 30;

/// Handles `receipt.dispute`. Fails with UNKNOWN_CERTIFICATE, NOT_THE_IMPORTER, WRONG_STATE (no office has confirmed
/// the receipt), EXISTS_ALREADY or TOO_LATE (after kDisputeDays).
Result<void> apply(Context& context, const v1::ReceiptDispute& event);
/// Handles `receipt.close_dispute`. Fails with an error of load_as_importer(), or WRONG_STATE (no open dispute).
Result<void> apply(Context& context, const v1::ReceiptCloseDispute& event);
/// Handles `cert.close`. The certificate is closed once both the exporter and the importer have sent this event. Fails
/// with UNKNOWN_CERTIFICATE, SIGNER_NOT_AUTHORISED, WRONG_STATE (not refused, seized or lost) or EXISTS_ALREADY (this
/// side has already agreed).
Result<void> apply(Context& context, const v1::CertificateClose& event);
/// Handles `cert.deny`, by which an expert refuses co-approval. No expert can approve the certificate afterwards, so
/// the exporter has to void it. Fails like `cert.coapprove`.
Result<void> apply(Context& context, const v1::CertificateDeny& event);
/// Handles `cert.note`, which records evidence about a certificate without changing it. Fails with UNKNOWN_CERTIFICATE,
/// NOT_A_PARTICIPANT (neither a member nor an observer) or RECORD_FULL.
Result<void> apply(Context& context, const v1::CertificateNote& event);
/// Handles `cert.second_paper`, which reports a second printed certificate with the number of a genuine one. Fails with
/// NOT_A_PARTICIPANT, UNKNOWN_CERTIFICATE, BAD_AMOUNT or RECORD_FULL.
Result<void> apply(Context& context, const v1::CertificateSecondPaper& event);
/// Handles `cert.close_incident`, which responds to a report of a forged certificate. The signer is the reporter, or
/// the exporter that the certificate claims to come from. The incident is closed once both have responded to every
/// report; a new report reopens it. Fails with NOT_FOUND or SIGNER_NOT_AUTHORISED (no open report awaits the signer's
/// response).
Result<void> apply(Context& context, const v1::IncidentClose& event);

}  // namespace kimberlite::ledger
