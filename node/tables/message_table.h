// Maps a protobuf message to SQL tables by reflection: one table for the scalar fields, and one for each repeated
// field. Columns have the fields' JSON names (proto/text/message_json.h), except that amounts stay integers and keep
// their unit in the name, as in weight_centicarats and value_cents. Dates and times are sortable text. Unset fields are
// NULL. A field with an encrypted value gets no column (see value_tables.h). Thread-safe: pure functions.
#pragma once

#include <google/protobuf/descriptor.h>

#include <string>
#include <vector>

#include "node/tables/sqlite.h"

namespace google::protobuf {
class Message;
}

namespace kimberlite::tables {

struct Column {
  std::string name;
  /// The path of fields from the top-level message to the column's value, through any nested messages.
  std::vector<const google::protobuf::FieldDescriptor*> path;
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
};

/// Returns the table of a message, followed by the tables of its repeated fields.
std::vector<MessageTable> tables_of(const google::protobuf::Descriptor& type, const std::string& name,
                                    const std::vector<std::string>& keys);

/// Returns the CREATE TABLE statement.
std::string create_statement(const MessageTable& table);
/// Returns a statement that inserts or updates a row, with one parameter for each key and column.
std::string insert_statement(const MessageTable& table);

/// Binds the message's columns to consecutive parameters, starting at `parameter`. Unknown dollars are NULL.
void bind_message(Statement& statement, int parameter, const MessageTable& table,
                  const google::protobuf::Message& message, ZeroPrice zero);
/// Like bind_message(), for entry `index` of a repeated field. REQUIRES: `table` is that field's table.
void bind_entry(Statement& statement, int parameter, const MessageTable& table,
                const google::protobuf::Message& message, int index, ZeroPrice zero);

}  // namespace kimberlite::tables
