// Builds a Grid from the cells of a workbook's sheet, within size limits for the whole file. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "node/registers/grid.h"
#include "node/registers/workbook.h"
#include "node/registers/workbook/number.h"
#include "proto/base/error.h"

namespace kimberlite::registers {

/// The dimensions of a sheet in Excel and LibreOffice.
inline constexpr std::size_t kColumnsMax = 16'384;
inline constexpr std::uint64_t kLinesMax = 1'048'576;

/// How many more rows, cells, merged areas and text bytes may be read. All sheets of one file share this budget.
struct GridBudget {
  std::size_t rows = kRowsMax;
  std::size_t cells = std::size_t{16} * kRowsMax;
  std::size_t merged_areas = kRowsMax;
  std::size_t text_bytes = std::size_t{256} * 1024 * 1024;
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
  GridBuilder(std::string name, GridBudget& budget) : grid_{.name = std::move(name), .rows = {}}, budget_(budget) {}

  /// Stores a cell, unless it is blank. `line` counts from 1 and `column` from 0. Fails with BAD_REQUEST if the row is
  /// above the previous one, the cell is outside the sheet, or the budget is exhausted.
  Result<void> put(std::uint64_t line, std::size_t column, CellValue value);
  /// Appends `times` copies of the last row.
  Result<void> repeat_row(std::size_t times);
  Result<void> merge(const MergedArea& area);
  /// Returns the grid, with the value of each merged area copied into its cells. Merging adds no new rows or columns.
  Result<Grid> finish() &&;

 private:
  Result<void> set(Row& row, std::size_t column, CellValue value);

  Grid grid_;
  GridBudget& budget_;
  std::size_t columns_{};
  std::vector<MergedArea> merged_;
};

}  // namespace kimberlite::registers
