// The columns in which the writer stores what node/facts/ derives from one record. Views read them in place of deriving
// the same again. They are internal, so no query returns them. Every reader of a row can see them through views, so
// they must not depend on a price. Thread-safe: pure functions.
#pragma once

#include <span>
#include <string_view>

#include "node/tables/writing/row_batch.h"

namespace google::protobuf {
class Message;
}

namespace kimberlite::tables {

struct FactColumn {
  std::string_view table;
  std::string_view name;
  std::string_view sql_type;
  /// Appends one value. The message is the table's record or event.
  RowBatch& (*add)(RowBatch& row, const google::protobuf::Message& message);
};

/// Returns the fact columns of a table, which follow its other columns.
std::span<const FactColumn> fact_columns(std::string_view table);
bool is_fact_column(std::string_view table, std::string_view column);

}  // namespace kimberlite::tables
