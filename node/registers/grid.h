// The rows and cells of a sheet, independent of the file format. Thread-safe: plain values.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

namespace kimberlite::registers {

/// Returns the index of the first column whose `projection` equals `value`, or the number of columns.
template <typename Columns, typename Value, typename Projection = std::identity>
std::size_t index_of(const Columns& columns, const Value& value, Projection projection = {}) {
  return static_cast<std::size_t>(std::ranges::find(columns, value, projection) - columns.begin());
}

struct Row {
  std::uint64_t line{};            ///< line number at which the row begins, from 1
  std::vector<std::string> cells;  ///< the text of each cell
  /// For each cell, whether the workbook stores it as a number or date, so that its text is unambiguous: "134.52",
  /// "2026-12-23". Missing entries are false.
  std::vector<bool> exact = {};

  /// For each cell, whether it is merged with the cell above and repeats its value. Missing entries are false.
  std::vector<bool> merged = {};

  /// Whether any cell that is not blank is struck through, wholly or in part. Conditional formatting is not evaluated.
  bool struck = {};
  bool hidden = {};  ///< whether the workbook hides the row, filters it out or gives it no height

  [[nodiscard]] bool is_merged(std::size_t cell) const { return cell < merged.size() && merged[cell]; }
  [[nodiscard]] bool is_exact(std::size_t cell) const { return cell < exact.size() && exact[cell]; }
};

/// A comment or note that is attached to a cell.
struct CellComment {
  std::uint64_t line{};  ///< line number of the cell, from 1; the row can be blank
  std::string text;
};

struct Grid {
  std::string name;                        ///< name of the sheet; empty if the file is not a workbook
  std::vector<Row> rows;                   ///< all rows that are not blank
  bool hidden = {};                        ///< whether the workbook hides the sheet
  std::vector<CellComment> comments = {};  ///< in line order
  /// By column, from 0: the code of another dollar than the US dollar, such as "CAD", that a cell's format states
  /// although it shows only "$".
  std::map<std::size_t, std::string> other_dollars = {};
};

}  // namespace kimberlite::registers
