// Finds and joins the rows that only continue cells of the row above, such as a second origin on a line of its own.
// Thread-safe: immutable.
#pragma once

#include <string>
#include <vector>

#include "node/registers/reading.h"
#include "node/registers/rows/register_columns.h"
#include "node/registers/sheet/table.h"

namespace kimberlite::registers {

class ContinuedCells {
 public:
  /// REQUIRES: `reading` is of a register or an event sheet, and has its map.
  ContinuedCells(const Table& table, const SheetReading& reading);

  /// Returns the label of the first mapped column in which the row has text. Returns "" if there is none, or if the row
  /// has a number or goods of its own, or is a total.
  [[nodiscard]] std::string first_column(const Row& row) const;
  /// Appends the row's cells to those of `above`, and records that in `table.completed`.
  void join(const Row& row, Row& above, Table& table) const;

 private:
  std::vector<ReadColumn> columns_;  ///< without fields in an event sheet
  std::size_t leading_{};            ///< index of the column that every certificate or event fills in
};

}  // namespace kimberlite::registers
