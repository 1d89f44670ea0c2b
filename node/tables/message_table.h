// Maps a protobuf message to SQL tables by reflection: one table for the scalar fields, and one for each repeated
// field. Columns have the fields' JSON names (proto/text/message_json.h), except that amounts stay integers and keep
// their unit in the name, as in weight_centicarats and value_cents. Dates and times are sortable text. Unset fields are
// NULL. A field with an encrypted value gets no column (see value_tables.h), and neither do most fields of the
// copies in a correction. Thread-safe: pure functions.
#pragma once

#include <google/protobuf/descriptor.h>

#include <span>
#include <string>
#include <vector>

#include "node/tables/fact_columns.h"
#include "node/tables/writing/row_batch.h"

namespace google::protobuf {
class Message;
}

namespace kimberlite::tables {

/// How a column stores its field.
enum class ColumnForm {
  kNumber,
  kOptionalNumber,  ///< a number with explicit presence, for which "unset" differs from 0
  kText,
  kHex,
  kEnumName,
  kDate,
  kTime,
};

struct Column {
  std::string name;
  /// The path of fields from the top-level message to the column's value, through any nested messages.
  std::vector<const google::protobuf::FieldDescriptor*> path;
  ColumnForm form{};
  /// True for dollars that a network with confidential values encrypts, omits or holds back.
  bool may_be_unknown{};
  /// For such a total, the fields of the same message that count, weigh or list its parts. If all are empty, the total
  /// is really 0.
  std::vector<const google::protobuf::FieldDescriptor*> parts = {};
};

/// What 0 means in a column whose dollars may be unknown.
enum class ZeroPrice { kZero, kUnknown };

struct MessageTable {
  std::string name;
  std::vector<std::string> keys;  ///< The primary key columns, which precede the message's columns.
  std::vector<Column> columns;
  const google::protobuf::FieldDescriptor* entries{};  ///< The repeated field that the table holds, or null.
  std::span<const FactColumn> facts = fact_columns(name);
};

/// Returns the table of a message, followed by the tables of its repeated fields.
std::vector<MessageTable> tables_of(const google::protobuf::Descriptor& type, const std::string& name,
                                    const std::vector<std::string>& keys);

/// Returns the CREATE TABLE statement.
std::string create_statement(const MessageTable& table);
/// Returns a statement that inserts or updates the rows that `select` yields, with a value for each key and column.
std::string insert_statement(const MessageTable& table, const std::string& select);

/// Appends the message's columns to the batch's current row. Unknown dollars are NULL.
void add_message(RowBatch& rows, const MessageTable& table, const google::protobuf::Message& message, ZeroPrice zero);
/// Like add_message(), for entry `index` of a repeated field. REQUIRES: `table` is that field's table.
void add_entry(RowBatch& rows, const MessageTable& table, const google::protobuf::Message& message, int index,
               ZeroPrice zero);

}  // namespace kimberlite::tables
