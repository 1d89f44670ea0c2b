#include "node/registers/mapping/column_fields.h"

#include <algorithm>

#include "proto/rules_features.h"
#include "proto/text/message_json.h"

namespace kimberlite::registers {

bool records_printed_certificates(std::string_view event, std::uint32_t rules_version) {
  return event == kReceiptEvent && has_feature(rules_version, RulesFeature::kUnconnectedParticipants);
}

bool is_printed_key(std::string_view event, std::string_view key) {
  return event == kReceiptEvent && std::ranges::count(kPrintedKeys, key) > 0;
}

const google::protobuf::FieldDescriptor* column_field(const EventKind& event, std::string_view key) {
  const bool is_printed = is_printed_key(event.name, key);
  const auto& type = *(is_printed ? event_kind_named(kRecordEvent)->type : event.type);
  if (is_printed && key.starts_with(kDeclaredPrefix)) key.remove_prefix(kDeclaredPrefix.size());
  const auto* field = field_named(type, key);
  return field == nullptr && key == kOriginKey ? field_named(type, "origins") : field;
}

std::string key_of_field(const EventKind& event, const google::protobuf::FieldDescriptor& field) {
  const std::string name = json_name(field);
  if (name == "origins") return std::string(kOriginKey);
  const bool is_printed_figure = field.containing_type() != event.type && field_named(*event.type, name) != nullptr;
  return (is_printed_figure ? std::string(kDeclaredPrefix) : std::string()) + name;
}

}  // namespace kimberlite::registers
