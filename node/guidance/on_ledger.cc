#include "node/guidance/on_ledger.h"

#include <google/protobuf/message.h>

#include <algorithm>
#include <array>
#include <ranges>
#include <set>
#include <string>
#include <string_view>

#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/guidance/verdicts/certificate_ids.h"
#include "node/ledger/lookups/recordings.h"
#include "node/ledger/transaction.h"
#include "proto/messages/event.h"
#include "proto/text/message_json.h"

namespace kimberlite::guidance {
namespace {

namespace json = boost::json;

constexpr std::string_view kReceipt = "receipt.confirm";
constexpr std::string_view kRecord = "cert.record";
constexpr std::string_view kPrintedReceipt = "receipt.record";
/// The events whose fields are all stored in the certificate's record.
constexpr auto kComparableEvents = std::to_array<std::string_view>(
    {"cert.issue", "cert.ship", "cert.arrive", kReceipt, kRecord, "cert.amend_record", "cert.void_record",
     "cert.attest", "cert.contest", "cert.answer_contest", kPrintedReceipt});

/// Returns the name of the certificate field that stores an event field. Received figures have fields of their own.
std::string name_in_record(std::string_view event, const std::string& name) {
  if (name == "body")
    return event == kReceipt ? "receiving_body" : event == kRecord ? "recording_body" : "issuing_body";
  if (event == kRecord && name == "number") return "printed_number";
  if (event == kPrintedReceipt && name == "scan_digest") return "receipt_digest";
  const bool is_received =
      (event == kReceipt || event == kPrintedReceipt) && (name == "carats" || name == "usd" || name == "parcels");
  return is_received ? "received_" + name : name;
}

/// Returns false if the certificate has no value to compare with the event's field. Only the history has the reason for
/// a late shipment or receipt, and older rules versions stored no date for them.
bool is_stored(const v1::CertificateRecord& certificate, std::string_view event, std::string_view name) {
  if (name == "ship_date") return certificate.ship_day() != 0;
  if (name == "receipt_date") return certificate.receipt_day() != 0;
  return name != "late_cause" || event == "cert.issue" || event == kRecord;
}

/// Returns true if only the history stores the field. The rules may append a further cause to it.
bool is_kept_in_history(std::string_view name) {
  return name == "cause" || name == "duplicate_cause" || name == "text";
}

/// Returns true if a later event has undone the event.
bool is_undone(const v1::CertificateRecord& certificate, std::string_view event) {
  if (event == "cert.attest") return certificate.vouched_by() != v1::VOUCHER_EXPORTER;
  if (event == "cert.contest") return !certificate.has_contest();
  return event == kRecord && certificate.state() == v1::CERTIFICATE_STATE_VOIDED;
}

/// Returns a list of origins as a record stores it: sorted, and without repetitions.
json::value sorted_origins(const json::value& origins) {
  const auto codes = json::value_to<std::set<std::string>>(origins);
  return json::array(codes.begin(), codes.end());
}

/// Removes the dollars from two lists of goods lines, unless both have them.
void drop_unknown_prices(json::value& typed, json::value& kept) {
  const auto has_prices = [](const json::value& lines) {
    return std::ranges::all_of(lines.get_array(),
                               [](const json::value& line) { return line.get_object().contains("usd"); });
  };
  if (has_prices(typed) && has_prices(kept)) return;
  for (json::value* lines : {&typed, &kept})
    for (json::value& line : lines->get_array()) line.get_object().erase("usd");
}

bool matches_record(const EventContent& event, const v1::CertificateRecord& certificate) {
  const std::string_view kind = event.kind->name;
  const auto history = std::views::reverse(certificate.history());
  const auto line = std::ranges::find(history, kind, &v1::HistoryLine::event);
  if (line == history.end() || is_undone(certificate, kind)) return false;
  auto event_fields = message_to_json(*event.message);
  if (auto* origins = event_fields.if_contains("origins")) *origins = sorted_origins(*origins);
  auto record = message_to_json(certificate);
  const bool is_confidential = certificate.has_declared_value();
  if (is_confidential && event_fields.contains("hs") && record.contains("hs"))
    drop_unknown_prices(event_fields.at("hs"), record.at("hs"));
  // Equal amounts have different encrypted values, so only opened amounts are compared.
  const bool is_encrypted = event_fields.erase("encrypted_value") > 0;
  for (int index = 0; index < event.kind->type->field_count(); ++index) {
    const auto& field = *event.kind->type->field(index);
    const std::string name = json_name(field);
    const json::value* value = event_fields.if_contains(name);
    const bool is_hidden_price = is_confidential && field_option(field).price();
    if (is_hidden_price && ((value == nullptr && is_encrypted) || !record.contains(name_in_record(kind, name))))
      continue;
    if (value == nullptr && field_option(field).default_() == v1::FieldOption::AS_DECLARED)
      value = record.if_contains(name);
    if (value == nullptr || !is_stored(certificate, kind, name)) continue;
    if (is_kept_in_history(name)) {
      if (!line->cause().starts_with(text_at(event_fields, name))) return false;
      continue;
    }
    const auto* kept = record.if_contains(name_in_record(kind, name));
    if (kept == nullptr || *kept != *value) return false;
  }
  return true;
}

}  // namespace

bool is_on_ledger(const StateReader& state, const v1::Event& event, std::string_view party) {
  if (std::ranges::find(kComparableEvents, event_name(event)) == kComparableEvents.end()) return false;
  const v1::Event resolved = resolve_numbers_in(state, event, party).event;
  const auto content = open_event(resolved);
  if (!content) return false;
  const ledger::Transaction records(state);
  const auto matches = [&](const std::string& id) {
    const auto certificate = records.find<v1::CertificateRecord>(id);
    return certificate && matches_record(*content, *certificate);
  };
  const std::string number = event_certificate_number(resolved);
  if (content->kind->name != kRecord) return matches(number);
  const v1::RecordingsRecord recordings = ledger::recordings_of(records, number);
  return std::ranges::any_of(recordings.entries(), [&](const v1::Recording& entry) {
    return entry.importer() == party && matches(entry.id());
  });
}

bool repeats_correction(const StateReader& state, const v1::Event& event) {
  if (!event.has_certificate_correct()) return false;
  const v1::CertificateCorrect& correction = event.certificate_correct();
  const auto certificate = ledger::Transaction(state).find<v1::CertificateRecord>(correction.number());
  const auto is_same_line = [](const v1::HsLine& a, const v1::HsLine& b) {
    return a.code() == b.code() && a.weight_centicarats() == b.weight_centicarats() &&
           a.value_cents() == b.value_cents();
  };
  const auto has_cause = [&](const v1::HistoryLine& line) {
    return line.event() == event_name(event) && line.cause() == correction.cause();
  };
  return certificate && certificate->has_declared_value() && certificate->value_cents() != 0 &&
         certificate->value_cents() == correction.value_cents() &&
         certificate->weight_centicarats() == correction.weight_centicarats() &&
         std::ranges::equal(certificate->hs_lines(), correction.hs_lines(), is_same_line) &&
         std::ranges::any_of(certificate->history(), has_cause);
}

}  // namespace kimberlite::guidance
