#include "node/prepare/on_ledger.h"

#include <google/protobuf/message.h>
#include <google/protobuf/text_format.h>
#include <google/protobuf/util/message_differencer.h>

#include <absl/strings/str_cat.h>
#include <algorithm>
#include <array>
#include <ranges>
#include <string>
#include <string_view>
#include <utility>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "node/facts/phase.h"
#include "node/facts/rules_view.h"
#include "node/facts/verdicts/certificate_ids.h"
#include "node/ledger/certificate/deliveries.h"
#include "node/ledger/corrections/draws.h"
#include "node/ledger/lookups/mined_part.h"
#include "node/ledger/lookups/origin_set.h"
#include "node/ledger/lookups/recordings.h"
#include "node/ledger/transaction.h"
#include "node/prepare/empty_field.h"
#include "node/prepare/stock/allocator.h"
#include "node/prepare/stock/write_offs.h"
#include "proto/base/decimal.h"
#include "proto/base/reason.h"
#include "proto/messages/event.h"
#include "proto/text/message_json.h"

namespace kimberlite::prepare {
namespace {

namespace json = boost::json;

constexpr std::string_view kReceipt = "receipt.confirm";
constexpr std::string_view kRecord = "cert.record";
constexpr std::string_view kPrintedReceipt = "receipt.record";
constexpr std::string_view kContradictsIssued = "contradicts_issued";
constexpr std::string_view kSeveralDeliveries = "several_deliveries";
/// The events whose fields are all stored in the certificate's record.
constexpr auto kComparableEvents =
    std::to_array<std::string_view>({"cert.issue", "cert.ship", "cert.arrive", kReceipt, kRecord, "cert.amend_record",
                                     "cert.void_record", "cert.attest", "cert.contest", "cert.answer_contest",
                                     kPrintedReceipt, "cert.void", "cert.lost", "cert.replace", "receipt.refuse"});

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

/// Returns false for the date of a shipment or receipt under the older rules versions, which stored none.
bool is_stored(const v1::CertificateRecord& certificate, std::string_view name) {
  if (name == "ship_date") return certificate.ship_day() != 0;
  return name != "receipt_date" || certificate.receipt_day() != 0;
}

/// Returns true if only the history stores the field.
bool is_kept_in_history(std::string_view name) {
  return name == "cause" || name == "duplicate_cause" || name == "text";
}

/// Returns true if a later event has undone the event.
bool is_undone(const v1::CertificateRecord& certificate, std::string_view event) {
  if (event == "cert.attest") return certificate.vouched_by() != v1::VOUCHER_EXPORTER;
  if (event == kReceipt || event == kPrintedReceipt) return certificate.received_ms() == 0 || certificate.unchecked();
  if (event == "cert.contest") return !certificate.has_contest();
  return event == kRecord && certificate.state() == v1::CERTIFICATE_STATE_VOIDED;
}

/// Returns the origins that the event gives its certificate.
ledger::OriginSet origins_after(const v1::Event& event, const v1::CertificateRecord& certificate) {
  ledger::OriginSet origins = ledger::origins_of(certificate);
  if (event.has_certificate_issue()) {
    // Only a rules version that stores a list of origins takes them from the sources.
    const v1::CertificateIssue& issue = event.certificate_issue();
    if ((issue.allocated() || asks_for_allocation(event)) && !states_origin(issue)) return {origins.known, true};
    if (ledger::has_imported_goods(issue) && !states_origin(issue) && !ledger::listed_origins(certificate).empty())
      return origins;
    origins = ledger::origins_of(issue);
    if (ledger::states_parts(issue) && ledger::is_mixed_production(certificate))
      origins.known.insert(issue.mined_origin().empty() ? certificate.mined_origin() : issue.mined_origin());
  } else if (v1::CertificateRecordPrinted printed; event.other().UnpackTo(&printed)) {
    origins = ledger::listed_origins(printed);
    origins.has_unknown = origins.has_unknown || origins.known.empty();
  } else if (v1::CertificateAmendRecord amendment; event.other().UnpackTo(&amendment)) {
    if (!amendment.origins().empty()) origins.known = ledger::listed_origins(amendment).known;
    origins.has_unknown = origins.has_unknown || amendment.unknown_origin();
  }
  return origins;
}

/// Removes the amounts of the goods lines that cannot be compared or need not be: dollars that only one side has, and
/// the amounts of a single line that only repeat the event's totals.
void drop_uncompared_amounts(json::object& event, json::object& record, bool is_confidential) {
  if (!event.contains("hs") || !record.contains("hs")) return;
  json::array& typed = event.at("hs").get_array();
  json::array& kept = record.at("hs").get_array();
  for (const std::string_view key : {"carats", "usd"}) {
    const auto lacks_key = [&](const json::value& line) { return !line.get_object().contains(key); };
    const bool is_unknown = is_confidential && key == "usd" &&
                            (std::ranges::any_of(typed, lacks_key) || std::ranges::any_of(kept, lacks_key));
    const bool repeats_total = typed.size() == 1 && kept.size() == 1 && event.contains(key) &&
                               text_at(typed[0].get_object(), key) == text_at(event, key);
    if (!is_unknown && !repeats_total) continue;
    for (json::array* lines : {&typed, &kept})
      for (json::value& line : *lines) line.get_object().stable_erase(key);
  }
}

/// Returns true if an empty value in the field states that the certificate has none. A cause describes no certificate.
bool can_state_none(const google::protobuf::FieldDescriptor& field) {
  return (field.is_repeated() || field.cpp_type() == google::protobuf::FieldDescriptor::CPPTYPE_STRING) &&
         field_option(field).default_() == v1::FieldOption::NOTHING && !json_name(field).ends_with("cause");
}

/// Returns EarlierEvent::why for the signer's own certificate.
std::string_view conflict_with_issued(const v1::CertificateRecord& certificate) {
  if (facts::is_in_phase(certificate, {facts::kUnused})) return {};
  return facts::is_in_phase(certificate, {facts::kUnshipped}) ? kContradictsIssued : "contradicts_used";
}

/// Returns EarlierEvent::why for the signer's own receipt.
std::string_view conflict_with_receipt(const v1::CertificateRecord& certificate) {
  const bool is_short = certificate.state() == v1::CERTIFICATE_STATE_CONFIRMED_SHORT;
  return is_short || !certificate.supplements().empty() ? kSeveralDeliveries : std::string_view();
}

/// Returns EarlierEvent::remedy for an entry that the signer made, under the rules versions with corrections.
std::string_view remedy_for_entry(std::string_view kind, const v1::CertificateRecord& certificate,
                                  const Comparison& comparison) {
  const bool is_receipt = kind == kReceipt || kind == kPrintedReceipt;
  if (!is_receipt && kind != "cert.issue" && kind != "cert.ship" && kind != kRecord) return {};
  const auto& type = is_receipt ? *v1::CorrectReceipt::descriptor() : *v1::CorrectCertificate::descriptor();
  const auto can_change = [&](const Difference& one) {
    return one.field == "origin" || (one.field != "cause" && field_named(type, one.field) != nullptr);
  };
  if (!ledger::holds_its_sources(certificate) || std::ranges::none_of(comparison.differences, can_change) ||
      std::ranges::count(comparison.differences, "basis", &Difference::field) > 0)
    return {};
  return is_receipt ? "correct.receipt" : "correct.certificate";
}

/// Returns bytes that are equal for equal values of a field.
std::string raw_value(const google::protobuf::Message& message, const google::protobuf::FieldDescriptor& field) {
  using Field = google::protobuf::FieldDescriptor;
  const auto& values = *message.GetReflection();
  std::string bytes;
  for (int at = 0; field.is_repeated() && at < values.FieldSize(message, &field); ++at)
    absl::StrAppend(&bytes, "\n",
                    field.message_type() != nullptr ? values.GetRepeatedMessage(message, &field, at).SerializeAsString()
                                                    : values.GetRepeatedString(message, &field, at));
  if (field.is_repeated()) return bytes;
  if (field.cpp_type() == Field::CPPTYPE_STRING) return values.GetString(message, &field);
  if (field.cpp_type() == Field::CPPTYPE_INT64) return std::to_string(values.GetInt64(message, &field));
  if (field.cpp_type() == Field::CPPTYPE_INT32) return std::to_string(values.GetInt32(message, &field));
  google::protobuf::TextFormat::PrintFieldValueToString(message, &field, -1, &bytes);
  return bytes;
}

/// Returns true if the record has the very values that the event states. Most rows of a register are unchanged, and
/// making the texts for compare_event_fields() would take a fifth of its import.
bool has_identical_values(const EventContent& event, const json::object& typed,
                          const v1::CertificateRecord& certificate) {
  for (int index = 0; index < event.kind->type->field_count(); ++index) {
    const auto& field = *event.kind->type->field(index);
    if (field.name().contains("origin") || field.name() == "late_cause") continue;
    if (field.name() == "imported_centicarats" && is_empty(*event.message, field) &&
        !ledger::is_mixed_production(certificate))
      continue;
    const bool is_as_declared = is_omitted(*event.message, field, typed);
    if (is_as_declared && field_option(field).default_() != v1::FieldOption::AS_DECLARED) continue;
    const std::string name = json_name(field);
    const auto* kept = field_named(*certificate.GetDescriptor(), name_in_record(event.kind->name, name));
    const auto* source = is_as_declared ? field_named(*certificate.GetDescriptor(), name) : &field;
    const bool is_stated = is_as_declared || !is_empty(*event.message, field) || can_state_none(field);
    if (!is_stated || kept == nullptr || source == nullptr ||
        raw_value(is_as_declared ? certificate : *event.message, *source) != raw_value(certificate, *kept))
      return false;
  }
  return true;
}

Comparison compare_event_fields(const EventContent& event, const json::object& typed,
                                const v1::CertificateRecord& certificate, const v1::HistoryLine& line) {
  if (has_identical_values(event, typed, certificate)) return {};
  const std::string_view kind = event.kind->name;
  auto event_fields = with_typed_zeros(*event.message, typed);
  auto record = message_to_json(certificate);
  record["imported_carats"] = format_hundredths(ledger::sourced_weight(certificate));
  const auto* issue = dynamic_cast<const v1::CertificateIssue*>(event.message);
  const bool is_allocated =
      event_fields.contains("allocated") || (issue != nullptr && asks_for_allocation(make_event(*issue)));
  const bool is_confidential = certificate.has_declared_value();
  drop_uncompared_amounts(event_fields, record, is_confidential);
  // Equal amounts have different encrypted values, so only opened amounts are compared.
  const bool is_encrypted = event_fields.erase("encrypted_value") > 0;
  Comparison result;
  for (int index = 0; index < event.kind->type->field_count(); ++index) {
    const auto& field = *event.kind->type->field(index);
    const std::string name = json_name(field);
    // The reason for a delay describes no goods.
    if (name == "late_cause") continue;
    // A re-export may state its whole weight as imported, or none of it.
    if (name == "imported_carats" && certificate.basis() != v1::BASIS_PRODUCTION) continue;
    // The user did not choose allocated sources, and a correction may have named the true ones since.
    if (name.contains("origin") || (is_allocated && (name == "sources" || name == "allocated"))) continue;
    const json::value* value = event_fields.if_contains(name);
    const json::value* kept = record.if_contains(name_in_record(kind, name));
    const bool is_hidden_price = is_confidential && field_option(field).price();
    if (is_hidden_price && value == nullptr && is_encrypted) continue;
    if (value == nullptr && field_option(field).default_() == v1::FieldOption::AS_DECLARED)
      value = record.if_contains(name);
    if (value == nullptr && kept != nullptr && can_state_none(field) && !is_omitted(*event.message, field, typed))
      result.compare(name, "", json_text(*kept));
    if (value == nullptr) continue;
    const bool is_zero = event_fields.contains(name) && is_empty(*event.message, field);
    if (!is_stored(certificate, name) || (is_hidden_price && kept == nullptr && !is_zero))
      result.uncompared.insert(name);
    else if (!is_kept_in_history(name))
      result.compare(name, json_text(*value), kept != nullptr ? json_text(*kept) : is_hidden_price ? "encrypted" : "");
    else if (!has_cause(line, json_text(*value)))
      result.compare(name, json_text(*value), line.cause());
  }
  return result;
}

/// Returns the certificate with the received figures of its first delivery, if it lists the later ones.
v1::CertificateRecord without_later_deliveries(v1::CertificateRecord certificate) {
  for (const v1::Delivery& later : certificate.deliveries()) {
    certificate.set_received_centicarats(certificate.received_centicarats() - later.weight_centicarats());
    certificate.set_received_value_cents(certificate.received_value_cents() - later.value_cents());
    certificate.set_received_parcels(certificate.received_parcels() - later.parcels());
  }
  return certificate;
}

EarlierEvent find_delivery_of(const StateReader& state, const v1::ReceiptSupplement& row) {
  const auto certificate = ledger::Transaction(state).find<v1::CertificateRecord>(row.number());
  const v1::Delivery* delivery =
      certificate && !row.id().empty() ? ledger::find_delivery(*certificate, row.id()) : nullptr;
  if (delivery == nullptr) return {};
  const json::object kept = message_to_json(*delivery);
  Comparison comparison;
  for (const auto& [name, value] : message_to_json(row))
    if (const json::value* own = kept.if_contains(name))
      comparison.compare(name, json_text(value), json_text(*own));
    else if (name == "usd")
      comparison.uncompared.emplace(name);
  return {true, std::move(comparison), row.number(), certificate->importer(), {}, "correct.receipt"};
}

}  // namespace

bool EarlierEvent::explains(std::string_view reason) const {
  constexpr std::array kRepeatReasons{Reason::DUPLICATE_NUMBER, Reason::ALREADY_CONFIRMED, Reason::WRONG_STATE,
                                      Reason::EXISTS_ALREADY};
  return !comparison.differences.empty() &&
         std::ranges::any_of(kRepeatReasons, [&](Reason one) { return reason_name(one) == reason; });
}

Explanation EarlierEvent::explain(const Explanation& message) const {
  if (why == kSeveralDeliveries)
    return {absl::StrCat("the row differs from the total received for ", id, " in ", comparison.describe()),
            absl::StrCat(note,
                         "If the row is one of several deliveries, remove it, and record any new delivery with "
                         "`kimberlite supplement ",
                         id, "`. Otherwise, correct the row",
                         remedy.empty() ? "." : ", or the ledger with `kimberlite correct receipt " + id + "`.")};
  if (!remedy.empty())
    return {absl::StrCat("the row differs from your entry for ", id, " in ", comparison.describe()),
            absl::StrCat(note, advice_to_correct(remedy, id),
                         why.empty() ? "" : " Use a new number only if these are other goods.")};
  if (!why.empty())
    return {absl::StrCat("the row differs from your certificate ", id, " in ", comparison.describe()),
            absl::StrCat(why == kContradictsIssued
                             ? "Correct the row. If the certificate is wrong, void it with `kimberlite void` "
                               "before you issue another. Otherwise, use"
                             : "Correct or remove the row, because the certificate can no longer be voided. Use",
                         " a new number only if these are other goods.")};
  Explanation extended = message;
  extended.add_remedy(absl::StrCat("The row differs from the ledger in ", comparison.describe(),
                                   ". Check the number, then correct or remove the row."));
  return extended;
}

EarlierEvent find_on_ledger(const StateReader& state, const v1::Event& event, std::string_view party,
                            const json::object& typed) {
  if (event.other().Is<v1::StockWriteOff>() && facts::is_in_force(state, RulesFeature::kCorrections)) {
    v1::StockWriteOff write_off;
    facts::resolve_numbers_in(state, event, party).event.other().UnpackTo(&write_off);
    return find_write_off(state, party, write_off);
  }
  if (event.has_receipt_supplement())
    return find_delivery_of(state, facts::resolve_numbers_in(state, event, party).event.receipt_supplement());
  if (!std::ranges::contains(kComparableEvents, event_name(event))) return {};
  const v1::Event resolved = facts::resolve_numbers_in(state, event, party).event;
  const auto content = open_event(resolved);
  if (!content) return {};
  const std::string_view kind = content->kind->name;
  const ledger::Transaction records(state);
  const auto find_in = [&](const std::string& id) -> EarlierEvent {
    const auto certificate = records.find<v1::CertificateRecord>(id);
    if (!certificate || is_undone(*certificate, kind)) return {};
    const auto history = std::views::reverse(certificate->history());
    const auto line = std::ranges::find(history, kind, &v1::HistoryLine::event);
    if (line == history.end()) return {};
    Comparison comparison = compare_event_fields(*content, typed, *certificate, *line);
    // A register can list the first delivery, or the total.
    if (!comparison.differences.empty() && kind == kReceipt && !certificate->deliveries().empty())
      if (Comparison first = compare_event_fields(*content, typed, without_later_deliveries(*certificate), *line);
          first.differences.empty())
        comparison = std::move(first);
    comparison.compare("origin", origins_after(resolved, *certificate).to_string(),
                       ledger::origins_of(*certificate).to_string());
    std::string_view why;
    if (resolved.has_certificate_issue() && certificate->exporter() == party) why = conflict_with_issued(*certificate);
    if ((kind == kReceipt || kind == kPrintedReceipt) && line->by() == party) why = conflict_with_receipt(*certificate);
    const bool can_correct = line->by() == party && facts::is_in_force(state, RulesFeature::kCorrections);
    const std::string_view remedy = can_correct ? remedy_for_entry(kind, *certificate, comparison) : "";
    return {true,
            std::move(comparison),
            id,
            line->by(),
            why,
            remedy,
            note_on_corrections(*certificate),
            certificate->state() == v1::CERTIFICATE_STATE_VOIDED};
  };
  const std::string number = event_certificate_number(resolved);
  if (kind != kRecord) return find_in(number);
  const v1::RecordingsRecord recordings = ledger::recordings_of(records, number);
  EarlierEvent best;
  for (const v1::Recording& entry : recordings.entries()) {
    EarlierEvent found = entry.importer() == party ? find_in(entry.id()) : EarlierEvent();
    if (found.exists && !best.is_same()) best = std::move(found);
  }
  return best;
}

bool has_cause(const v1::HistoryLine& line, const std::string& cause) {
  return cause.empty() || absl::StrCat("; ", line.cause(), "; ").contains(absl::StrCat("; ", cause, "; "));
}

bool repeats_correction(const StateReader& state, const v1::Event& event) {
  if (!event.has_certificate_correct()) return false;
  const v1::CertificateCorrect& correction = event.certificate_correct();
  const auto certificate = ledger::Transaction(state).find<v1::CertificateRecord>(correction.number());
  const auto is_this_correction = [&](const v1::HistoryLine& line) {
    return line.event() == event_name(event) && line.cause() == correction.cause();
  };
  return certificate && certificate->has_declared_value() && certificate->value_cents() != 0 &&
         certificate->value_cents() == correction.value_cents() &&
         certificate->weight_centicarats() == correction.weight_centicarats() &&
         std::ranges::equal(certificate->hs_lines(), correction.hs_lines(),
                            google::protobuf::util::MessageDifferencer::Equals) &&
         std::ranges::any_of(certificate->history(), is_this_correction);
}

}  // namespace kimberlite::prepare
