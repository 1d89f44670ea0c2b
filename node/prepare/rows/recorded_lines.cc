#include "node/prepare/rows/recorded_lines.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/facts/verdicts/certificate_ids.h"
#include "node/ledger/lookups/origin_set.h"
#include "node/ledger/lookups/recordings.h"
#include "node/prepare/empty_field.h"
#include "node/prepare/on_ledger.h"
#include "node/prepare/rows/references.h"
#include "proto/base/formats.h"
#include "proto/messages/event.h"
#include "proto/text/message_json.h"

namespace kimberlite::prepare {
namespace {

/// The fields of cert.record and cert.amend_record that are not compared with the record's field of the same name.
constexpr std::array<std::string_view, 8> kUncomparedFields{
    "number", "body", "cause", "late_cause", "duplicate_cause", "correction_cause", "origins", "unknown_origin"};

template <typename Event>
std::string first_difference(Event event, const v1::CertificateRecord& record) {
  if (record.has_declared_value() && record.value_cents() == 0) {
    event.clear_value_cents();
    for (v1::HsLine& line : *event.mutable_hs_lines()) line.clear_value_cents();
  }
  const boost::json::object kept = message_to_json(record);
  for (const auto& [name, value] : message_to_json(event)) {
    if (std::ranges::count(kUncomparedFields, std::string_view(name)) > 0) continue;
    if (const auto* own = kept.if_contains(name); own == nullptr || *own != value) return name;
  }
  const ledger::OriginSet stated = ledger::listed_origins(event);
  return stated.empty() || stated == ledger::origins_of(record) ? "" : "origin";
}

}  // namespace

v1::RecordingsRecord recordings_of_row(const StateReader& state, const std::string& number) {
  v1::RecordingsRecord recordings;
  const std::string whole = facts::whole_number(state, number);
  for (const std::string& spelling : facts::spellings_of_id(state, whole.empty() ? number : whole))
    recordings.MergeFrom(ledger::recordings_of(ledger::Transaction(state), spelling));
  return recordings;
}

bool changes_recording(const v1::Event& event) {
  return event.other().Is<v1::CertificateRecordPrinted>() || event.other().Is<v1::CertificateAmendRecord>() ||
         event.other().Is<v1::CertificateVoidRecord>() || event.other().Is<v1::CorrectCancel>();
}

std::string differing_field(const v1::CertificateRecordPrinted& event, const v1::CertificateRecord& record) {
  const bool omits_origins = ledger::listed_origins(event).empty() && !ledger::origins_of(record).known.empty();
  return omits_origins ? "origin" : first_difference(event, record);
}

void RecordedLines::announce(const v1::Event& event) {
  if (event.other().Is<v1::CertificateAmendRecord>() || event.other().Is<v1::CorrectCertificate>())
    amended_numbers_.insert(number_key(event_certificate_number(event)));
}

void RecordedLines::bind_number(const std::string& party, v1::Event& event) const {
  const std::string number = event_certificate_number(event);
  const auto ids = standing_.find({party, number_key(number)});
  if (is_recorded_id(number) || ids == standing_.end() || ids->second.empty()) return;
  event =
      with_references(event, [&](const std::string& named) { return named == number ? ids->second.back() : named; });
}

bool RecordedLines::claim(const StateReader& state, const std::string& party, const v1::Event& event,
                          const boost::json::object& typed) {
  // No record has a figure of 0, and the comparisons below would take it for an omitted one.
  const auto content = open_event(event);
  if (!content || with_typed_zeros(*content->message, typed) != message_to_json(*content->message)) return false;
  if (v1::CertificateRecordPrinted printed; event.other().UnpackTo(&printed))
    return claim_record(state, party, printed);
  const std::vector<std::string> ids = facts::resolve_number(state, event_certificate_number(event), party);
  if (ids.size() > 1) return false;
  const std::string& id = ids.front();
  const auto record = ledger::Transaction(state).find<v1::CertificateRecord>(id);
  if (!record || record->importer() != party || record->printed_number().empty()) return false;
  if (v1::CertificateAmendRecord amendment; event.other().UnpackTo(&amendment))
    return claim_amendment(*record, amendment);
  if (record->state() != v1::CERTIFICATE_STATE_VOIDED) return false;
  std::erase(standing_[{party, number_key(id)}], id);
  return true;
}

bool RecordedLines::claim_record(const StateReader& state, const std::string& party,
                                 const v1::CertificateRecordPrinted& event) {
  const ledger::Transaction records(state);
  const v1::RecordingsRecord recordings = recordings_of_row(state, event.number());
  for (const v1::Recording& entry : recordings.entries()) {
    if (entry.importer() != party || claimed_.contains(entry.id())) continue;
    const auto record = records.find<v1::CertificateRecord>(entry.id());
    if (!record || record->history().empty() || !has_cause(record->history(0), event.duplicate_cause())) continue;
    // An amendment replaces the figures that the line states.
    const bool is_amended = record->revision() > 1 && amended_numbers_.contains(number_key(event.number()));
    if (!is_amended && !differing_field(event, *record).empty()) continue;
    claimed_.insert(entry.id());
    standing_[{party, number_key(event.number())}].push_back(entry.id());
    return true;
  }
  return false;
}

bool RecordedLines::claim_amendment(const v1::CertificateRecord& record, const v1::CertificateAmendRecord& event) {
  const auto is_amendment = [](const v1::HistoryLine& line) { return line.event() == "cert.amend_record"; };
  const auto& history = record.history();
  for (int at = 0; at < history.size(); ++at) {
    if (!is_amendment(history[at]) || !history[at].correction().empty() || !has_cause(history[at], event.cause()))
      continue;
    // Only the last amendment's figures are stored. An earlier one counts only if this file also made the record.
    const bool is_last = std::none_of(history.begin() + at + 1, history.end(), is_amendment);
    const bool is_same = is_last ? first_difference(event, record).empty() : claimed_.contains(record.number());
    if (is_same && claimed_amendments_.emplace(record.number(), at).second) return true;
  }
  return false;
}

}  // namespace kimberlite::prepare
