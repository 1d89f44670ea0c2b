// Passes many rows to one SQL statement. For every statement that fires triggers, SQLite copies each page that it
// changes into an undo journal, and sets up the triggers again. A statement with many rows pays those costs once. Not
// thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "node/tables/sqlite.h"
#include "node/tables/writing/row_source.h"

namespace kimberlite::tables {

/// Writers run their statements once a batch has this many rows, which limits the memory of the undo journal.
inline constexpr std::size_t kBatchRowsMax = 128;

class RowBatch final : public RowSource {
 public:
  /// REQUIRES: `columns` is between 1 and kRowSourceColumnsMax.
  explicit RowBatch(std::size_t columns);

  /// Returns a SELECT statement that yields the rows in order, with the columns c0, c1 and so on. Embed it in a
  /// statement that has no other parameter. It ends with a WHERE clause, so ON CONFLICT may follow it.
  [[nodiscard]] std::string select() const;

  /// These functions append one value. The values fill the rows from left to right.
  RowBatch& add(std::int64_t number);
  RowBatch& add(std::string_view text);
  RowBatch& add_null();
  RowBatch& add_value(const Value& value);

  [[nodiscard]] std::size_t rows() const override { return cells_.size() / columns_; }
  [[nodiscard]] Value value(std::size_t row, std::size_t column) const override;
  [[nodiscard]] bool is_full() const { return rows() >= kBatchRowsMax; }
  /// Runs a statement that embeds select(), and then empties the batch. Fails like Statement::step(). REQUIRES: the
  /// last row is complete.
  Result<void> run(Statement& statement);
  /// Discards the rows, and frees their memory.
  void clear();

 private:
  struct Cell {
    enum class Kind : std::uint8_t { kNull, kNumber, kText } kind{};
    std::uint32_t text_bytes{};
    std::int64_t value{};  ///< the number, or the text's offset in `texts_`
  };

  std::size_t columns_;
  std::vector<Cell> cells_;
  std::string texts_;
};

}  // namespace kimberlite::tables
