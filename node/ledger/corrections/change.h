// The changes that corrections make. Each function checks one proposal, writes its result to the transaction, and
// describes it in a Change. It does not look at signatures: proposals.cc first runs it on a copy of the transaction,
// and again on the transaction itself once all have signed. The context's signer is always the proposer. Thread-safe:
// no state.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "kimberlite/v1/certificates.pb.h"
#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "node/ledger/context.h"
#include "node/ledger/lookups/origin_set.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// A signature that a correction needs besides that of its proposer.
struct NeededSignature {
  v1::SignerRole role{};
  std::vector<std::string> parties;  ///< Any one of them can sign.
  /// True if a motion can sign in any case. Otherwise it can only after all of `parties` have left.
  bool is_open_to_motion{};
};

struct Change {
  /// The caller sets `id`, `cause` and `proposed_ms`. The change sets `about`, `entered_ms` and the fields from `step`
  /// on, except for `late`.
  v1::CorrectionRecord record;
  std::vector<NeededSignature> needed;
  bool passes_deadline{};  ///< True if it enters something for which the time limit has passed.
  bool returns_stock{};    ///< True if it gives imported carats of production back to their sources.
};

/// Lists `origins` as those that the correction removes from the certificate.
void note_removed_origins(const Context& context, const OriginSet& origins, v1::CertificateRecord& certificate,
                          Change& change);
/// Fails with WRONG_STATE if the record has been corrected since the proposer read it.
Result<void> require_as_read(std::uint32_t corrections_read, std::uint32_t corrections_now);
/// Returns the CORRECTION_NOT_ALLOWED error for an amendment that restates the record as it is.
Result<void> refuse_unchanged();

/// Counts the correction in the record that it changes.
template <typename Record>
void count_correction(Record& record, Change& change) {
  change.record.set_previous(record.last_correction());
  record.set_last_correction(change.record.id());
  record.set_corrections(record.corrections() + 1);
}

/// The changes of a certificate fail with UNKNOWN_CERTIFICATE, SIGNER_NOT_AUTHORISED (not the side that made the
/// entry), WRONG_STATE, CORRECTION_NOT_ALLOWED, or an error that a new entry with the changed fields would have.
Result<void> make_change(Context& context, const v1::CorrectUndo& event, Change& change);
Result<void> make_change(Context& context, const v1::CorrectCancel& event, Change& change);
Result<void> make_change(Context& context, const v1::CorrectCertificate& event, Change& change);
Result<void> make_change(Context& context, const v1::CorrectReceipt& event, Change& change);
Result<void> make_change(Context& context, const v1::CorrectTrader& event, Change& change);

/// The events of earlier rules versions first check the signer and the state as they did there.
Result<void> make_change(Context& context, const v1::CertificateCorrect& event, Change& change);
Result<void> make_change(Context& context, const v1::CertificateAmendRecord& event, Change& change);
Result<void> make_change(Context& context, const v1::CertificateVoidRecord& event, Change& change);
Result<void> make_change(Context& context, const v1::ReceiptWithdraw& event, Change& change);

/// Records a certificate after the deadline, or again with fewer origins. Fails like record_printed().
Result<void> make_change(Context& context, const v1::CertificateRecordPrinted& event, Change& change);
/// Returns the origins of the importer's voided records of the same printed number that `record` lacks.
OriginSet origins_dropped_by(const Context& context, const v1::CertificateRecord& record);

/// These fail with NOT_FOUND, WRONG_PARTY, WRONG_STATE, CORRECTION_NOT_ALLOWED, ZONE_NOT_ALLOWED (a closed area),
/// SOURCE_OVERDRAWN (less than is drawn), or an error that a new note with the changed fields would have.
Result<void> make_change(Context& context, const v1::CorrectLicence& event, Change& change);
Result<void> make_change(Context& context, const v1::CorrectNote& event, Change& change);

/// Fails with NOT_FOUND, WRONG_PARTY or WRONG_STATE (it is undone already).
Result<void> make_change(Context& context, const v1::CorrectWriteOff& event, Change& change);

}  // namespace kimberlite::ledger
