#include "cli/terminal/message_fields.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>
#include <google/protobuf/unknown_field_set.h>

#include <algorithm>
#include <map>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/roll.pb.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"
#include "proto/messages/event.h"
#include "proto/messages/schema.h"
#include "proto/rules_features.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

namespace json = boost::json;
using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

constexpr std::string_view kUnreadableKey = "unreadable";
constexpr std::string_view kUnreadableText =
    "contains data that this release cannot decode; upgrade kimberlite before you sign";
constexpr std::string_view kNotSetText = "(not set)";
constexpr std::string_view kEncryptedText = "(encrypted)";
constexpr std::string_view kNoEntryText = "(none)";

/// Returns every field of a listed participant on one line, with the defaults that the rules apply.
std::string listed_participant_text(const v1::UnconnectedParticipant& listed) {
  return absl::StrCat(listed.name(), "; ", listed.role(), "; ", listed.member_states(),
                      listed.member_states() == 1 ? " state" : " states", "; admitted ",
                      listed.admitted_day() == 0 ? "when listed" : format_date(listed.admitted_day()), "; prefix ",
                      listed.prefix().empty() ? listed.code() : listed.prefix(), " with ",
                      listed.digits() == 0 ? kNumberDigits : listed.digits(), " digits");
}

/// Gives each participant, and each participant's territories, one line, because a listing can have 100 of each. An
/// entry with data that this release cannot decode keeps all its fields, so that the signer sees the warning.
void shorten_listing(const v1::ParticipantAddUnconnected& listing, json::object& fields) {
  json::array& participants = fields.at("participants").as_array();
  for (int index = 0; index < listing.participants_size(); ++index) {
    json::object& entry = participants.at(static_cast<std::size_t>(index)).as_object();
    if (entry.contains(kUnreadableKey)) continue;
    entry.clear();
    entry[listing.participants(index).code()] = listed_participant_text(listing.participants(index));
  }
  const auto is_unreadable = [](const json::value& entry) { return entry.as_object().contains(kUnreadableKey); };
  if (listing.territories().empty() || std::ranges::any_of(fields.at("territories").as_array(), is_unreadable)) return;
  std::map<std::string, std::vector<std::string>> held;
  for (const v1::HeldTerritory& one : listing.territories()) held[one.participant()].push_back(one.territory());
  json::object& territories = fields.at("territories").emplace_object();
  for (const auto& [code, codes] : held) territories[code] = absl::StrJoin(codes, " ");
}

json::object all_event_fields(const v1::Event& event) {
  const auto content = open_event(event);
  if (!content) return {{kUnreadableKey, kUnreadableText}};
  json::object fields{{"action", content->kind->name}};
  for (const auto& [name, value] : all_fields(*content->message)) fields[name] = value;
  if (const auto* listing = dynamic_cast<const v1::ParticipantAddUnconnected*>(content->message))
    shorten_listing(*listing, fields);
  return fields;
}

bool is_set_in(const Message& message, const FieldDescriptor& field) {
  const google::protobuf::Reflection& reflection = *message.GetReflection();
  return field.is_repeated() ? reflection.FieldSize(message, &field) > 0 : reflection.HasField(message, &field);
}

/// Returns whether zero is a real value of the field, as for a count or a flag, and does not mean "not set".
bool zero_is_a_value(const Message& message, const FieldDescriptor& field) {
  if (field.name() == "measured_centicarats" || field.name() == "counted_parcels") return false;
  if (field.name() == "seals_intact")
    return !is_set_in(message, *field.containing_type()->FindFieldByName("seals_unreported"));
  const Shape shape = shape_of(field);
  return !field.has_presence() && shape != Shape::kDate && shape != Shape::kTime &&
         field.cpp_type() != FieldDescriptor::CPPTYPE_STRING && field.cpp_type() != FieldDescriptor::CPPTYPE_ENUM;
}

/// Returns the field's JSON value, including unset nested fields. `formatted` is the same field as message_to_json
/// formats it, which leaves unset fields out.
json::value complete_field(const Message& message, const FieldDescriptor& field, const json::value& formatted) {
  const google::protobuf::Reflection& reflection = *message.GetReflection();
  if (field.is_repeated()) {
    if (field.message_type() == nullptr) return formatted;
    json::array entries;
    for (int index = 0; index < reflection.FieldSize(message, &field); ++index)
      entries.emplace_back(all_fields(reflection.GetRepeatedMessage(message, &field, index)));
    return entries;
  }
  if (field.message_type() != nullptr) return all_fields(reflection.GetMessage(message, &field));
  if (!reflection.HasField(message, &field) && !zero_is_a_value(message, field)) return nullptr;
  v1::Event event;
  if (formatted.is_object() && event.ParseFromString(reflection.GetString(message, &field)))
    return all_event_fields(event);
  return formatted;
}

bool is_list_of_messages(const json::value& value) {
  return value.is_array() && std::ranges::any_of(value.get_array(), &json::value::is_object);
}

std::string plain_value_text(const json::value& value) {
  if (value.is_array() && value.get_array().empty()) return std::string(kNoEntryText);
  const std::string text = value.is_null() ? "" : json_text(value);
  return text.empty() ? std::string(kNotSetText) : text;
}

std::string child_path(const std::string& path, std::string_view name) {
  return (path.empty() ? "" : path + ".") + std::string(name);
}

std::string entry_path(const std::string& path, std::size_t index) {
  return path + "[" + std::to_string(index) + "]";
}

void flatten_into(const json::value& value, const std::string& path, const std::string& label,
                  std::vector<FlatField>& fields) {
  if (const auto* object = value.if_object()) {
    const std::string prefix = label.empty() ? "" : label + ": ";
    for (const auto& [key, child] : *object) {
      std::string name(key);
      std::ranges::replace(name, '_', ' ');
      flatten_into(child, child_path(path, key), prefix + name, fields);
    }
  } else if (is_list_of_messages(value)) {
    const json::array& entries = value.get_array();
    const std::string prefix = label + " ";
    for (std::size_t index = 0; index < entries.size(); ++index)
      flatten_into(entries[index], entry_path(path, index), prefix + std::to_string(index + 1), fields);
  } else {
    fields.push_back({path, label, plain_value_text(value)});
  }
}

/// Returns the non-default fields of a list entry on one line, such as "prefix=IN, participant=BW".
std::string entry_summary(const json::value& entry) {
  std::vector<FlatField> fields;
  flatten_into(entry, "", "", fields);
  std::vector<std::string> pairs;
  for (const FlatField& field : fields)
    if (field.value != kNotSetText && field.value != kNoEntryText && field.value != "0")
      pairs.push_back(field.path + "=" + field.value);
  return absl::StrJoin(pairs, ", ");
}

void compare_entries(const json::array& actual, json::array unmatched, const std::string& path,
                     std::vector<FieldDifference>& found) {
  for (std::size_t index = 0; index < actual.size(); ++index) {
    const auto same = std::ranges::find(unmatched, actual[index]);
    if (same != unmatched.end())
      unmatched.erase(same);
    else
      found.push_back({entry_path(path, index), entry_summary(actual[index]), std::string(kNoEntryText)});
  }
  for (const json::value& missing : unmatched)
    found.push_back({path, std::string(kNoEntryText), entry_summary(missing)});
}

void compare_fields(const json::object& actual, const json::object& expected, const std::string& path,
                    std::vector<FieldDifference>& found) {
  const json::value absent;
  for (const auto& [key, value] : actual) {
    const json::value& other = expected.contains(key) ? expected.at(key) : absent;
    if (value == other) continue;
    if (value.is_object() && other.is_object())
      compare_fields(value.get_object(), other.get_object(), child_path(path, key), found);
    else if (is_list_of_messages(value) || is_list_of_messages(other))
      compare_entries(value.as_array(), other.as_array(), child_path(path, key), found);
    else
      found.push_back({child_path(path, key), plain_value_text(value), plain_value_text(other)});
  }
}

}  // namespace

json::object all_fields(const Message& message) {
  const google::protobuf::Descriptor& type = *message.GetDescriptor();
  if (&type == v1::Event::descriptor()) return all_event_fields(static_cast<const v1::Event&>(message));
  std::vector<int> numbers;
  for (int index = 0; index < type.field_count(); ++index) numbers.push_back(type.field(index)->number());
  json::object fields;
  for (const auto& [name, formatted] : message_to_json(message, numbers)) {
    const FieldDescriptor& field = *field_named(type, name);
    const v1::FieldOption& option = field_option(field);
    const bool is_rare = option.confidential_only() || has_feature(option.since(), RulesFeature::kMixedProduction);
    if (is_rare && !is_set_in(message, field)) continue;
    fields[name] = is_typed_by_users(field) ? complete_field(message, field, formatted) : json::value(kEncryptedText);
  }
  if (!message.GetReflection()->GetUnknownFields(message).empty()) fields[kUnreadableKey] = kUnreadableText;
  return fields;
}

std::vector<FlatField> flatten_fields(const json::object& fields) {
  std::vector<FlatField> flat;
  flatten_into(fields, "", "", flat);
  return flat;
}

FieldList labelled_fields(const json::object& fields) {
  FieldList list;
  for (const FlatField& field : flatten_fields(fields)) list.add(field.label, field.value);
  return list;
}

std::vector<FieldDifference> field_differences(const json::object& actual, const json::object& expected) {
  std::vector<FieldDifference> found;
  compare_fields(actual, expected, "", found);
  return found;
}

}  // namespace kimberlite::cli
