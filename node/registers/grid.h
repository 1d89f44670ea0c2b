// The rows and cells of a sheet, independent of the file format. Thread-safe: plain values.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace kimberlite::registers {

struct Row {
  std::uint64_t line{};            ///< line number at which the row begins, from 1
  std::vector<std::string> cells;  ///< the text of each cell, as displayed
  /// For each cell, whether the workbook stores it as a number or date, so that its text is unambiguous: "134.52",
  /// "2026-12-23". Missing entries are false.
  std::vector<bool> exact = {};

  /// For each cell, whether it is merged with the cell above and repeats its value. Missing entries are false.
  std::vector<bool> merged = {};

  [[nodiscard]] bool is_merged(std::size_t cell) const { return cell < merged.size() && merged[cell]; }
  [[nodiscard]] bool is_exact(std::size_t cell) const { return cell < exact.size() && exact[cell]; }
};

struct Grid {
  std::string name;       ///< name of the sheet; empty if the file is not a workbook
  std::vector<Row> rows;  ///< all rows that are not blank
};

}  // namespace kimberlite::registers
