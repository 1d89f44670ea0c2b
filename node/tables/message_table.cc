#include "node/tables/message_table.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>
#include <google/protobuf/message.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string_view>
#include <utility>

#include "kimberlite/v1/confidential.pb.h"
#include "kimberlite/v1/corrections.pb.h"
#include "node/access/dollar_fields.h"
#include "node/tables/fact_columns.h"
#include "proto/base/civil_time.h"
#include "proto/base/encoding.h"
#include "proto/messages/schema.h"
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
    {"kimberlite.v1.Delivery.value_cents", ""},
    {"kimberlite.v1.IncidentEntry.value_cents", ""},
    {"kimberlite.v1.StatisticsRecord.exported_value_cents", "exported_certificates exported_centicarats"},
    {"kimberlite.v1.StatisticsRecord.imported_value_cents", "imported_certificates imported_centicarats"},
    {"kimberlite.v1.TradeFigures.value_cents", "certificates weight_centicarats"},
};

ColumnForm form_of(const FieldDescriptor& field) {
  if (field.cpp_type() == FieldDescriptor::CPPTYPE_STRING)
    return field.type() == FieldDescriptor::TYPE_BYTES ? ColumnForm::kHex : ColumnForm::kText;
  if (field.cpp_type() == FieldDescriptor::CPPTYPE_ENUM) return ColumnForm::kEnumName;
  if (shape_of(field) == Shape::kDate) return ColumnForm::kDate;
  if (shape_of(field) == Shape::kTime) return ColumnForm::kTime;
  return field.has_presence() ? ColumnForm::kOptionalNumber : ColumnForm::kNumber;
}

Column column_for(std::string name, std::vector<const FieldDescriptor*> path) {
  const FieldDescriptor& field = *path.back();
  Column column{std::move(name), std::move(path), form_of(field), field_option(field).price()};
  for (const auto& [full_name, parts] : kOtherUnknownDollars) {
    if (field.full_name() != full_name) continue;
    column.may_be_unknown = true;
    for (const auto part : absl::StrSplit(std::string(parts), ' ', absl::SkipEmpty()))
      column.parts.push_back(field.containing_type()->FindFieldByName(std::string(part)));
  }
  return column;
}

/// The few fields of a correction's two copies that get a column, by the kind of record.
constexpr std::pair<const char*, const char*> kCorrectedFields[] = {
    {"certificate",
     "state exporter importer exporter_trader importer_trader weight_centicarats value_cents shipped_ms ship_day "
     "received_ms receipt_day received_centicarats received_value_cents zone origin origins unknown_origin allocated"},
    {"licence", "holder area kind until_day cancelled revoked_ms"},
    {"note", "holder licence weight_centicarats cancelled mined_day"},
    {"write_off", "trader weight_centicarats cancelled"},
};

/// Adds columns such as `before_state` for a certificate, and `before_note_holder` for another record.
void add_corrected_columns(const FieldDescriptor& copy, std::vector<Column>& columns) {
  for (const auto& [kind, names] : kCorrectedFields) {
    const FieldDescriptor* record = copy.message_type()->FindFieldByName(kind);
    const std::string prefix = copy.name() + (record->name() == "certificate" ? "_" : "_" + record->name() + "_");
    for (const auto name : absl::StrSplit(names, ' ')) {
      const FieldDescriptor* field = record->message_type()->FindFieldByName(std::string(name));
      columns.push_back(column_for(prefix + column_name(*field), {&copy, record, field}));
    }
  }
}

void add_columns(const Descriptor& type, const std::string& prefix,
                 const std::vector<const FieldDescriptor*>& parent_path, std::vector<Column>& columns,
                 std::vector<const FieldDescriptor*>& lists) {
  for (int index = 0; index < type.field_count(); ++index) {
    const FieldDescriptor* field = type.field(index);
    if (is_salt(*field) || field->message_type() == v1::ConfidentialValue::descriptor()) continue;
    if (access::is_encoded_with_dollars(*field)) continue;
    if (field->is_repeated()) {
      if (parent_path.empty()) lists.push_back(field);
      continue;
    }
    std::vector<const FieldDescriptor*> path = parent_path;
    path.push_back(field);
    if (field->message_type() == v1::CorrectedRecord::descriptor())
      add_corrected_columns(*field, columns);
    else if (field->message_type() != nullptr)
      add_columns(*field->message_type(), prefix + column_name(*field) + "_", path, columns, lists);
    else
      columns.push_back(column_for(prefix + column_name(*field), std::move(path)));
  }
}

/// Moves the columns of later rules versions to the end, so that a new field of a nested message does not shift the
/// released columns of a CSV file.
void put_newer_columns_last(std::vector<Column>& columns) {
  constexpr std::uint32_t kLastVersionInSchemaOrder = 4;
  std::multimap<std::uint32_t, Column> by_version;
  for (Column& column : columns) {
    std::uint32_t since = kLastVersionInSchemaOrder;
    for (const FieldDescriptor* field : column.path) since = std::max(since, field_option(*field).since());
    by_version.emplace(since, std::move(column));
  }
  columns.clear();
  for (auto& [since, column] : by_version) columns.push_back(std::move(column));
}

std::int64_t number_of(const Reflection& reflection, const Message& message, const FieldDescriptor* field) {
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

/// Returns true if the column's dollars are unknown on a network with confidential values. `message` has the field.
bool has_unknown_dollars(const Reflection& reflection, const Message& message, const Column& column) {
  if (!column.may_be_unknown || number_of(reflection, message, column.path.back()) != 0) return false;
  return column.parts.empty() || std::ranges::any_of(column.parts, [&](const FieldDescriptor* part) {
           return (part->is_repeated() ? reflection.FieldSize(message, part) : number_of(reflection, message, part)) >
                  0;
         });
}

/// Appends the column's value, which is in a field of `message` itself. An unset field is NULL, except for a number
/// without explicit presence. A list of texts is joined with "; ".
RowBatch& add_field(RowBatch& rows, const Reflection& reflection, const Message& message, const Column& column) {
  const FieldDescriptor* field = column.path.back();
  if (field->is_repeated()) {
    std::string list;
    for (int index = 0; index < reflection.FieldSize(message, field); ++index)
      absl::StrAppend(&list, index == 0 ? "" : "; ", reflection.GetRepeatedString(message, field, index));
    return list.empty() ? rows.add_null() : rows.add(list);
  }
  if (column.form == ColumnForm::kText || column.form == ColumnForm::kHex) {
    std::string scratch;
    const std::string& text = reflection.GetStringReference(message, field, &scratch);
    if (text.empty()) return rows.add_null();
    return column.form == ColumnForm::kHex ? rows.add(to_hex(text)) : rows.add(text);
  }
  if (column.form == ColumnForm::kEnumName)
    return reflection.GetEnumValue(message, field) == 0 ? rows.add_null()
                                                        : rows.add(value_name(*reflection.GetEnum(message, field)));
  if (column.form == ColumnForm::kOptionalNumber && !reflection.HasField(message, field)) return rows.add_null();
  const std::int64_t number = number_of(reflection, message, field);
  if (column.form != ColumnForm::kDate && column.form != ColumnForm::kTime) return rows.add(number);
  if (number == 0) return rows.add_null();
  return rows.add(column.form == ColumnForm::kDate ? format_date(static_cast<std::int32_t>(number))
                                                   : format_time(TimeMs{number}));
}

RowBatch& add_column(RowBatch& rows, const Reflection* reflection, const Message* message, const Column& column,
                     ZeroPrice zero) {
  for (std::size_t step = 0; step + 1 < column.path.size(); ++step) {
    if (!reflection->HasField(*message, column.path[step])) return rows.add_null();
    message = &reflection->GetMessage(*message, column.path[step]);
    reflection = message->GetReflection();
  }
  if (zero == ZeroPrice::kUnknown && has_unknown_dollars(*reflection, *message, column)) return rows.add_null();
  return add_field(rows, *reflection, *message, column);
}

// The word NULL in "INTEGER NULL" has no effect in SQL. It makes the statement differ from that of older releases,
// which stored 0 for an unset number. The difference causes their tables to be rebuilt.
std::string_view sql_type_of(ColumnForm form) {
  if (form == ColumnForm::kNumber) return "INTEGER";
  return form == ColumnForm::kOptionalNumber ? "INTEGER NULL" : "TEXT";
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
    if (list->message_type() == nullptr) entries.columns.push_back({"value", {list}, form_of(*list)});
    tables.push_back(std::move(entries));
  }
  for (MessageTable& one : tables) put_newer_columns_last(one.columns);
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
  for (const Column& column : table.columns) add(column.name, sql_type_of(column.form));
  for (const FactColumn& fact : table.facts) add(std::string(fact.name), fact.sql_type);
  return "CREATE TABLE \"" + table.name + "\" (" + absl::StrJoin(columns, ", ") + ", PRIMARY KEY (" +
         absl::StrJoin(keys, ", ") + ")) WITHOUT ROWID";
}

// An existing row is updated rather than replaced, and only if a value differs. Triggers therefore see the old values,
// and unchanged list entries cause no writes.
std::string insert_statement(const MessageTable& table, const std::string& select) {
  std::string changes;
  std::string differs;
  const auto add = [&](std::string_view column) {
    const std::string name = "\"" + std::string(column) + "\"";
    absl::StrAppend(&changes, changes.empty() ? "UPDATE SET " : ", ", name, " = excluded.", name);
    absl::StrAppend(&differs, differs.empty() ? " WHERE " : " OR ", name, " IS NOT excluded.", name);
  };
  for (const Column& column : table.columns) add(column.name);
  for (const FactColumn& fact : table.facts) add(fact.name);
  return "INSERT INTO \"" + table.name + "\" " + select + " ON CONFLICT (" + absl::StrJoin(table.keys, ", ") + ") DO " +
         (changes.empty() ? "NOTHING" : changes + differs);
}

void add_entry(RowBatch& rows, const MessageTable& table, const Message& message, int index, ZeroPrice zero) {
  const Reflection& reflection = *message.GetReflection();
  if (table.entries->message_type() != nullptr)
    return add_message(rows, table, reflection.GetRepeatedMessage(message, table.entries, index), zero);
  rows.add(reflection.GetRepeatedString(message, table.entries, index));
}

void add_message(RowBatch& rows, const MessageTable& table, const Message& message, ZeroPrice zero) {
  const Reflection* reflection = message.GetReflection();
  for (const Column& column : table.columns) add_column(rows, reflection, &message, column, zero);
  for (const FactColumn& fact : table.facts) fact.add(rows, message);
}

}  // namespace kimberlite::tables
