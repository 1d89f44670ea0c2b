#include "node/prepare/rows/late_rows.h"

#include <google/protobuf/message.h>

#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "node/facts/rules_view.h"
#include "node/ledger/certificate/dates.h"
#include "node/ledger/rules_version/rules_version.h"
#include "node/prepare/completion.h"
#include "node/prepare/reconcile/entries.h"
#include "proto/base/civil_time.h"
#include "proto/messages/event.h"

namespace kimberlite::prepare {
namespace {

const google::protobuf::FieldDescriptor* late_cause_field(const Result<EventContent>& content) {
  return content ? content->kind->type->FindFieldByName("late_cause") : nullptr;
}

}  // namespace

bool is_late(const StateReader& state, TimeMs ledger_time, const v1::Event& event) {
  const auto entry = entry_of(event);
  if (!entry || entry->day == 0 || entry->day >= day_of(ledger_time)) return false;
  const auto* field = late_cause_field(open_event(event));
  if (field == nullptr || field_option(*field).since() > ledger::newest_rules(state).number()) return false;
  // A printed certificate is late only once it has expired.
  if (v1::CertificateRecordPrinted printed; event.other().UnpackTo(&printed)) {
    complete(state, ledger_time, {}, event, {}).event.other().UnpackTo(&printed);
    return printed.expiry_day() < day_of(ledger_time);
  }
  facts::RulesView rules(state, ledger_time);
  return !ledger::local_day(rules.context(), {.day = entry->day}, 0);
}

std::string late_cause_of(const v1::Event& event) {
  const auto content = open_event(event);
  const auto* field = late_cause_field(content);
  return field == nullptr ? std::string() : content->message->GetReflection()->GetString(*content->message, field);
}

void set_late_cause(v1::Event& event, const std::string& cause) {
  const auto content = open_event(event);
  const auto message = content->copy();
  message->GetReflection()->SetString(message.get(), late_cause_field(content), cause);
  event = make_event(*message);
}

}  // namespace kimberlite::prepare
