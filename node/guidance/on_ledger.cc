#include "node/guidance/on_ledger.h"

#include <google/protobuf/message.h>

#include <algorithm>
#include <array>
#include <string>
#include <string_view>

#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/transaction.h"
#include "proto/event.h"
#include "proto/text/message_json.h"

namespace kimberlite::guidance {
namespace {

constexpr std::string_view kReceipt = "receipt.confirm";
/// The events whose fields are all stored in the certificate's record.
constexpr std::array<std::string_view, 4> kComparableEvents{"cert.issue", "cert.ship", "cert.arrive", kReceipt};

/// Returns the name of the certificate field that stores an event field. Received figures have fields of their own.
std::string name_in_record(std::string_view event, const std::string& name) {
  if (name == "body") return event == kReceipt ? "receiving_body" : "issuing_body";
  const bool is_received = event == kReceipt && (name == "carats" || name == "usd" || name == "parcels");
  return is_received ? "received_" + name : name;
}

/// Returns false if the certificate has no value to compare with the event's field. Only the history has the reason for
/// a late shipment or receipt, and older rules versions stored no date for them.
bool is_stored(const v1::CertificateRecord& certificate, std::string_view event, std::string_view name) {
  if (name == "ship_date") return certificate.ship_day() != 0;
  if (name == "receipt_date") return certificate.receipt_day() != 0;
  return name != "late_cause" || event == "cert.issue";
}

}  // namespace

bool is_on_ledger(const StateReader& state, const v1::Event& event) {
  const auto content = open_event(event);
  if (!content || std::ranges::find(kComparableEvents, content->kind->name) == kComparableEvents.end()) return false;
  const auto certificate = ledger::Transaction(state).find<v1::CertificateRecord>(event_certificate_number(event));
  if (!certificate || std::ranges::find(certificate->history(), content->kind->name, &v1::HistoryLine::event) ==
                          certificate->history().end())
    return false;
  const auto event_fields = message_to_json(*content->message);
  const auto record = message_to_json(*certificate);
  for (int index = 0; index < content->kind->type->field_count(); ++index) {
    const auto& field = *content->kind->type->field(index);
    const std::string name = json_name(field);
    const auto* value = event_fields.if_contains(name);
    if (value == nullptr && field_option(field).default_() == v1::FieldOption::AS_DECLARED)
      value = record.if_contains(name);
    if (value == nullptr) continue;
    if (!is_stored(*certificate, content->kind->name, name)) continue;
    const auto* kept = record.if_contains(name_in_record(content->kind->name, name));
    if (kept == nullptr || *kept != *value) return false;
  }
  return true;
}

}  // namespace kimberlite::guidance
