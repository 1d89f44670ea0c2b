// Builds a Grid from the cells of a workbook's sheet, within size limits for the whole file. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "node/registers/grid.h"
#include "node/registers/workbook.h"
#include "node/registers/workbook/number.h"
#include "proto/base/error.h"

namespace kimberlite::registers {

/// The number of rows of a sheet in Excel and LibreOffice.
inline constexpr std::uint64_t kLinesMax = 1'048'576;
/// The maximum number of cell comments in one file.
inline constexpr std::size_t kCommentsMax = kRowsMax;

/// Returns the error for a workbook with more than kRowsMax rows.
std::unexpected<Error> too_many_workbook_rows();

/// How many more rows, cells, merged areas, comments and text bytes may be read. All sheets of one file share this
/// budget.
struct GridBudget {
  std::size_t rows = kRowsMax;
  std::size_t cells = kCellsMax;
  std::size_t merged_areas = kRowsMax;
  std::size_t text_bytes = std::size_t{256} * 1024 * 1024;
  std::size_t comments = kCommentsMax;
};

/// Tracks whether a text is struck through. Each run of the text either decides that itself or follows the cell's font.
struct TextStrike {
  bool has_struck_run{};
  bool follows_cell{};

  /// Records a run. `struck` is nullopt if the run's own format does not decide. Blank runs are ignored.
  void add_run(std::string_view text, std::optional<bool> struck);
  [[nodiscard]] bool is_struck(bool cell_is_struck) const { return has_struck_run || (follows_cell && cell_is_struck); }
};

/// A rectangle of merged cells. The bounds are inclusive.
struct MergedArea {
  std::uint64_t first_line{};
  std::uint64_t last_line{};
  std::size_t first_column{};
  std::size_t last_column{};
};

class GridBuilder {
 public:
  GridBuilder(std::string name, GridBudget& budget, bool hidden = false)
      : grid_{.name = std::move(name), .rows = {}, .hidden = hidden}, budget_(budget) {}

  /// Stores a cell, unless it is blank. `line` counts from 1 and `column` from 0. Fails with BAD_REQUEST if the row is
  /// above the previous one, the cell is outside the sheet, or the budget is exhausted.
  Result<void> put(std::uint64_t line, std::size_t column, CellValue value);
  /// Sets Row::hidden for the rows that put() begins from now on.
  void set_rows_hidden(bool hidden) { rows_hidden_ = hidden; }
  /// Appends `times` copies of the last row. The copies are charged to the budget now, but take memory only in
  /// finish().
  Result<void> repeat_row(std::size_t times);
  Result<void> merge(const MergedArea& area);
  /// Stores a comment, unless it is blank. Comments can arrive in any order. Fails with BAD_REQUEST if the budget is
  /// exhausted.
  Result<void> comment(std::uint64_t line, std::string text);
  /// Returns the grid, with the value of each merged area copied into its cells. Merging adds no new rows or columns.
  Result<Grid> finish() &&;

 private:
  struct Repetition {
    std::size_t row{};  ///< index in `grid_.rows`
    std::size_t times{};
  };

  Result<void> set(Row& row, std::size_t column, CellValue value);

  Grid grid_;
  GridBudget& budget_;
  std::size_t columns_{};
  bool rows_hidden_{};
  std::vector<MergedArea> merged_;
  std::vector<Repetition> repetitions_;
  std::vector<std::uint64_t> struck_cells_;  ///< positions of struck cells, which pass the mark on to their merged area
};

}  // namespace kimberlite::registers
