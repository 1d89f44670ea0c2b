#include "node/guidance/completion.h"

#include <google/protobuf/message.h>

#include <cstdlib>
#include <limits>
#include <memory>

#include "kimberlite/v1/options.pb.h"
#include "node/guidance/empty_field.h"
#include "node/guidance/parameters.h"
#include "proto/base/civil_time.h"
#include "proto/base/release.h"
#include "proto/event.h"
#include "proto/text/message_json.h"
#include "proto/text/record_json.h"

namespace kimberlite::guidance {
namespace {

namespace json = boost::json;
using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

class Completion {
 public:
  Completion(const StateReader& state, TimeMs ledger_time, const Office& office, const EventContent& event)
      : state_(state), ledger_time_(ledger_time), office_(office), event_(event) {}

  /// Returns the default value of `field`, or null if it is unknown. `event` includes the fields filled in so far.
  json::value value_of(const FieldDescriptor& field, const Message& event) {
    switch (field_option(field).default_()) {
      case v1::FieldOption::AS_DECLARED:
        return as_declared(field, event);
      case v1::FieldOption::OFFICE_DAY:
        return json::value(format_date(issue_day()));
      case v1::FieldOption::VALIDITY:
        return last_day(event);
      case v1::FieldOption::OWN_BODY:
        return office_.holder.empty() ? json::value() : json::value(office_.holder);
      case v1::FieldOption::OWN_RELEASE:
        return json::value(release_version());
      default:
        return nullptr;
    }
  }

 private:
  const v1::Parameters& parameters() {
    if (!parameters_) parameters_ = parameters_in_force(state_, ledger_time_);
    return *parameters_;
  }

  /// Returns the value that the certificate declares in the field of the same name.
  json::value as_declared(const FieldDescriptor& field, const Message& event) {
    if (!declared_) {
      const std::string key = required_record_key(event_);
      const auto value = state_.get(key);
      const auto record = value ? parse_state_value(key, *value) : fail(Reason::NOT_FOUND, key, "");
      declared_ = record ? message_to_json(**record) : json::object();
    }
    const json::value* found = declared_->if_contains(json_name(field));
    if (found == nullptr) return nullptr;
    json::value value = *found;
    // If the certificate has only one HS line (customs tariff line), copy the event's weight and value into that line,
    // so that it still matches the totals.
    if (auto* list = value.if_array(); list != nullptr && list->size() == 1 && list->front().is_object())
      for (const auto& [name, figure] : message_to_json(event))
        if (auto* own = list->front().get_object().if_contains(name)) *own = figure;
    return value;
  }

  std::int32_t issue_day() {
    if (office_.recorded_day) return *office_.recorded_day;
    const std::int32_t ledger_day = day_of(ledger_time_);
    return std::abs(std::int64_t{office_.day} - ledger_day) <= parameters().issue_date_slack_days() ? office_.day
                                                                                                    : ledger_day;
  }

  json::value last_day(const Message& event) {
    const Descriptor& type = *event.GetDescriptor();
    for (int index = 0; index < type.field_count(); ++index) {
      const FieldDescriptor& field = *type.field(index);
      if (field_option(field).default_() != v1::FieldOption::OFFICE_DAY) continue;
      const std::int64_t day =
          std::int64_t{event.GetReflection()->GetInt32(event, &field)} + parameters().validity_days();
      if (day <= std::numeric_limits<std::int32_t>::max())
        return json::value(format_date(static_cast<std::int32_t>(day)));
    }
    return nullptr;
  }

  const StateReader& state_;
  const TimeMs ledger_time_;
  const Office& office_;
  const EventContent& event_;
  std::optional<v1::Parameters> parameters_;
  std::optional<json::object> declared_;
};

}  // namespace

Completed complete(const StateReader& state, TimeMs ledger_time, const Office& office, const v1::Event& event,
                   const json::object& typed) {
  Completed completed{event, {}};
  const auto content = open_event(event);
  if (!content) return completed;
  Completion completion(state, ledger_time, office, *content);
  std::unique_ptr<Message> message;
  const Descriptor& type = *content->kind->type;
  for (int index = 0; index < type.field_count(); ++index) {
    const FieldDescriptor& field = *type.field(index);
    const std::string name = json_name(field);
    const json::value* written = typed.if_contains(name);
    if (field_option(field).default_() == v1::FieldOption::NOTHING || !is_empty(*content->message, field) ||
        (written != nullptr && !written->is_null()))
      continue;
    if (!message) {
      message.reset(content->message->New());
      message->CopyFrom(*content->message);
    }
    json::value value = completion.value_of(field, *message);
    if (value.is_null() || !message_from_json({{name, value}}, *message)) continue;
    completed.filled[name] = std::move(value);
  }
  if (!completed.filled.empty()) completed.event = make_event(*message);
  return completed;
}

}  // namespace kimberlite::guidance
