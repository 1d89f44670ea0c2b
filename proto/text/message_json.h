// Converts the ledger's protobuf messages to and from JSON by reflection. Events, state records and scenario files
// share these rules, unless the schema sets a json_name. Thread-safe.
// - weight_centicarats becomes "carats" ("8.00"), and value_cents becomes "usd".
// - NAME_day becomes NAME_date ("2007-01-31"), and NAME_ms becomes NAME (an RFC 3339 time).
// - Bytes become hex, except that a serialised event becomes an object.
// - Enum values become lower case, without their prefix.
#pragma once

#include <boost/json.hpp>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "proto/base/error.h"
#include "proto/text/notations.h"
#include "proto/text/typed_value.h"

namespace google::protobuf {
class Descriptor;
class EnumDescriptor;
class EnumValueDescriptor;
class FieldDescriptor;
class Message;
}  // namespace google::protobuf

namespace kimberlite {

/// What a numeric field represents. It follows from the field's name and type.
enum class Shape { kPlain, kHundredths, kDate, kTime };
Shape shape_of(const google::protobuf::FieldDescriptor& field);

/// Returns the JSON name of a field.
std::string json_name(const google::protobuf::FieldDescriptor& field);

/// Returns the field with this JSON name, or null.
const google::protobuf::FieldDescriptor* field_named(const google::protobuf::Descriptor& type, std::string_view name);
/// Returns the enum value with this name, ignoring case, dashes, underscores and spaces, or null.
const google::protobuf::EnumValueDescriptor* enum_value_named(const google::protobuf::EnumDescriptor& type,
                                                              std::string_view name);
/// Returns whether an amount field holds carats or dollars. REQUIRES: its shape is kHundredths.
AmountUnit unit_of(const google::protobuf::FieldDescriptor& field);

/// Describes the value that is filled in when the field is left empty, such as "today". Returns "" if it has no
/// default.
std::string_view describe_default(const google::protobuf::FieldDescriptor& field);
/// Returns the help text of a field, including its default: "carats weighed (default: as on the certificate)".
std::string help_of(const google::protobuf::FieldDescriptor& field);

/// The description of a field in help output.
struct FieldHelp {
  std::string name;   ///< the JSON name
  std::string value;  ///< the format of its value, such as "text" or "whole number"
  std::string help;   ///< its meaning and default
};
/// Returns the help for the fields of a type that users can type, in field order.
std::vector<FieldHelp> fields_of(const google::protobuf::Descriptor& type);

/// Converts one entry of a repeated field from user input to JSON. If the entry is a message, the text lists its values
/// in field order, separated by colons: "710231:12.00:340.00". Fails with BAD_REQUEST if the number of values is wrong.
Result<boost::json::value> entry_from_text(const google::protobuf::FieldDescriptor& field, std::string_view text);

/// Returns true if the field is a list of codes or numbers. One text may then hold several entries: "BW 10234; BW
/// 10235".
bool is_list_of_codes(const google::protobuf::FieldDescriptor& field);

/// Converts a message to JSON, in field order. The field `salt` is always omitted. A field with its default value is
/// omitted unless the argument `also` lists its field number.
boost::json::object message_to_json(const google::protobuf::Message& message, std::span<const int> also = {});

/// Sets the message's fields from a JSON object, in which every key must be the JSON name of a field. Null values are
/// skipped. Numbers may be given as text, and amounts as numbers. Text is parsed as in typed_value.h; `notations` gives
/// each field's decimal separator and date order. Fails with UNKNOWN_FIELD, BAD_AMOUNT, BAD_DATES, FIELD_OUT_OF_RANGE
/// or BAD_REQUEST, and the key's path.
Result<void> message_from_json(const boost::json::object& object, google::protobuf::Message& message,
                               const std::string& path = {}, const Notations& notations = {});

/// Formats a JSON value for a table cell: strings without quotes, and lists joined by ", ".
std::string json_text(const boost::json::value& value);

/// Returns the string value of a key, or "" if the key is missing or its value is not a string.
std::string text_at(const boost::json::object& object, std::string_view key);

}  // namespace kimberlite
