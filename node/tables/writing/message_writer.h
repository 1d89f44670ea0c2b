// Writes the messages of one type, either records or events, into their tables. Rows are collected and written in
// batches, so they are not visible until flush(). Not thread-safe.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "node/tables/message_table.h"
#include "node/tables/sqlite.h"
#include "node/tables/writing/changed_rows.h"
#include "node/tables/writing/row_batch.h"

namespace kimberlite::tables {

class MessageWriter {
 public:
  /// `shapes` is the result of tables_of(), or a part of it in the same order.
  explicit MessageWriter(std::vector<MessageTable> shapes);

  /// Adds a record, or replaces the one with this key. Flushes if a batch is full. REQUIRES: the key has not been added
  /// since the last flush.
  Result<void> add_record(Database& database, std::string_view key, const google::protobuf::Message& record,
                          ZeroPrice zero);
  /// Adds the event at `position` in the envelope at `log_index`. Flushes if a batch is full.
  Result<void> add_event(Database& database, std::int64_t log_index, std::int64_t position,
                         const google::protobuf::Message& event, ZeroPrice zero);
  /// Writes the collected rows. Fails like Statement::step(). REQUIRES: every call passes the same connection, on which
  /// RowBatch::enable() was called.
  Result<void> flush(Database& database);
  /// Drops the collected rows. Call it when the transaction is rolled back.
  void discard();

 private:
  /// The statements are compiled on first use, because most tables are rarely written.
  struct Table {
    MessageTable shape;
    RowBatch rows;
    RowBatch lengths{2};  ///< for a repeated field of records: each record's key and number of entries
    std::optional<Statement> insert = {};
    std::optional<Statement> trim = {};
    std::optional<ChangedRows> changes = {};  ///< writes the main table of records, in place of `insert`
  };
  template <typename AddKeys>
  void add(const AddKeys& add_keys, const google::protobuf::Message& message, ZeroPrice zero);
  Result<void> flush_if_full(Database& database);

  std::vector<Table> tables_;
};

}  // namespace kimberlite::tables
