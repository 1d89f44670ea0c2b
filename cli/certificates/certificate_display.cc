#include "cli/certificates/certificate_display.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <ostream>
#include <string>
#include <utility>

#include "cli/event/value_display.h"
#include "cli/terminal/table.h"
#include "node/facts/verdicts/vouching.h"
#include "node/ledger/certificate/sources.h"
#include "node/ledger/lookups/origin_set.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/base/printable.h"
#include "proto/messages/schema.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

namespace json = boost::json;

std::string vouching_text(const google::protobuf::Message& record) {
  if (const auto* lot = dynamic_cast<const v1::LotRecord*>(&record)) return facts::describe_voucher(*lot);
  const auto* certificate = dynamic_cast<const v1::CertificateRecord*>(&record);
  if (certificate == nullptr) return "";
  std::string text = facts::describe_voucher(*certificate);
  for (const std::string& sentence :
       {facts::describe_allocation(*certificate), facts::describe_receipt_voucher(*certificate)})
    if (!sentence.empty()) absl::StrAppend(&text, " ", sentence);
  return text;
}

json::value voucher_json(v1::Voucher voucher) {
  if (voucher == v1::VOUCHER_UNSPECIFIED) return nullptr;
  return json::value(value_name(*v1::Voucher_descriptor()->FindValueByNumber(voucher)));
}

json::object origins_json(const ledger::OriginSet& origins) {
  return {{"known", json::array(origins.known.begin(), origins.known.end())}, {"unknown", origins.has_unknown}};
}

/// Returns the cause of a history line, followed by what the office found when it held the goods.
std::string cause_with_measurement(const json::object& line) {
  std::vector<std::string> found;
  if (line.contains("measured_carats")) found.push_back("measured: " + text_at(line, "measured_carats") + " ct");
  if (line.contains("counted_parcels")) found.push_back("parcels: " + json_text(line.at("counted_parcels")));
  if (line.contains("seal_condition")) found.push_back("seals: " + text_at(line, "seal_condition"));
  return text_at(line, "cause") + (found.empty() ? "" : " (" + absl::StrJoin(found, ", ") + ")");
}

json::array with_attached_notes(json::array history, const facts::Concerns& concerns) {
  for (const facts::Concern& note : concerns.list) {
    if (note.code() != "note_attached" || !note.source.empty()) continue;
    const auto* const later = std::ranges::find_if(history, [&](const json::value& line) {
      return parse_time(text_at(line.get_object(), "at")).value_or(TimeMs{}) > note.at;
    });
    history.insert(later, json::object{{"at", format_time(note.at)},
                                       {"event", "cert.note"},
                                       {"by", note.party},
                                       {"cause", text_at(note.values, "message")}});
  }
  return history;
}

}  // namespace

bool print_vouching(std::ostream& out, const google::protobuf::Message& record) {
  const std::string text = vouching_text(record);
  if (!text.empty()) out << printable(text) << '\n';
  return !text.empty();
}

void add_vouching_and_origins(const google::protobuf::Message& record, json::object& output) {
  if (const auto* lot = dynamic_cast<const v1::LotRecord*>(&record)) {
    output["vouching"] = {{"lot", voucher_json(v1::VOUCHER_OPENING_STOCK)}, {"text", vouching_text(record)}};
    output["origins"] = origins_json(ledger::origins_of(*lot));
  } else if (const auto* certificate = dynamic_cast<const v1::CertificateRecord*>(&record)) {
    output["vouching"] = {{"certificate", voucher_json(facts::certificate_voucher(*certificate))},
                          {"receipt", voucher_json(facts::receipt_voucher(*certificate))},
                          {"text", vouching_text(record)}};
    output["origins"] = origins_json(ledger::origins_of(*certificate));
  }
}

json::object with_correction_fields(const google::protobuf::Message& record, json::object fields) {
  for (const char* name : {"proposals", "last_correction", "revision_envelope_id"}) fields.stable_erase(name);
  const auto* certificate = dynamic_cast<const v1::CertificateRecord*>(&record);
  if (const auto frozen = certificate == nullptr ? 0 : ledger::frozen_centicarats(*certificate); frozen != 0)
    fields["frozen_carats"] = format_hundredths(frozen);
  return fields;
}

void print_history(std::ostream& out, const json::object& record, const facts::Concerns& concerns) {
  const auto* history = record.if_contains("history");
  if (history == nullptr || !history->is_array()) return;
  const bool has_reported_step = std::ranges::any_of(
      history->get_array(), [](const json::value& line) { return line.get_object().contains("on_behalf_of"); });
  std::vector<std::string> headers{"time", "event", "party", "signed by", "cause"};
  if (has_reported_step) headers.insert(headers.end() - 1, "vouched for by");
  Table table(std::move(headers));
  for (const json::value& line : with_attached_notes(history->get_array(), concerns)) {
    const auto at = [&line](std::string_view key) { return text_at(line.get_object(), key); };
    std::vector<std::string> cells{at("at"), at("event"), at("by"), at("holder"),
                                   cause_with_measurement(line.get_object())};
    const std::string absent = at("on_behalf_of");
    const char* relation = at("event") == "cert.close" ? " only, without " : " only, on behalf of ";
    if (has_reported_step)
      cells.insert(cells.end() - 1, absent.empty() ? at("by") : absl::StrCat(at("by"), relation, absent));
    table.add(std::move(cells));
  }
  out << '\n';
  table.print(out);
}

void print_records_of_number(std::ostream& out, const std::vector<v1::CertificateRecord>& records) {
  Table table({"id", "state", "from", "to", "origin", ">carats", ">US$", "issued", "entered", "vouched for by"});
  for (const v1::CertificateRecord& record : records)
    table.add({record.number(), value_name(*v1::CertificateState_descriptor()->FindValueByNumber(record.state())),
               record.exporter(), record.importer(), ledger::origins_of(record).to_string(),
               format_hundredths_grouped(record.weight_centicarats()),
               record.has_declared_value() && record.value_cents() == 0
                   ? std::string(kConfidentialCell)
                   : format_hundredths_grouped(record.value_cents()),
               format_date(record.issue_day()), format_date(day_of(TimeMs{record.issued_ms()})),
               record.state() == v1::CERTIFICATE_STATE_VOIDED
                   ? ""
                   : std::string(facts::voucher_label(facts::certificate_voucher(record)))});
  table.print(out);
}

std::string list_remarks(const google::protobuf::Message& record) {
  const auto* certificate = dynamic_cast<const v1::CertificateRecord*>(&record);
  if (certificate == nullptr) return "";
  std::vector<std::string> remarks;
  if (!certificate->printed_number().empty() && certificate->state() != v1::CERTIFICATE_STATE_VOIDED)
    remarks.emplace_back(certificate->vouched_by() == v1::VOUCHER_EXPORTER ? "attested by the exporter"
                                                                           : "only the importer vouches");
  if (certificate->receipt_vouched_by() == v1::VOUCHER_EXPORTER_ONLY)
    remarks.emplace_back("only the exporter vouches for the receipt");
  if (certificate->allocated()) remarks.emplace_back("allocated, not tracked");
  return absl::StrJoin(remarks, "; ");
}

}  // namespace kimberlite::cli
