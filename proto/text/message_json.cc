#include "proto/text/message_json.h"

#include <absl/strings/str_join.h>
#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>
#include <functional>
#include <limits>
#include <map>
#include <optional>

#include "kimberlite/v1/confidential.pb.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/base/encoding.h"
#include "proto/base/formats.h"
#include "proto/base/text_normalization.h"
#include "proto/messages/event.h"
#include "proto/messages/schema.h"
#include "proto/messages/strict.h"
#include "proto/text/countries.h"
#include "proto/text/event_json.h"

namespace kimberlite {

namespace {

using google::protobuf::EnumDescriptor;
using google::protobuf::FieldDescriptor;
using google::protobuf::Message;
using google::protobuf::Reflection;

std::string upper(std::string_view text) {
  std::string result(text);
  for (char& c : result) c = c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
  return result;
}

/// Converts to upper case and removes separators, so that "Re-export" matches REEXPORT.
std::string letters(std::string_view text) {
  std::string result = upper(text);
  std::erase_if(result, [](char c) { return c == '_' || c == '-' || c == ' '; });
  return result;
}

boost::json::value number_to_json(std::int64_t number, Shape shape) {
  switch (shape) {
    case Shape::kHundredths:
      return boost::json::value(format_hundredths(number));
    case Shape::kDate:
      return boost::json::value(format_date(static_cast<std::int32_t>(number)));
    case Shape::kTime:
      return boost::json::value(format_time(TimeMs{number}));
    case Shape::kPlain:
      break;
  }
  return number;
}

bool is_event(const FieldDescriptor& field) {
  return field_option(field).form() == v1::FieldOption::EVENT;
}

/// Returns the message type inside an event, or null if its kind is unknown.
const google::protobuf::Descriptor* kind_within(const v1::Event& event) {
  const EventKind* kind = event_kind_named(event_name(event));
  return kind == nullptr ? nullptr : kind->type;
}

/// Converts one value of a field to JSON. `index` is set only for repeated fields.
boost::json::value value_to_json(const Message& message, const FieldDescriptor& field, std::optional<int> index) {
  const Reflection& reflection = *message.GetReflection();
  const Shape shape = shape_of(field);
  const FieldDescriptor* at = &field;
  switch (field.cpp_type()) {
    case FieldDescriptor::CPPTYPE_STRING: {
      const std::string text =
          index ? reflection.GetRepeatedString(message, at, *index) : reflection.GetString(message, at);
      // Do not expand an event that is nested in an event of the same type, such as a motion in a motion. The ledger
      // rejects such events, and they could be nested thousands deep.
      v1::Event event;
      if (is_event(field) && event.ParseFromString(text) && kind_within(event) != message.GetDescriptor())
        return event_to_json(event);
      return boost::json::value(field.type() == FieldDescriptor::TYPE_BYTES ? to_hex(text) : text);
    }
    case FieldDescriptor::CPPTYPE_MESSAGE:
      return message_to_json(index ? reflection.GetRepeatedMessage(message, at, *index)
                                   : reflection.GetMessage(message, at));
    case FieldDescriptor::CPPTYPE_ENUM: {
      const auto* value = index ? reflection.GetRepeatedEnum(message, at, *index) : reflection.GetEnum(message, at);
      return boost::json::value(value_name(*value));
    }
    case FieldDescriptor::CPPTYPE_BOOL:
      return boost::json::value(index ? reflection.GetRepeatedBool(message, at, *index)
                                      : reflection.GetBool(message, at));
    case FieldDescriptor::CPPTYPE_INT32:
      return number_to_json(index ? reflection.GetRepeatedInt32(message, at, *index) : reflection.GetInt32(message, at),
                            shape);
    case FieldDescriptor::CPPTYPE_INT64:
      return number_to_json(index ? reflection.GetRepeatedInt64(message, at, *index) : reflection.GetInt64(message, at),
                            shape);
    case FieldDescriptor::CPPTYPE_UINT32:
      return boost::json::value(index ? reflection.GetRepeatedUInt32(message, at, *index)
                                      : reflection.GetUInt32(message, at));
    case FieldDescriptor::CPPTYPE_UINT64:
      return boost::json::value(index ? reflection.GetRepeatedUInt64(message, at, *index)
                                      : reflection.GetUInt64(message, at));
    default:
      return nullptr;
  }
}

/// Returns a JSON number in decimal, as it was written. A double preserves 15 digits, so hundredths are exact only
/// below 10^13. Fails with FIELD_OUT_OF_RANGE for larger floating-point values.
Result<std::string> number_text(const boost::json::value& value, const std::string& path) {
  constexpr int kExactDigits = 15;
  constexpr auto kExactBelow = 1e13;
  const auto* floating = value.if_double();
  if (floating == nullptr) return boost::json::serialize(value);
  if (!(*floating < kExactBelow && *floating > -kExactBelow))
    return fail(Reason::FIELD_OUT_OF_RANGE, path, "the number is too large to be exact as a JSON number",
                "Write it as a string, in quotes.");
  std::array<char, 32> digits{};
  const auto end =
      std::to_chars(digits.data(), digits.data() + digits.size(), *floating, std::chars_format::general, kExactDigits);
  return std::string(digits.data(), end.ptr);
}

/// Parses a JSON string or number as an integer within [low, high].
Result<std::int64_t> integer_of(const boost::json::value& value, const std::string& path, Notation notation,
                                std::int64_t low, std::int64_t high) {
  std::int64_t number = 0;
  if (value.is_string() || value.is_double()) {
    const auto text =
        value.is_string() ? normalize_count(std::string_view(value.get_string()), notation) : number_text(value, path);
    if (!text) return fail(text.error().reason, path, text.error().message);
    const auto [end, error] = std::from_chars(text->data(), text->data() + text->size(), number);
    if (error != std::errc() || end != text->data() + text->size())
      return fail(Reason::BAD_REQUEST, path, "\"" + *text + "\" is not a whole number");
  } else if (value.is_int64()) {
    number = value.get_int64();
  } else if (value.is_uint64() &&
             value.get_uint64() <= static_cast<std::uint64_t>(std::numeric_limits<std::int64_t>::max())) {
    number = static_cast<std::int64_t>(value.get_uint64());
  } else {
    return fail(Reason::BAD_REQUEST, path, "expected a whole number");
  }
  if (number < low || number > high)
    return fail(Reason::FIELD_OUT_OF_RANGE, path, std::to_string(number) + " is out of range");
  return number;
}

Result<std::string> text_of(const boost::json::value& value, const std::string& path) {
  if (const auto* text = value.if_string()) return std::string(*text);
  return fail(Reason::BAD_REQUEST, path, "expected text in quotes");
}

/// Returns true for the dollars of a proven total, which are negative if its span corrects an earlier one.
bool can_be_negative(const FieldDescriptor& field) {
  return field.containing_type() == v1::StatsProve::descriptor() ||
         field.containing_type() == v1::ProvenTotalRecord::descriptor();
}

Result<std::int64_t> number_from_json(const boost::json::value& value, const FieldDescriptor& field,
                                      const std::string& path, Notation notation) {
  const Shape shape = shape_of(field);
  if (shape == Shape::kPlain) {
    switch (field.cpp_type()) {
      case FieldDescriptor::CPPTYPE_INT32:
        return integer_of(value, path, notation, std::numeric_limits<std::int32_t>::min(),
                          std::numeric_limits<std::int32_t>::max());
      case FieldDescriptor::CPPTYPE_UINT32:
        return integer_of(value, path, notation, 0, std::numeric_limits<std::uint32_t>::max());
      case FieldDescriptor::CPPTYPE_UINT64:
        return integer_of(value, path, notation, 0, std::numeric_limits<std::int64_t>::max());
      default:
        return integer_of(value, path, notation, std::numeric_limits<std::int64_t>::min(),
                          std::numeric_limits<std::int64_t>::max());
    }
  }
  const bool as_number = shape == Shape::kHundredths && value.is_number();
  TRY_ASSIGN(const auto text, as_number ? number_text(value, path) : text_of(value, path));
  const auto named = [&](auto parsed) -> Result<std::int64_t> {
    if (!parsed) return fail(parsed.error().reason, path, parsed.error().message);
    if constexpr (requires { parsed->value; })
      return parsed->value;
    else
      return *parsed;
  };
  switch (shape) {
    case Shape::kDate:
      return named(parse_typed_date(text, notation));
    case Shape::kTime:
      return named(parse_time(text));
    default:
      break;
  }
  const bool is_negative = text.starts_with('-') && can_be_negative(field);
  const std::string_view digits = std::string_view(text).substr(is_negative ? 1 : 0);
  TRY_ASSIGN(const std::int64_t amount,
             named(as_number ? parse_hundredths(digits) : parse_typed_amount(digits, notation, unit_of(field))));
  return is_negative ? -amount : amount;
}

/// Splits the text into list entries, and appends them to the repeated field. In a list of origins, the entry
/// "unknown" sets the field `unknown_origin` instead.
Result<void> add_texts(const std::string& text, const FieldDescriptor& field, Message& message,
                       const std::string& path) {
  const v1::FieldOption& option = field_option(field);
  // The name of a country can contain a comma.
  const bool is_country = option.form() == v1::FieldOption::CODE && country_of(text, {});
  const auto entries = is_country ? std::vector{text} : parse_typed_list(text);
  if (!entries) return fail(entries.error().reason, path, entries.error().message);
  if (entries->empty()) message.GetReflection()->AddString(&message, &field, "");
  const FieldDescriptor* unknown =
      field.name() == "origins" ? message.GetDescriptor()->FindFieldByName("unknown_origin") : nullptr;
  for (const std::string& entry : *entries)
    if (unknown != nullptr && upper(entry) == "UNKNOWN")
      message.GetReflection()->SetBool(&message, unknown, true);
    else
      message.GetReflection()->AddString(&message, &field, normalize_code(option, entry));
  return {};
}

Result<void> set_text(const boost::json::value& value, const FieldDescriptor& field, Message& message,
                      const std::string& path) {
  auto text = text_of(value, path);
  TRY(text);
  if (field.type() == FieldDescriptor::TYPE_BYTES) {
    auto bytes = from_hex(*text);
    if (!bytes) return fail(Reason::BAD_REQUEST, path, "expected an even number of hexadecimal digits");
    text = std::move(*bytes);
  } else if (is_list_of_codes(field)) {
    return add_texts(*text, field, message, path);
  } else {
    // A number prefix is not a country's code. The prefix EU must not become the participant EC.
    const std::string typed = upper(normalize_characters(*text));
    text = field.name() == "prefix" && is_participant_code(typed) ? typed : normalize_code(field_option(field), *text);
  }
  const Reflection& reflection = *message.GetReflection();
  if (field.is_repeated())
    reflection.AddString(&message, &field, std::move(*text));
  else
    reflection.SetString(&message, &field, std::move(*text));
  return {};
}

/// Returns the names of an enum's values as a comma-separated list, without the zero value.
std::string names_of_values(const EnumDescriptor& type) {
  std::vector<std::string> names;
  for (int index = 0; index < type.value_count(); ++index)
    if (type.value(index)->number() != 0) names.push_back(value_name(*type.value(index)));
  return absl::StrJoin(names, ", ");
}

Result<void> set_enum(const boost::json::value& value, const FieldDescriptor& field, Message& message,
                      const std::string& path) {
  TRY_ASSIGN(const auto text, text_of(value, path));
  const EnumDescriptor& type = *field.enum_type();
  const google::protobuf::EnumValueDescriptor* number = enum_value_named(type, text);
  if (number == nullptr)
    return fail(Reason::FIELD_OUT_OF_RANGE, path, "\"" + text + "\" is not one of: " + names_of_values(type));
  message.GetReflection()->SetEnum(&message, &field, number);
  return {};
}

Result<void> set_number(const boost::json::value& value, const FieldDescriptor& field, Message& message,
                        const std::string& path, const Notations& notations) {
  const Reflection& reflection = *message.GetReflection();
  const auto known = notations.find(&field);
  TRY_ASSIGN(const auto number,
             number_from_json(value, field, path, known == notations.end() ? Notation{} : known->second));
  switch (field.cpp_type()) {
    case FieldDescriptor::CPPTYPE_INT32:
      reflection.SetInt32(&message, &field, static_cast<std::int32_t>(number));
      break;
    case FieldDescriptor::CPPTYPE_UINT32:
      reflection.SetUInt32(&message, &field, static_cast<std::uint32_t>(number));
      break;
    case FieldDescriptor::CPPTYPE_UINT64:
      reflection.SetUInt64(&message, &field, static_cast<std::uint64_t>(number));
      break;
    default:
      reflection.SetInt64(&message, &field, number);
  }
  return {};
}

Result<void> set_flag(const boost::json::value& value, const FieldDescriptor& field, Message& message,
                      const std::string& path) {
  const std::string word = value.is_string() ? upper(trimmed(std::string_view(value.get_string()))) : std::string();
  const bool is_true = word == "TRUE" || word == "YES" || (value.is_bool() && value.get_bool());
  if (!value.is_bool() && !is_true && word != "FALSE" && word != "NO")
    return fail(Reason::BAD_REQUEST, path, "expected true or false");
  message.GetReflection()->SetBool(&message, &field, is_true);
  return {};
}

/// Sets a field that holds a serialised event, as a motion does.
Result<void> set_event(const boost::json::object& value, const FieldDescriptor& field, Message& message,
                       const std::string& path, const Notations& notations) {
  const auto event = event_from_json(value, notations);
  if (!event) return fail(event.error().reason, path + "." + event.error().field, event.error().message);
  message.GetReflection()->SetString(&message, &field, serialize_canonical(*event));
  return {};
}

Result<void> set_value(const boost::json::value& value, const FieldDescriptor& field, Message& message,
                       const std::string& path, const Notations& notations) {
  const Reflection& reflection = *message.GetReflection();
  switch (field.cpp_type()) {
    case FieldDescriptor::CPPTYPE_STRING:
      if (is_event(field) && value.is_object()) return set_event(value.get_object(), field, message, path, notations);
      return set_text(value, field, message, path);
    case FieldDescriptor::CPPTYPE_ENUM:
      return set_enum(value, field, message, path);
    case FieldDescriptor::CPPTYPE_MESSAGE:
      if (const auto* object = value.if_object()) {
        return message_from_json(*object,
                                 field.is_repeated() ? *reflection.AddMessage(&message, &field)
                                                     : *reflection.MutableMessage(&message, &field),
                                 path, notations);
      }
      return fail(Reason::BAD_REQUEST, path, "expected an object");
    case FieldDescriptor::CPPTYPE_BOOL:
      return set_flag(value, field, message, path);
    default:
      return set_number(value, field, message, path, notations);
  }
}

std::string names_of_fields(const google::protobuf::Descriptor& type) {
  std::vector<std::string> names;
  for (int index = 0; index < type.field_count(); ++index)
    if (is_typed_by_users(*type.field(index))) names.push_back(json_name(*type.field(index)));
  return names.empty() ? "none" : absl::StrJoin(names, ", ");
}

/// Describes the format of a field's value, or of one entry if the field is a list.
std::string describe_value(const FieldDescriptor& field) {
  switch (shape_of(field)) {
    case Shape::kHundredths:
      return "amount with at most two decimal places: \"8.00\"";
    case Shape::kDate:
      return "date: \"2007-01-31\"";
    case Shape::kTime:
      return "time: \"2007-01-31T12:00:00Z\"";
    case Shape::kPlain:
      break;
  }
  switch (field.cpp_type()) {
    case FieldDescriptor::CPPTYPE_STRING:
      if (is_event(field)) return "event: {\"action\": \"measure.lift\", ...}";
      return field.type() == FieldDescriptor::TYPE_BYTES ? "hexadecimal digits" : "text";
    case FieldDescriptor::CPPTYPE_ENUM:
      return "one of " + names_of_values(*field.enum_type());
    case FieldDescriptor::CPPTYPE_MESSAGE:
      return "object with the fields " + names_of_fields(*field.message_type());
    case FieldDescriptor::CPPTYPE_BOOL:
      return "true or false";
    default:
      return "whole number";
  }
}

}  // namespace

Shape shape_of(const FieldDescriptor& field) {
  const std::string_view name = field.name();
  if (name.ends_with("_centicarats") || name.ends_with("_cents")) return Shape::kHundredths;
  if (field.cpp_type() == FieldDescriptor::CPPTYPE_INT32 && name.ends_with("_day")) return Shape::kDate;
  // Durations stay in milliseconds. Only points in time are formatted as times.
  if (name.ends_with("_ms") && name != "heartbeat_ms" && name != "view_timeout_ms") return Shape::kTime;
  return Shape::kPlain;
}

std::string json_name(const FieldDescriptor& field) {
  const std::string& name = field.name();
  const auto replaced = [&](std::string_view suffix, std::string_view with) {
    return name.substr(0, name.size() - suffix.size()) + std::string(with);
  };
  if (field.has_json_name()) return field.json_name();
  if (name == "weight_centicarats") return "carats";
  if (name.ends_with("_centicarats")) return replaced("centicarats", "carats");
  if (name.ends_with("value_cents")) return replaced("value_cents", "usd");
  switch (shape_of(field)) {
    case Shape::kDate:
      return replaced("day", "date");
    case Shape::kTime:
      return replaced("_ms", "");
    default:
      return name;
  }
}

const FieldDescriptor* field_named(const google::protobuf::Descriptor& type, std::string_view name) {
  // Every cell of an import is looked up here. The cache has at most one entry for each field of the schema.
  thread_local std::map<const google::protobuf::Descriptor*, std::map<std::string, int, std::less<>>> indexes;
  const auto [known, is_new] = indexes.try_emplace(&type);
  for (int index = 0; is_new && index < type.field_count(); ++index)
    known->second.emplace(json_name(*type.field(index)), index);
  const auto found = known->second.find(name);
  return found == known->second.end() ? nullptr : type.field(found->second);
}

const google::protobuf::EnumValueDescriptor* enum_value_named(const EnumDescriptor& type, std::string_view name) {
  const google::protobuf::EnumValueDescriptor* found = nullptr;
  for (int index = 0; index < type.value_count(); ++index)
    if (letters(value_name(*type.value(index))) == letters(name)) found = type.value(index);
  return found;
}

AmountUnit unit_of(const FieldDescriptor& field) {
  return field.name().ends_with("_centicarats") ? AmountUnit::kCarats : AmountUnit::kDollars;
}

std::string_view describe_default(const FieldDescriptor& field) {
  switch (field_option(field).default_()) {
    case v1::FieldOption::AS_DECLARED:
      return field_option(field).form() == v1::FieldOption::DIGEST ||
                     field_option(field).form() == v1::FieldOption::TECHNICAL_NUMBER ||
                     field_option(*field.containing_type()->field(0)).form() == v1::FieldOption::CODE ||
                     field.containing_type()->field(0)->name() == "id"
                 ? "as recorded on the ledger"
                 : "as on the certificate";
    case v1::FieldOption::AS_RECEIVED:
      return "as on the receipt";
    case v1::FieldOption::NEXT_REVISION:
      return "the next revision";
    case v1::FieldOption::OFFICE_DAY:
      return "today";
    case v1::FieldOption::VALIDITY:
      return "the issue date plus the network's validity period";
    case v1::FieldOption::OWN_BODY:
      return "the office whose key signs";
    case v1::FieldOption::OWN_RELEASE:
      return "the release of this program";
    case v1::FieldOption::FROM_SOURCES:
      return "for imported goods, as in their sources";
    case v1::FieldOption::FROM_CONTENT:
      return "derived from the other details, so that a repeated entry is refused";
    case v1::FieldOption::PREFIX_HOLDER:
      return "the participant that holds the number's prefix";
    default:
      return "";
  }
}

std::string help_of(const FieldDescriptor& field) {
  const std::string_view words = describe_default(field);
  std::string help = field_option(field).help();
  if (field.name() == "hs_lines") help += "; a single code needs no figures";
  return words.empty() ? help : help.append(" (default: ").append(words).append(")");
}

std::vector<FieldHelp> fields_of(const google::protobuf::Descriptor& type) {
  std::vector<FieldHelp> fields;
  for (int index = 0; index < type.field_count(); ++index) {
    const FieldDescriptor& field = *type.field(index);
    if (!is_typed_by_users(field)) continue;
    fields.push_back(
        {json_name(field), (field.is_repeated() ? "list; each entry: " : "") + describe_value(field), help_of(field)});
  }
  return fields;
}

Result<boost::json::value> entry_from_text(const FieldDescriptor& field, std::string_view text) {
  if (field.message_type() == nullptr) return boost::json::value(trimmed(text));
  if (field.name() == "hs_lines" && !text.contains(':')) return boost::json::object{{"hs", trimmed(text)}};
  const auto& type = *field.message_type();
  boost::json::object object;
  std::vector<std::string> form;
  std::string_view rest = text;
  const bool ends_with_text = type.field(type.field_count() - 1)->name() == "text";
  for (int index = 0; index < type.field_count(); ++index) {
    const FieldDescriptor& part = *type.field(index);
    form.push_back(upper(part.has_json_name() ? part.name() : json_name(part)));
    const bool takes_rest = ends_with_text && index + 1 == type.field_count();
    const std::string_view value = takes_rest ? rest : rest.substr(0, rest.find(':'));
    rest.remove_prefix(std::min(rest.size(), value.size() + 1));
    object[json_name(part)] = trimmed(value);
  }
  const auto parts = std::ranges::count(text, ':') + 1;
  if (ends_with_text ? parts < type.field_count() : parts != type.field_count())
    return fail(Reason::BAD_REQUEST, json_name(field),
                "\"" + std::string(text) + "\" does not have the form " + absl::StrJoin(form, ":"));
  return object;
}

bool is_list_of_codes(const FieldDescriptor& field) {
  const v1::FieldOption& option = field_option(field);
  const bool is_text = field.type() == FieldDescriptor::TYPE_STRING && option.form() != v1::FieldOption::ANY;
  return field.is_repeated() && is_text && option.bytes_max() == 0;  // free text has bytes_max; codes do not
}

boost::json::object message_to_json(const Message& message, std::span<const int> also) {
  boost::json::object object;
  std::vector<const FieldDescriptor*> fields;
  message.GetReflection()->ListFields(message, &fields);
  for (const int number : also) {
    const FieldDescriptor* field = message.GetDescriptor()->FindFieldByNumber(number);
    if (!std::ranges::contains(fields, field)) fields.push_back(field);
  }
  std::erase_if(fields, [](const FieldDescriptor* field) { return is_salt(*field); });
  std::ranges::sort(fields, {}, &FieldDescriptor::number);
  for (const FieldDescriptor* field : fields) {
    if (!field->is_repeated()) {
      object[json_name(*field)] = value_to_json(message, *field, std::nullopt);
      continue;
    }
    boost::json::array list;
    for (int index = 0; index < message.GetReflection()->FieldSize(message, field); ++index)
      list.push_back(value_to_json(message, *field, index));
    object[json_name(*field)] = std::move(list);
  }
  return object;
}

Result<void> message_from_json(const boost::json::object& object, Message& message, const std::string& path,
                               const Notations& notations) {
  const auto& type = *message.GetDescriptor();
  for (const auto& [key, value] : object) {
    const std::string name(key);
    std::string here = path;
    here.append(path.empty() ? "" : ".").append(name);
    const FieldDescriptor* field = field_named(type, name);
    if (field == nullptr)
      return fail(Reason::UNKNOWN_FIELD, here,
                  "there is no such field. The available fields are: " + names_of_fields(type));
    if (value.is_null()) continue;
    Result<void> set;
    if (!field->is_repeated() || (value.is_string() && field_option(*field).form() == v1::FieldOption::CODE))
      set = set_value(value, *field, message, here, notations);
    else if (const auto* list = value.if_array())
      for (std::size_t index = 0; index < list->size() && set; ++index)
        set = set_value((*list)[index], *field, message, here + "[" + std::to_string(index) + "]", notations);
    else
      set = fail(Reason::BAD_REQUEST, here, "expected a list");
    if (!set) return set;
  }
  return {};
}

std::string json_text(const boost::json::value& value) {
  if (const auto* text = value.if_string()) return std::string(*text);
  if (const auto* list = value.if_array()) {
    std::string joined;
    for (const auto& item : *list) joined += (joined.empty() ? "" : ", ") + json_text(item);
    return joined;
  }
  if (const auto* object = value.if_object()) {
    std::string joined;
    for (const auto& [key, item] : *object) joined += (joined.empty() ? "" : " ") + json_text(item);
    return joined;
  }
  return boost::json::serialize(value);
}

std::string text_at(const boost::json::object& object, std::string_view key) {
  const auto* value = object.if_contains(key);
  return value != nullptr && value->is_string() ? std::string(value->get_string()) : std::string();
}

}  // namespace kimberlite
