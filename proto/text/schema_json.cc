#include "proto/text/schema_json.h"

#include <string>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "proto/messages/schema.h"
#include "proto/rules_features.h"
#include "proto/text/message_json.h"

namespace kimberlite {
namespace {

namespace json = boost::json;
using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;

std::string lower(std::string name) {
  for (char& c : name) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  return name;
}

/// Returns the "kind" of a field in the export, such as "hundredths", "date", "text" or "flag".
std::string kind_of(const FieldDescriptor& field) {
  switch (shape_of(field)) {
    case Shape::kHundredths:
      return "hundredths";
    case Shape::kDate:
      return "date";
    case Shape::kTime:
      return "time";
    default:
      break;
  }
  if (field.message_type() != nullptr) return "message";
  if (field.enum_type() != nullptr) return "choice";
  if (field.type() == FieldDescriptor::TYPE_BYTES) return "bytes";
  if (field.type() == FieldDescriptor::TYPE_STRING) return "text";
  return field.type() == FieldDescriptor::TYPE_BOOL ? "flag" : "count";
}

void add_messages(const Descriptor& type, json::object& messages);

json::object field_to_json(const FieldDescriptor& field, json::object& messages) {
  const v1::FieldOption& option = field_option(field);
  json::object object{
      {"number", field.number()}, {"name", field.name()}, {"json", json_name(field)}, {"kind", kind_of(field)}};
  if (field.is_repeated()) object["list"] = true;
  if (option.form() != v1::FieldOption::ANY) object["form"] = lower(v1::FieldOption::Form_Name(option.form()));
  if (option.optional()) object["optional"] = true;
  if (option.asked()) object["asked"] = true;
  if (option.price()) object["price"] = true;
  if (option.needs_connected()) object["needs_connected"] = true;
  if (option.of_document()) object["of_document"] = true;
  if (option.confidential_only()) object["confidential_only"] = true;
  if (!is_typed_by_users(field)) object["computed"] = true;
  if (option.since() != 0) object["since"] = option.since();
  if (option.bytes_max() != 0) object["bytes_max"] = option.bytes_max();
  if (!option.help().empty()) object["help"] = option.help();
  if (const std::string_view words = describe_default(field); !words.empty()) object["default"] = words;
  if (!option.entry().empty()) object["entry"] = option.entry();
  json::array choices(option.choices().begin(), option.choices().end());
  if (const auto* values = field.enum_type()) {
    for (int index = 0; index < values->value_count(); ++index) {
      const auto& value = *values->value(index);
      if (value.number() != 0) choices.push_back(json::array{value.number(), value_name(value)});
    }
  }
  if (!choices.empty()) object["choices"] = std::move(choices);
  if (const Descriptor* inner = field.message_type()) {
    object["message"] = inner->name();
    add_messages(*inner, messages);
  }
  return object;
}

void add_messages(const Descriptor& type, json::object& messages) {
  if (messages.contains(type.name())) return;
  messages[type.name()] = json::array();
  json::array fields;
  for (int index = 0; index < type.field_count(); ++index)
    fields.push_back(field_to_json(*type.field(index), messages));
  messages[type.name()] = std::move(fields);
}

json::object state_to_json(const v1::StateOption& option) {
  json::array next;
  for (const v1::NextStep& step : option.next())
    next.push_back(json::object{{"event", step.event()}, {"duty", step.duty()}});
  const auto* verdict = v1::PaperVerdict_descriptor()->FindValueByNumber(option.verdict());
  return {{"verdict", value_name(*verdict)}, {"text", option.text()}, {"next", std::move(next)}};
}

json::object meanings_to_json() {
  json::object states;
  const auto& type = *v1::CertificateState_descriptor();
  for (int index = 1; index < type.value_count(); ++index)
    states[value_name(*type.value(index))] = state_to_json(type.value(index)->options().GetExtension(v1::means));
  return states;
}

json::array verdicts_to_json() {
  json::array verdicts;
  const auto& type = *v1::PaperVerdict_descriptor();
  for (int index = 1; index < type.value_count(); ++index) {
    const v1::VerdictOption& option = type.value(index)->options().GetExtension(v1::says);
    verdicts.push_back(json::object{{"name", value_name(*type.value(index))},
                                    {"colour", lower(v1::VerdictOption::Colour_Name(option.colour()))},
                                    {"title", option.title()},
                                    {"order", option.order()},
                                    {"text", option.text()},
                                    {"crosses", option.crosses()}});
  }
  return verdicts;
}

}  // namespace

json::array states_to_json(const std::vector<int>& states) {
  json::array names;
  for (const int state : states)
    names.emplace_back(value_name(*v1::CertificateState_descriptor()->FindValueByNumber(state)));
  return names;
}

json::object schema_to_json() {
  json::array events;
  json::object messages;
  for (const EventKind& kind : event_kinds()) {
    const v1::EventOption& option = *kind.option;
    json::object event{{"name", kind.name},
                       {"since", kind.since},
                       {"signed_by", lower(v1::EventOption::Signer_Name(option.signed_by()))},
                       {"help", option.help()},
                       {"message", kind.type->name()}};
    json::array others;
    for (const int other : option.also_signed_by())
      others.emplace_back(lower(v1::EventOption::Signer_Name(static_cast<v1::EventOption::Signer>(other))));
    if (!others.empty()) event["also_signed_by"] = std::move(others);
    json::array later;
    for (const v1::EventOption::LaterSigner& one : option.later_signed_by())
      later.push_back(
          json::object{{"signer", lower(v1::EventOption::Signer_Name(one.signer()))}, {"since", one.since()}});
    if (!later.empty()) event["later_signed_by"] = std::move(later);
    if (option.confidential_only()) event["confidential_only"] = true;
    if (option.irreversible()) event["irreversible"] = true;
    if (option.reversible_since() != 0) event["reversible_since"] = option.reversible_since();
    if (kind.encrypted_value_field != nullptr) event["encrypted_value"] = true;
    if (!option.decides().empty()) event["decides"] = option.decides();
    if (!option.on().empty()) event["on"] = option.on();
    if (const auto from = states_before(kind, kNewestRulesVersion); !from.empty()) event["from"] = states_to_json(from);
    if (!option.to().empty()) event["to"] = states_to_json({option.to().begin(), option.to().end()});
    // Events of rules version 1 have their own field in v1::Event. Later events are packed into an Any
    // (proto/messages/event.h).
    const Descriptor& all = *v1::Event::descriptor();
    for (int index = 0; index < all.field_count(); ++index)
      if (all.field(index)->message_type() == kind.type) event["field"] = all.field(index)->number();
    if (!event.contains("field")) event["type_url"] = "type.googleapis.com/" + kind.type->full_name();
    events.push_back(std::move(event));
    add_messages(*kind.type, messages);
  }
  json::array records;
  for (const RecordKind& kind : record_kinds()) {
    records.push_back(json::object{{"prefix", kind.prefix}, {"message", kind.type->name()}});
    add_messages(*kind.type, messages);
  }
  return {{"events", std::move(events)},
          {"records", std::move(records)},
          {"states", meanings_to_json()},
          {"verdicts", verdicts_to_json()},
          {"messages", std::move(messages)}};
}

}  // namespace kimberlite
