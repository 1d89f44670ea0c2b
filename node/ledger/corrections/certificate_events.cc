// Translates each event that corrects a certificate into undos and amendments.
#include <string>

#include "node/ledger/certificate/correct.h"
#include "node/ledger/certificate/receipt.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/concat.h"
#include "node/ledger/corrections/certificate_change.h"
#include "node/ledger/corrections/change.h"
#include "node/ledger/corrections/restatement.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/lookups/recordings.h"
#include "node/ledger/lookups/registries.h"
#include "node/ledger/recording/events.h"
#include "node/ledger/recording/printed_certificates.h"
#include "node/ledger/state_key.h"
#include "node/ledger/stock/balances.h"

namespace kimberlite::ledger {
namespace {

template <typename Event>
Result<v1::CertificateRecord> load_as_read(const Context& context, const Event& event) {
  TRY_ASSIGN(v1::CertificateRecord certificate, load_certificate(context, event.number()));
  TRY(require_as_read(event.corrections(), certificate.corrections()));
  return certificate;
}

Result<v1::CertificateRecord> load_own_record(const Context& context, const std::string& id) {
  TRY_ASSIGN(v1::CertificateRecord record, load_as_importer(context, id));
  TRY(require_recorded(record));
  TRY(require_state(context, record));
  return record;
}

/// Returns the restatement of a certificate with the amounts of `cert.correct` or `cert.amend_record`.
template <typename Event>
v1::CorrectCertificate with_amounts_of(const Event& event, const v1::CertificateRecord& certificate) {
  v1::CorrectCertificate amendment = restatement_of(certificate);
  amendment.set_weight_centicarats(event.weight_centicarats());
  amendment.set_value_cents(event.value_cents());
  *amendment.mutable_hs_lines() = event.hs_lines();
  *amendment.mutable_encrypted_value() = event.encrypted_value();
  return amendment;
}

}  // namespace

Result<void> make_change(Context& context, const v1::CorrectUndo& event, Change& change) {
  TRY_ASSIGN(const v1::CertificateRecord certificate, load_as_read(context, event));
  CertificateChange edit(context, certificate, change);
  TRY(edit.undo(event.step()));
  return edit.finish();
}

Result<void> make_change(Context& context, const v1::CorrectCancel& event, Change& change) {
  TRY_ASSIGN(const v1::CertificateRecord certificate, load_as_read(context, event));
  CertificateChange edit(context, certificate, change);
  TRY(edit.cancel());
  return edit.finish();
}

Result<void> make_change(Context& context, const v1::CorrectCertificate& event, Change& change) {
  TRY_ASSIGN(const v1::CertificateRecord certificate, load_as_read(context, event));
  if (const std::uint32_t next = revision_of(certificate) + 1; event.revision() != next)
    return fail(Reason::WRONG_STATE, "revision",
                concat({"the certificate's next revision is ", std::to_string(next), ", not ",
                        std::to_string(event.revision())}),
                "Read the certificate again.");
  CertificateChange edit(context, certificate, change);
  TRY(edit.amend(event));
  return edit.is_unchanged() ? refuse_unchanged() : edit.finish();
}

Result<void> make_change(Context& context, const v1::CorrectReceipt& event, Change& change) {
  TRY_ASSIGN(const v1::CertificateRecord certificate, load_as_read(context, event));
  CertificateChange edit(context, certificate, change);
  TRY(edit.amend_receipt(event));
  return edit.is_unchanged() ? refuse_unchanged() : edit.finish();
}

Result<void> make_change(Context& context, const v1::CorrectTrader& event, Change& change) {
  TRY_ASSIGN(const v1::CertificateRecord certificate, load_as_read(context, event));
  CertificateChange edit(context, certificate, change);
  TRY(edit.name_importing_trader(event.importer_trader()));
  return edit.is_unchanged() ? refuse_unchanged() : edit.finish();
}

Result<void> make_change(Context& context, const v1::CertificateCorrect& event, Change& change) {
  TRY_ASSIGN(const v1::CertificateRecord certificate, load_as_exporter(context, event.number()));
  TRY(check_correction(context, certificate, event));
  CertificateChange edit(context, certificate, change);
  TRY(edit.amend(with_amounts_of(event, certificate)));
  return edit.finish();
}

Result<void> make_change(Context& context, const v1::CertificateAmendRecord& event, Change& change) {
  TRY_ASSIGN(const v1::CertificateRecord certificate, load_own_record(context, event.number()));
  v1::CorrectCertificate amendment = with_amounts_of(event, certificate);
  amendment.set_parcels(event.parcels());
  amendment.set_unknown_origin(event.unknown_origin());
  amendment.set_issue_day(event.issue_day());
  amendment.set_expiry_day(event.expiry_day());
  amendment.set_importer_trader(event.importer_trader());
  amendment.set_scan_digest(event.scan_digest());
  *amendment.mutable_origins() = event.origins();
  *amendment.mutable_seals() = event.seals();
  // Released programs confirm the receipt again after this event. A receipt that is drawn from cannot be removed.
  amendment.set_with_receipt(used_centicarats(certificate) != 0);
  CertificateChange edit(context, certificate, change);
  if (!amendment.with_receipt()) TRY(edit.drop_receipt());
  TRY(edit.amend(amendment));
  return edit.finish();
}

Result<void> make_change(Context& context, const v1::CertificateVoidRecord& event, Change& change) {
  TRY_ASSIGN(const v1::CertificateRecord certificate, load_own_record(context, event.number()));
  CertificateChange edit(context, certificate, change);
  TRY(edit.cancel());
  return edit.finish();
}

Result<void> make_change(Context& context, const v1::ReceiptWithdraw& event, Change& change) {
  TRY_ASSIGN(const v1::CertificateRecord certificate, load_as_importer(context, event.number()));
  TRY(require_state(context, certificate));
  CertificateChange edit(context, certificate, change);
  TRY(edit.undo(certificate.unchecked() ? v1::STEP_KIND_ACKNOWLEDGEMENT : v1::STEP_KIND_RECEIPT));
  return edit.finish();
}

OriginSet origins_dropped_by(const Context& context, const v1::CertificateRecord& record) {
  OriginSet earlier;
  for (const std::string& spelling : spellings_of(context, record.printed_number())) {
    const v1::RecordingsRecord recordings = recordings_of(context.transaction, spelling);
    for (const v1::Recording& entry : recordings.entries())
      if (entry.voided() && entry.importer() == record.importer())
        earlier.add(origins_of(context.transaction.find<v1::CertificateRecord>(entry.id()).value()));
  }
  return earlier.without(origins_of(record));
}

Result<void> make_change(Context& context, const v1::CertificateRecordPrinted& event, Change& change) {
  TRY_ASSIGN(v1::CertificateRecord record, record_printed(context, event, Deadline::kWaived));
  note_removed_origins(context, origins_dropped_by(context, record), record, change);
  if (!is_unconnected(context, record.exporter())) record.set_unattested_centicarats(record.weight_centicarats());
  record.mutable_history(0)->set_correction(change.record.id());
  count_correction(record, change);
  context.transaction.store(key_of<v1::CertificateRecord>(record.number()), record);
  change.passes_deadline = true;
  change.record.set_about(record.number());
  change.record.set_widens(true);
  *change.record.mutable_after()->mutable_certificate() = record;
  return {};
}

}  // namespace kimberlite::ledger
