#include "node/tables/message_table.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>
#include <google/protobuf/message.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <utility>

#include "kimberlite/v1/confidential.pb.h"
#include "proto/base/civil_time.h"
#include "proto/base/encoding.h"
#include "proto/schema.h"
#include "proto/text/message_json.h"

namespace kimberlite::tables {
namespace {

using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;
using google::protobuf::Message;
using google::protobuf::Reflection;

std::string column_name(const FieldDescriptor& field) {
  return shape_of(field) == Shape::kHundredths ? field.name() : json_name(field);
}

/// The dollars that may be unknown although they lack the option `price`, each with its Column::parts.
constexpr std::pair<std::string_view, std::string_view> kOtherUnknownDollars[] = {
    {"kimberlite.v1.Acknowledgement.value_cents", ""},
    {"kimberlite.v1.CertificateRecord.received_value_cents", "received_values"},
    {"kimberlite.v1.CertificateRecord.value_cents", ""},
    {"kimberlite.v1.IncidentEntry.value_cents", ""},
    {"kimberlite.v1.StatisticsRecord.exported_value_cents", "exported_certificates exported_centicarats"},
    {"kimberlite.v1.StatisticsRecord.imported_value_cents", "imported_certificates imported_centicarats"},
    {"kimberlite.v1.TradeFigures.value_cents", "certificates weight_centicarats"},
};

Column column_for(std::string name, std::vector<const FieldDescriptor*> path) {
  const FieldDescriptor& field = *path.back();
  Column column{std::move(name), std::move(path), field_option(field).price()};
  for (const auto& [full_name, parts] : kOtherUnknownDollars) {
    if (field.full_name() != full_name) continue;
    column.may_be_unknown = true;
    for (const auto part : absl::StrSplit(std::string(parts), ' ', absl::SkipEmpty()))
      column.parts.push_back(field.containing_type()->FindFieldByName(std::string(part)));
  }
  return column;
}

void add_columns(const Descriptor& type, const std::string& prefix,
                 const std::vector<const FieldDescriptor*>& parent_path, std::vector<Column>& columns,
                 std::vector<const FieldDescriptor*>& lists) {
  for (int index = 0; index < type.field_count(); ++index) {
    const FieldDescriptor* field = type.field(index);
    if (is_salt(*field) || field->message_type() == v1::ConfidentialValue::descriptor()) continue;
    if (field->is_repeated()) {
      if (parent_path.empty()) lists.push_back(field);
      continue;
    }
    std::vector<const FieldDescriptor*> path = parent_path;
    path.push_back(field);
    if (field->message_type() != nullptr)
      add_columns(*field->message_type(), prefix + column_name(*field) + "_", path, columns, lists);
    else
      columns.push_back(column_for(prefix + column_name(*field), std::move(path)));
  }
}

bool is_text(const Column& column) {
  const FieldDescriptor& field = *column.path.back();
  const Shape shape = shape_of(field);
  return shape == Shape::kDate || shape == Shape::kTime || field.cpp_type() == FieldDescriptor::CPPTYPE_STRING ||
         field.cpp_type() == FieldDescriptor::CPPTYPE_ENUM;
}

/// Returns true for a numeric field with explicit presence, for which "unset" differs from 0.
bool is_optional_number(const Column& column) {
  return !is_text(column) && column.path.back()->has_presence();
}

std::int64_t number_of(const Message& message, const FieldDescriptor* field) {
  const Reflection& reflection = *message.GetReflection();
  switch (field->cpp_type()) {
    case FieldDescriptor::CPPTYPE_BOOL:
      return reflection.GetBool(message, field) ? 1 : 0;
    case FieldDescriptor::CPPTYPE_INT32:
      return reflection.GetInt32(message, field);
    case FieldDescriptor::CPPTYPE_UINT32:
      return reflection.GetUInt32(message, field);
    case FieldDescriptor::CPPTYPE_UINT64:
      return static_cast<std::int64_t>(reflection.GetUInt64(message, field));
    default:
      return reflection.GetInt64(message, field);
  }
}

/// Returns the field's value as text, or an empty string if the field is unset.
std::string text_of(const Message& message, const FieldDescriptor* field) {
  const Reflection& reflection = *message.GetReflection();
  if (field->cpp_type() == FieldDescriptor::CPPTYPE_STRING) {
    std::string text = reflection.GetString(message, field);
    return field->type() == FieldDescriptor::TYPE_BYTES ? to_hex(text) : text;
  }
  if (field->cpp_type() == FieldDescriptor::CPPTYPE_ENUM) {
    const auto* value = reflection.GetEnum(message, field);
    return value->number() == 0 ? "" : value_name(*value);
  }
  const std::int64_t number = number_of(message, field);
  if (number == 0) return "";
  return shape_of(*field) == Shape::kDate ? format_date(static_cast<std::int32_t>(number))
                                          : format_time(TimeMs{number});
}

/// Returns true if the column's dollars are unknown on a network with confidential values. `message` has the field.
bool has_unknown_dollars(const Message& message, const Column& column) {
  if (!column.may_be_unknown || number_of(message, column.path.back()) != 0) return false;
  return column.parts.empty() || std::ranges::any_of(column.parts, [&](const FieldDescriptor* part) {
           return (part->is_repeated() ? message.GetReflection()->FieldSize(message, part) : number_of(message, part)) >
                  0;
         });
}

void bind_value(Statement& statement, int parameter, const Message& message, const Column& column, ZeroPrice zero) {
  const Message* at = &message;
  for (std::size_t step = 0; step + 1 < column.path.size(); ++step) {
    if (!at->GetReflection()->HasField(*at, column.path[step])) return (void)statement.bind_null(parameter);
    at = &at->GetReflection()->GetMessage(*at, column.path[step]);
  }
  if (is_optional_number(column) && !at->GetReflection()->HasField(*at, column.path.back()))
    return (void)statement.bind_null(parameter);
  if (zero == ZeroPrice::kUnknown && has_unknown_dollars(*at, column)) return (void)statement.bind_null(parameter);
  if (!is_text(column)) return (void)statement.bind(parameter, number_of(*at, column.path.back()));
  const std::string text = text_of(*at, column.path.back());
  text.empty() ? statement.bind_null(parameter) : statement.bind(parameter, std::string_view(text));
}

std::vector<std::string> names_of(const MessageTable& table) {
  std::vector<std::string> names = table.keys;
  for (const Column& column : table.columns) names.push_back(column.name);
  return names;
}

}  // namespace

std::vector<MessageTable> tables_of(const Descriptor& type, const std::string& name,
                                    const std::vector<std::string>& keys) {
  MessageTable table{name, keys, {}, nullptr};
  std::vector<const FieldDescriptor*> lists;
  add_columns(type, "", {}, table.columns, lists);
  std::vector<MessageTable> tables{std::move(table)};
  for (const FieldDescriptor* list : lists) {
    MessageTable entries{name + "_" + column_name(*list), keys, {}, list};
    entries.keys.emplace_back("entry");
    std::vector<const FieldDescriptor*> deeper;  // Lists nested in lists get no table, and are only in the log.
    if (list->message_type() != nullptr) add_columns(*list->message_type(), "", {}, entries.columns, deeper);
    if (list->message_type() == nullptr) entries.columns.push_back({"value", {list}});
    tables.push_back(std::move(entries));
  }
  return tables;
}

std::string create_statement(const MessageTable& table) {
  std::vector<std::string> columns;
  std::vector<std::string> keys;
  const auto add = [&](const std::string& name, std::string_view type) {
    columns.push_back("\"" + name + "\" " + std::string(type));
  };
  for (const std::string& key : table.keys) {
    add(key, key == "key" ? "TEXT" : "INTEGER");
    keys.push_back("\"" + key + "\"");
  }
  // The word NULL in "INTEGER NULL" has no effect in SQL. It makes the statement differ from that of older releases,
  // which stored 0 for an unset number. The difference causes their tables to be rebuilt.
  for (const Column& column : table.columns)
    add(column.name, is_text(column) ? "TEXT" : is_optional_number(column) ? "INTEGER NULL" : "INTEGER");
  return "CREATE TABLE \"" + table.name + "\" (" + absl::StrJoin(columns, ", ") + ", PRIMARY KEY (" +
         absl::StrJoin(keys, ", ") + ")) WITHOUT ROWID";
}

// An existing row is updated rather than replaced, and only if a value differs. Triggers therefore see the old values,
// and unchanged list entries cause no writes.
std::string insert_statement(const MessageTable& table) {
  std::vector<std::string> names;
  std::vector<std::string> values;
  for (const std::string& name : names_of(table)) {
    names.push_back("\"" + name + "\"");
    values.emplace_back("?");
  }

  std::string changes;
  std::string differs;
  for (const Column& column : table.columns) {
    const std::string name = "\"" + column.name + "\"";
    absl::StrAppend(&changes, changes.empty() ? "UPDATE SET " : ", ", name, " = excluded.", name);
    absl::StrAppend(&differs, differs.empty() ? " WHERE " : " OR ", name, " IS NOT excluded.", name);
  }
  return "INSERT INTO \"" + table.name + "\" (" + absl::StrJoin(names, ", ") + ") VALUES (" +
         absl::StrJoin(values, ", ") + ") ON CONFLICT (" + absl::StrJoin(table.keys, ", ") + ") DO " +
         (changes.empty() ? "NOTHING" : changes + differs);
}

void bind_entry(Statement& statement, int parameter, const MessageTable& table, const Message& message, int index,
                ZeroPrice zero) {
  const Reflection& reflection = *message.GetReflection();
  if (table.entries->message_type() != nullptr)
    return bind_message(statement, parameter, table, reflection.GetRepeatedMessage(message, table.entries, index),
                        zero);
  const std::string text = reflection.GetRepeatedString(message, table.entries, index);
  statement.bind(parameter, std::string_view(text));
}

void bind_message(Statement& statement, int parameter, const MessageTable& table, const Message& message,
                  ZeroPrice zero) {
  for (const Column& column : table.columns) bind_value(statement, parameter++, message, column, zero);
}

}  // namespace kimberlite::tables
