#include "node/prepare/rows/stored_corrections.h"

#include <algorithm>
#include <array>
#include <set>
#include <string_view>
#include <utility>

#include "kimberlite/v1/controls.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "node/facts/concerns/assessor.h"
#include "node/ledger/certificate/steps.h"
#include "node/ledger/corrections/proposals.h"
#include "node/ledger/corrections/restatement.h"
#include "node/ledger/transaction.h"
#include "node/prepare/corrections/defaults.h"
#include "node/prepare/empty_field.h"
#include "proto/base/formats.h"
#include "proto/messages/event.h"
#include "proto/text/message_json.h"

namespace kimberlite::prepare {
namespace {

/// The fields of a proposal that state nothing about its result, apart from the reasons.
constexpr auto kFieldsWithoutResult = std::to_array<std::string_view>(
    {"number", "id", "body", "exporter", "revision", "with_receipt", "keep_totals", "encrypted_value", "first_value"});

template <typename Record>
std::optional<Record> find_unless_hidden(const StateReader& state, const std::string& id) {
  try {
    return ledger::Transaction(state).find<Record>(id);
  } catch (const facts::RecordUnavailable&) {
    return std::nullopt;
  }
}

template <typename Record>
CorrectionSeries series_in(const StateReader& state, const std::string& id, const char* infix) {
  const auto record = id.empty() ? std::nullopt : find_unless_hidden<Record>(state, id);
  return {id + infix, record ? record->proposals().count() : 0};
}

boost::json::object certificate_result(const v1::CorrectionRecord& correction) {
  const v1::CertificateRecord& after = correction.after().certificate();
  if (correction.action() == "correct.receipt")
    return message_to_json(restated_receipt(after, correction.supplement()));
  v1::CorrectCertificate details = ledger::restatement_of(after);
  *details.mutable_notes() = correction.after().notes();
  details.set_revive(correction.step() != v1::STEP_KIND_UNSPECIFIED);
  boost::json::object fields = message_to_json(details);
  if (details.revive()) fields["step"] = ledger::step_label(correction.step());
  return fields;
}

/// Returns the result of a correction under the names of its event's fields. Empty fields are absent.
boost::json::object result_fields(const v1::CorrectionRecord& correction) {
  const v1::CorrectedRecord& before = correction.before();
  const v1::CorrectedRecord& after = correction.after();
  boost::json::object fields = after.has_note() ? message_to_json(after.note()) : message_to_json(after.licence());
  if (after.has_certificate()) fields = certificate_result(correction);
  if (fields.contains("cancelled")) fields["cancel"] = true;
  if ((before.licence().cancelled() && !after.licence().cancelled()) ||
      before.licence().revoked_ms() > after.licence().revoked_ms())
    fields["revive"] = true;
  fields["corrections"] =
      before.certificate().corrections() + before.licence().corrections() + before.note().corrections();
  return fields;
}

/// Returns a field's value or entries in a form that ignores their order.
std::multiset<std::string> entries_of_field(const boost::json::object& fields, const std::string& name,
                                            bool has_prices) {
  const boost::json::value* value = fields.if_contains(name);
  if (value == nullptr || (name == "usd" && !has_prices)) return {};
  if (!value->is_array()) return {json_text(*value)};
  std::multiset<std::string> entries;
  for (boost::json::value entry : value->get_array()) {
    if (entry.is_object() && !has_prices) entry.get_object().stable_erase("usd");
    entries.insert(json_text(entry));
  }
  return entries;
}

}  // namespace

bool is_proposing_line(const v1::Event& event) {
  const auto content = open_event(event);
  return content && ledger::proposes_correction(*content->message);
}

std::string subject_of_line(const v1::Event& event) {
  const std::string number = event_certificate_number(event);
  return number.empty() ? text_at(message_to_json(*open_event(event).value().message), "id") : number;
}

std::string cause_of_line(const v1::Event& event) {
  return text_at(message_to_json(*open_event(event).value().message),
                 event.other().Is<v1::CertificateRecordPrinted>() ? "correction_cause" : "cause");
}

CorrectionSeries correction_series_of(const StateReader& state, const v1::Event& event) {
  const std::string_view name = event_name(event);
  if (name == "correct.write_off") return series_in<v1::WriteOffRecord>(state, subject_of_line(event), "-W");
  if (name == "correct.note") return series_in<v1::TradeNoteRecord>(state, subject_of_line(event), "-N");
  if (name == "correct.licence" || name == "licence.revoke")
    return series_in<v1::LicenceRecord>(state, subject_of_line(event), "-L");
  const std::string number = event_certificate_number(event);
  if (!is_certificate_id(number)) return {};
  return name == "cert.record" ? series_in<v1::RecordingsRecord>(state, number, "-R")
                               : series_in<v1::CertificateRecord>(state, number, "-C");
}

std::optional<std::vector<v1::CorrectionRecord>> read_correction_series(const StateReader& state,
                                                                        const CorrectionSeries& series) {
  if (series.count > kComparedCorrectionsMax) return std::nullopt;
  std::vector<v1::CorrectionRecord> corrections;
  for (std::uint32_t serial = 1; serial <= series.count; ++serial) {
    auto correction = find_unless_hidden<v1::CorrectionRecord>(state, series.prefix + std::to_string(serial));
    if (!correction) return std::nullopt;
    corrections.push_back(*std::move(correction));
  }
  return corrections;
}

bool has_stated_result(const v1::CorrectionRecord& correction, const v1::Event& event,
                       const boost::json::object& typed) {
  const EventContent content = open_event(event).value();
  const boost::json::object stated = with_typed_zeros(*content.message, typed);
  const boost::json::object result = result_fields(correction);
  if (text_at(stated, "supplement") != correction.supplement()) return false;
  const bool has_prices = result.contains("usd") && !stated.contains("encrypted_value");
  for (int index = 0; index < content.kind->type->field_count(); ++index) {
    const google::protobuf::FieldDescriptor& field = *content.kind->type->field(index);
    const std::string name = json_name(field);
    if (is_omitted(*content.message, field, typed) || name.ends_with("cause") ||
        std::ranges::count(kFieldsWithoutResult, name) > 0)
      continue;
    if (entries_of_field(stated, name, has_prices) != entries_of_field(result, name, has_prices)) return false;
  }
  return true;
}

}  // namespace kimberlite::prepare
