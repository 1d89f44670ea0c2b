// The corrections of the rules versions in which one key makes them at once.
#include <cstdint>
#include <string>

#include "kimberlite/v1/certificates.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "node/ledger/certificate/correct.h"
#include "node/ledger/certificate/duplicates.h"
#include "node/ledger/certificate/receipt.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/concat.h"
#include "node/ledger/legacy/handlers.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/recording/events.h"
#include "node/ledger/recording/printed_certificates.h"
#include "node/ledger/values/encrypted_values.h"
#include "proto/base/civil_time.h"
#include "proto/genesis/parameter_defaults.h"

namespace kimberlite::ledger {
namespace {

/// The most revisions of one record. The limit leaves space in its history for other parties.
constexpr std::uint32_t kRevisionsMax = 8;

Result<void> check_withdrawal(const Context& context, const v1::CertificateRecord& certificate) {
  TRY(require_state(context, certificate));
  if (certificate.drawn_centicarats() != 0)
    return fail(Reason::WRONG_STATE, "number",
                "the receipt cannot be withdrawn, because a re-export draws on these goods (its certificate lists them "
                "as a source)",
                "If the re-export has not been shipped, void its certificate and try again.");
  if (certificate.receipt_vouched_by() == v1::VOUCHER_EXPORTER_ONLY &&
      !acts_for(context, context.signer.party(), certificate.exporter()))
    return fail(Reason::SIGNER_NOT_AUTHORISED, "number",
                "the exporter recorded this receipt from paper, so you cannot withdraw it",
                "If it is wrong, attach a note to the certificate (event cert.note).");
  if (certificate.receiving_body() != context.signer.holder())
    return fail(Reason::SIGNER_NOT_AUTHORISED, "number",
                concat({"a receipt must be withdrawn by the office that confirmed it (",
                        certificate.receiving_body().empty() ? "none so far, as only the trader has confirmed it"
                                                             : certificate.receiving_body(),
                        "), not by ", context.signer.holder()}));
  const v1::Parameters& parameters = context.network.parameters();
  const std::int32_t hours = parameters.has_receipt_withdrawal_hours() ? parameters.receipt_withdrawal_hours()
                                                                       : kReceiptWithdrawalHoursDefault;
  const TimeMs end{certificate.received_ms() + hours * kHourMs};
  if (context.now.value <= end.value) return {};
  return fail(Reason::TOO_LATE, "number", concat({"the deadline for withdrawing this receipt was ", format_time(end)}));
}

/// Loads a record that its importer may still amend or void.
Result<v1::CertificateRecord> load_undrawn_record(const Context& context, const std::string& id) {
  TRY_ASSIGN(v1::CertificateRecord record, load_as_importer(context, id));
  TRY(require_recorded(record));
  TRY(require_state(context, record));
  if (record.drawn_centicarats() == 0) return record;
  return fail(Reason::WRONG_STATE, "number", "the record cannot be changed, because a re-export draws on these goods",
              "If the re-export has not been shipped, void its certificate and try again. Otherwise attach a note "
              "(event cert.note).");
}

}  // namespace

Result<void> correct_alone(Context& context, const v1::CertificateCorrect& event) {
  TRY_ASSIGN(v1::CertificateRecord certificate, load_as_exporter(context, event.number()));
  TRY(check_correction(context, certificate, event));

  if (context.has(RulesFeature::kCorrectionLimitFromFirstWeight))
    certificate.set_first_weight_centicarats(correction_base_weight(context, certificate));
  certificate.set_weight_centicarats(event.weight_centicarats());
  certificate.set_value_cents(event.value_cents());
  *certificate.mutable_hs_lines() = event.hs_lines();
  TRY(declare_value(context, certificate, event.number(), event.encrypted_value()));
  store_certificate(context, certificate, event.cause());
  return {};
}

Result<void> withdraw_receipt_in_time(Context& context, const v1::ReceiptWithdraw& event) {
  TRY_ASSIGN(v1::CertificateRecord certificate, load_as_importer(context, event.number()));
  TRY(check_withdrawal(context, certificate));
  clear_receipt(certificate);
  certificate.clear_receiving_body();
  certificate.set_state(v1::CERTIFICATE_STATE_ARRIVED);
  store_certificate(context, certificate, event.cause());
  return {};
}

Result<void> amend_undrawn_record(Context& context, const v1::CertificateAmendRecord& event) {
  TRY_ASSIGN(const v1::CertificateRecord before, load_undrawn_record(context, event.number()));
  if (before.revision() >= kRevisionsMax)
    return fail(Reason::RECORD_FULL, "number",
                concat({"a record can have at most ", std::to_string(kRevisionsMax), " revisions"}),
                "Replace the record in one transaction (`kimberlite record --replaces`).");
  v1::CertificateRecord record = before;
  copy_printed_fields(event, record);
  OriginSet united = origins_of(record);
  united.add(origins_of(before));
  if (united != origins_of(record))
    return fail(Reason::ORIGIN_NOT_PROVEN, "origins",
                concat({"an amendment must keep all recorded origins (", origins_of(before).to_string(), ")"}),
                "To remove one, replace the record in one transaction (`kimberlite record --replaces`).");
  if (record.late_cause().empty() && record.expiry_day() < day_of(TimeMs{record.issued_ms()}))
    record.set_late_cause(event.cause());
  TRY(check_printed_fields(context, record, Deadline::kEnforced));
  TRY(declare_value(context, record, event.number(), event.encrypted_value()));

  record.set_revision(before.revision() + 1);
  undo_receipt(record);
  // An acknowledgement is the word of the trader that the record named.
  if (record.importer_trader() != before.importer_trader()) record.clear_acknowledgement();
  store_as_arrived(context, record, event.cause(), "");
  return {};
}

Result<void> void_undrawn_record(Context& context, const v1::CertificateVoidRecord& event) {
  TRY_ASSIGN(v1::CertificateRecord record, load_undrawn_record(context, event.number()));
  void_recording(context, record);
  store_certificate(context, record, event.cause());
  update_duplicate_flags(context, record.printed_number());
  return {};
}

}  // namespace kimberlite::ledger
