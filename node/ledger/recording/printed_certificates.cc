#include "node/ledger/recording/printed_certificates.h"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <limits>
#include <optional>
#include <string>
#include <vector>

#include "node/ledger/certificate/dates.h"
#include "node/ledger/certificate/duplicates.h"
#include "node/ledger/certificate/receipt.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/certificate/trade_restrictions.h"
#include "node/ledger/concat.h"
#include "node/ledger/correction_queue.h"
#include "node/ledger/lookups/active_measures.h"
#include "node/ledger/lookups/amounts.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/origin_set.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/lookups/recordings.h"
#include "node/ledger/lookups/registries.h"
#include "node/ledger/lookups/traders.h"
#include "node/ledger/recording/events.h"
#include "node/ledger/state_key.h"
#include "node/ledger/stored_sentences.h"
#include "node/ledger/values/encrypted_values.h"
#include "proto/base/civil_time.h"

namespace kimberlite::ledger {
namespace {

/// No government issues certificates that are valid for longer than ten years, so a later expiry is a typing error.
constexpr std::int32_t kPrintedValidityDaysMax = 3653;

/// Adds the next step to an error about what a printed certificate states. A reason's general remedy is meant for the
/// issuer, which can change a certificate.
Error with_advice_for_copy(Error error) {
  // These errors already say how to proceed with the certificate as it is.
  if (error.reason == Reason::HS_SUM_MISMATCH || error.reason == Reason::MALFORMED_NUMBER ||
      (error.reason == Reason::VALIDITY_TOO_LONG && !error.message.has_own_remedy()) ||
      error.reason == Reason::UNKNOWN_TRADER || error.reason == Reason::ORIGIN_NOT_PROVEN ||
      !error.message.remedy().field().empty() ||
      (error.reason == Reason::HS_NOT_ROUGH && error.message.has_own_remedy()))
    return error;
  if (!error.message.has_own_remedy()) error.message.add_remedy("Check your typing.");
  error.message.add_remedy(
      "If the entry matches the certificate, do not change it. Do not release the goods, and contact the exporting "
      "authority.");
  if (error.reason == Reason::PREFIX_MISMATCH)
    error.message.add_remedy(
        "If it uses a further prefix, a motion can list it again with that prefix (event "
        "participant.add_unconnected).");
  return error;
}

Remedy late_recording_advice(const Context& context) {
  return context.has(RulesFeature::kCorrections)
             ? " To record it after the deadline, with a second key, give a reason" + in_field("correction_cause") + "."
             : "";
}

/// Checks that the exporter's certificates can be recorded now.
Result<void> check_recordable_exporter(const Context& context, const std::string& code, Deadline deadline) {
  if (code == context.signer.party())
    return fail(Reason::INTRA_PARTICIPANT, "exporter", concat({"the exporter and the importer are both ", code}),
                "Check your typing. If the certificate has your own prefix, do not release the goods, and ask the "
                "office that issued it.");
  const auto exporter = context.transaction.find<v1::ParticipantRecord>(code);
  if (!exporter)
    return fail(Reason::NOT_A_PARTICIPANT, "exporter", concat({code, " is not listed as a participant"}),
                "Check the code. If it is only the prefix of another participant, give that exporter. If it takes part "
                "in the scheme, a motion must list it first (event "
                "participant.add_unconnected).");
  const bool used_paper = exporter->connected_ms() != 0;
  if (has_recordable_certificates(context, *exporter) || (used_paper && deadline == Deadline::kWaived)) return {};
  const std::int32_t days = context.network.parameters().validity_days();
  return fail(Reason::ALREADY_CONNECTED, "exporter",
              used_paper ? concat({code, " uses this ledger, and a printed certificate can be recorded only until ",
                                   std::to_string(days), " days after its exporter connects"})
                         : concat({code, " issues its certificates on this ledger"}),
              concat({"Ask ", code, " to enter the certificate. If it did not issue it, report an incident."}) +
                  (used_paper ? late_recording_advice(context) : ""));
}

/// Returns the id for a new record. A number that the importer already has needs a stated cause, so that a repeated
/// entry creates no carats.
Result<std::string> new_record_id(const Context& context, const v1::CertificateRecordPrinted& event,
                                  const v1::RecordingsRecord& recordings,
                                  const std::vector<v1::CertificateRecord>& in_use) {
  const std::string& importer = context.signer.party();
  std::optional<std::string> own = own_recording(recordings, importer);
  for (const v1::CertificateRecord& other : in_use)
    if (other.printed_number() != event.number() && other.importer() == importer) own = other.number();
  if (own && event.duplicate_cause().empty())
    return fail(
        Reason::DUPLICATE_NUMBER, "number", concat({importer, " already has the certificate ", *own, " on the ledger"}),
        "Check the number. If this is a second document with the same number, keep the number and give the reason" +
            in_field("duplicate_cause") + ".");
  const std::optional<std::string> id = next_recording_id(recordings, event.number(), importer);
  if (!id)
    return fail(Reason::RECORD_FULL, "number",
                concat({importer, " has already recorded this number ", std::to_string(kRecordingsPerImporterMax),
                        " times, which is the maximum"}),
                "If one of those records is this document, amend it. Otherwise do not release the goods, and report an "
                "incident.");
  // Older rules versions allow a lot of opening stock to have such a name.
  if (context.transaction.contains(key_of<v1::LotRecord>(*id)))
    return fail(Reason::DUPLICATE_NUMBER, "number", concat({"a lot of opening stock is already named ", *id}),
                "Check your typing. If the number is right, do not release the goods, and tell the Chair.");
  return *id;
}

/// Copies a contest from the importer's previous record of the number, so that recording it again unfreezes nothing.
void inherit_contest(const Context& context, const v1::RecordingsRecord& recordings, v1::CertificateRecord& record) {
  for (const v1::Recording& entry : recordings.entries()) {
    if (entry.importer() != record.importer()) continue;
    const auto earlier = context.transaction.find<v1::CertificateRecord>(entry.id()).value();
    if (earlier.has_contest()) *record.mutable_contest() = earlier.contest();
  }
}

/// A long validity does not extend the deadline. One key could otherwise date a record years back, before any ban.
Result<void> check_printed_age(const Context& at_entry, const v1::CertificateRecord& record) {
  const std::int32_t usual_expiry = record.issue_day() + at_entry.network.parameters().validity_days();
  if (record.expiry_day() <= usual_expiry) return {};
  const std::int32_t last_day = usual_expiry + late_entry_days(at_entry, usual_expiry);
  if (today(at_entry) <= last_day) return {};
  return fail(Reason::BAD_DATES, "issue_day",
              concat({"the certificate was issued on ", format_date(record.issue_day()),
                      ", so the deadline for recording it was ", format_date(last_day)}),
              "Check the dates." + late_recording_advice(at_entry));
}

}  // namespace

Result<void> check_printed_dates(const Context& context, const v1::CertificateRecord& record, Deadline deadline) {
  Context then = context;
  then.now = TimeMs{record.issued_ms()};
  TRY(require_dates(
      then, record.issue_day(), record.expiry_day(), std::numeric_limits<std::int32_t>::max(),
      context.has(RulesFeature::kValidityAsPrinted) ? std::optional(kPrintedValidityDaysMax) : std::nullopt));
  if (deadline == Deadline::kEnforced) TRY(check_printed_age(then, record));
  if (const std::int32_t days_expired = today(then) - record.expiry_day();
      days_expired > 0 && deadline == Deadline::kEnforced) {
    const std::string expired = concat({"the certificate expired on ", format_date(record.expiry_day())});
    // Asking for the reason would only lead to the next refusal if the deadline has passed too.
    const bool is_too_late =
        context.has(RulesFeature::kCorrections) && days_expired > late_entry_days(then, record.expiry_day());
    if (record.late_cause().empty() && !is_too_late)
      return fail(Reason::BAD_DATES, "expiry_day", expired,
                  "Check the dates. If the goods left in time, give the reason for recording the certificate now" +
                      in_field("late_cause") + ".");
    if (const std::int32_t days = late_entry_days(then, record.expiry_day()); days_expired > days)
      return fail(Reason::BAD_DATES, "expiry_day",
                  concat({expired, ", but can be recorded only until ", std::to_string(days), " days after that"}),
                  "Check the dates." + late_recording_advice(context));
  }
  const TimeMs connected{context.transaction.find<v1::ParticipantRecord>(record.exporter()).value().connected_ms()};
  if (connected.value == 0 || record.issue_day() <= day_of(connected)) return {};
  return fail(Reason::ALREADY_CONNECTED, "issue_day",
              concat({record.exporter(), " connected to this ledger on ", format_date(day_of(connected)),
                      ", so its later certificates must be on the ledger"}),
              concat({"Check the issue date, or ask ", record.exporter(), " to enter the certificate."}));
}

Result<void> check_printed_fields(const Context& context, const v1::CertificateRecord& record, Deadline deadline) {
  TRY(require_declared_amounts(context, record.weight_centicarats(), record.value_cents(), record.parcels(),
                               record.hs_lines()));
  TRY(check_printed_dates(context, record, deadline));
  const auto on_issue_day = [&](const std::function<Result<void>(const Context&)>& check) {
    return require_allowed_during(context, record.issue_day(), "issue_day", check);
  };
  // The registry knows a listed participant's prefix only from the day of its listing, so today's holder counts too.
  const auto has_prefix = [&](const Context& at) {
    return require_printed_number(at, record.exporter(), record.printed_number());
  };
  if (const Result<void> own = has_prefix(context); !own && !on_issue_day(has_prefix)) return own;
  TRY(on_issue_day([&](const Context& then) { return require_may_trade(then, record); }));
  TRY(require_origins_of_twin(context, record));
  return require_registered_trader(context, record.importer(), record.importer_trader(), "importer_trader");
}

void store_as_arrived(Context& context, v1::CertificateRecord& record, std::string_view cause,
                      std::string_view on_behalf_of) {
  const std::string hold = cause_of_hold(context, record);
  const bool is_held = !hold.empty() || record.state() == v1::CERTIFICATE_STATE_HELD;
  record.set_state(is_held ? v1::CERTIFICATE_STATE_HELD : v1::CERTIFICATE_STATE_ARRIVED);
  note_measures(context, record);
  store_certificate(context, record, stored_sentences::join_causes(cause, hold), on_behalf_of);
  update_duplicate_flags(context, record.printed_number());
}

void set_printed_shipment(v1::CertificateRecord& record) {
  // A printed certificate has no shipment date. Assume that the goods left at the end of the issue date.
  record.set_ship_day(record.issue_day());
  record.set_shipped_ms(std::min(record.issued_ms(), (std::int64_t{record.issue_day()} + 1) * kDayMs - 1));
}

void mark_recording(Context& context, const v1::CertificateRecord& record) {
  v1::RecordingsRecord recordings = recordings_of(context.transaction, record.printed_number());
  std::ranges::find(*recordings.mutable_entries(), record.number(), &v1::Recording::id)->set_voided(!is_in_use(record));
  context.transaction.store(key_of<v1::RecordingsRecord>(record.printed_number()), recordings);
}

void void_recording(Context& context, v1::CertificateRecord& record) {
  undo_receipt(record);
  // No goods travelled under a record that was made by mistake.
  record.clear_shipped_ms();
  record.clear_ship_day();
  record.clear_arrived_ms();
  record.set_presented_twice(false);
  record.set_state(v1::CERTIFICATE_STATE_VOIDED);
  mark_recording(context, record);
}

bool has_recordable_certificates(const Context& context, const v1::ParticipantRecord& exporter) {
  const std::int32_t days = context.network.parameters().validity_days();
  return exporter.unconnected() ||
         (exporter.connected_ms() != 0 && today(context) <= day_of(TimeMs{exporter.connected_ms()}) + days);
}

std::string cause_of_hold(const Context& context, const v1::CertificateRecord& record) {
  if (record.presented_twice()) return stored_sentences::presented_twice();
  if (const auto restriction = restriction_on_recorded(context, record)) return *restriction;
  Context then = context;
  for (const std::int64_t at_ms : {context.now.value, record.shipped_ms(), record.issue_day() * kDayMs}) {
    then.now = TimeMs{at_ms};
    auto measure = export_monitoring(then, record.exporter());
    if (!measure) measure = partial_export(then, record.exporter());
    if (measure) return stored_sentences::exports_restricted(measure->id(), record.exporter());
  }
  return {};
}

Result<v1::CertificateRecord> record_printed(Context& context, const v1::CertificateRecordPrinted& event,
                                             Deadline deadline) {
  TRY(require_member(context));
  TRY(require_importing_office(context.signer));
  TRY(require_named_office(context.signer, event.body()));
  TRY(check_recordable_exporter(context, event.exporter(), deadline));

  v1::CertificateRecord record;
  record.set_printed_number(event.number());
  record.set_exporter(event.exporter());
  record.set_importer(context.signer.party());
  record.set_recording_body(event.body());
  record.set_issued_ms(context.now.value);
  record.set_arrived_ms(context.now.value);
  record.set_late_cause(event.late_cause());
  record.set_revision(1);
  copy_printed_fields(event, record);
  if (const auto checked = check_printed_fields(context, record, deadline); !checked)
    return std::unexpected(with_advice_for_copy(checked.error()));
  TRY(declare_value(context, record, event.number(), event.encrypted_value()));

  v1::RecordingsRecord recordings = recordings_of(context.transaction, event.number());
  const std::vector<v1::CertificateRecord> in_use = certificates_in_use(context, event.number());
  TRY_ASSIGN(const std::string id, new_record_id(context, event, recordings, in_use));
  record.set_number(id);
  if (const auto other = other_spelling(context, event.number()))
    inherit_contest(context, recordings_of(context.transaction, *other), record);
  inherit_contest(context, recordings, record);
  record.set_presented_twice(!in_use.empty());
  v1::Recording& entry = *recordings.add_entries();
  entry.set_id(id);
  entry.set_importer(record.importer());
  if (recordings.has_proposals())
    end_pending_corrections(context, *recordings.mutable_proposals(), v1::CORRECTION_STATE_LAPSED, record.importer());
  context.transaction.store(key_of<v1::RecordingsRecord>(event.number()), recordings);
  store_as_arrived(context, record, event.duplicate_cause(), record.exporter());
  return record;
}

}  // namespace kimberlite::ledger
