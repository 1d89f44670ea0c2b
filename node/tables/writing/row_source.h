// Lets an SQL statement read rows from the program's memory, through a table-valued function. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <variant>

#include "node/tables/sqlite.h"

namespace kimberlite::tables {

/// The name of the function, and the type of the pointer that it takes. Its columns are c0, c1 and so on.
inline constexpr const char* kRowSourceName = "row_source";
inline constexpr std::size_t kRowSourceColumnsMax = 96;

class RowSource {
 public:
  /// The first alternative is NULL. A text must stay valid while the statement runs.
  using Value = std::variant<std::monostate, std::int64_t, std::string_view>;

  RowSource() = default;
  RowSource(const RowSource&) = default;
  RowSource& operator=(const RowSource&) = default;
  virtual ~RowSource() = default;

  /// Defines the function on a connection, unless it exists. Call it before preparing a statement that uses it. Fails
  /// with STORE_IO.
  static Result<void> enable(Database& database);
  /// Binds `source` to the function's parameter. The statement owns it until it is reset or destroyed.
  static void bind(Statement& statement, int parameter, std::unique_ptr<RowSource> source);
  /// Returns "c0, c1, ..." with `count` names.
  static std::string column_names(std::size_t count);

  [[nodiscard]] virtual std::size_t rows() const = 0;
  /// Returns NULL for a column that the source lacks.
  [[nodiscard]] virtual Value value(std::size_t row, std::size_t column) const = 0;
};

}  // namespace kimberlite::tables
