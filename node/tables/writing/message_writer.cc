#include "node/tables/writing/message_writer.h"

#include <google/protobuf/message.h>

#include <algorithm>
#include <ranges>
#include <string>
#include <utility>

namespace kimberlite::tables {
namespace {

/// Returns a statement that deletes the leftover entries of lists that have become shorter. `lengths` selects each
/// record's key and number of entries.
std::string trim_statement(const MessageTable& table, const std::string& lengths) {
  const std::string name = "\"" + table.name + "\"";
  return "DELETE FROM " + name + " WHERE (key, entry) IN (SELECT t.key, t.entry FROM (" + lengths + ") CROSS JOIN " +
         name + " t ON t.key = c0 AND t.entry >= c1)";
}

Result<void> run_batch(Database& database, RowBatch& batch, std::optional<Statement>& statement,
                       const MessageTable& table, std::string (*text)(const MessageTable&, const std::string&)) {
  if (batch.rows() == 0) return {};
  if (!statement) {
    TRY_ASSIGN(auto compiled, database.prepare(text(table, batch.select())));
    statement = std::move(compiled);
  }
  return batch.run(*statement);
}

}  // namespace

MessageWriter::MessageWriter(std::vector<MessageTable> shapes) {
  for (MessageTable& shape : shapes) {
    RowBatch rows(shape.keys.size() + shape.columns.size() + shape.facts.size());
    tables_.push_back({.shape = std::move(shape), .rows = std::move(rows)});
  }
}

template <typename AddKeys>
void MessageWriter::add(const AddKeys& add_keys, const google::protobuf::Message& message, ZeroPrice zero) {
  const google::protobuf::Reflection& reflection = *message.GetReflection();
  for (Table& table : tables_) {
    if (table.shape.entries == nullptr) {
      add_message(add_keys(table.rows), table.shape, message, zero);
      continue;
    }
    const int count = reflection.FieldSize(message, table.shape.entries);
    for (int index = 0; index < count; ++index)
      add_entry(add_keys(table.rows).add(std::int64_t{index}), table.shape, message, index, zero);
  }
}

Result<void> MessageWriter::flush_if_full(Database& database) {
  const auto is_full = [](const Table& table) { return table.rows.is_full() || table.lengths.is_full(); };
  return std::ranges::any_of(tables_, is_full) ? flush(database) : Result<void>();
}

Result<void> MessageWriter::add_record(Database& database, std::string_view key,
                                       const google::protobuf::Message& record, ZeroPrice zero) {
  add([key](RowBatch& rows) -> RowBatch& { return rows.add(key); }, record, zero);
  for (Table& table : tables_) {
    if (table.shape.entries != nullptr) {
      table.lengths.add(key).add(std::int64_t{record.GetReflection()->FieldSize(record, table.shape.entries)});
      continue;
    }
    if (!table.changes) table.changes.emplace(table.shape.name);
    TRY_ASSIGN(const bool exists, table.changes->add(database, table.rows));
    if (!exists) break;  // A new record has no lists to shorten.
  }
  return flush_if_full(database);
}

Result<void> MessageWriter::add_event(Database& database, std::int64_t log_index, std::int64_t position,
                                      const google::protobuf::Message& event, ZeroPrice zero) {
  add([=](RowBatch& rows) -> RowBatch& { return rows.add(log_index).add(position); }, event, zero);
  return flush_if_full(database);
}

// The tables of the repeated fields come before the main table, because triggers on the main table read them.
Result<void> MessageWriter::flush(Database& database) {
  for (Table& table : std::views::reverse(tables_)) {
    if (table.changes) {
      table.rows.clear();
      TRY(table.changes->flush(database));
    }
    TRY(run_batch(database, table.rows, table.insert, table.shape, insert_statement));
    TRY(run_batch(database, table.lengths, table.trim, table.shape, trim_statement));
  }
  return {};
}

void MessageWriter::discard() {
  for (Table& table : tables_) {
    table.rows.clear();
    table.lengths.clear();
    if (table.changes) table.changes->discard();
  }
}

}  // namespace kimberlite::tables
