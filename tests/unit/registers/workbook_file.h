// Builds minimal workbooks for tests. Thread-safe: pure.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "node/registers/grid.h"

namespace kimberlite::registers::test {

using Parts = std::vector<std::pair<std::string, std::string>>;

/// Returns a ZIP archive with these file names and contents.
std::string archive_of(const Parts& parts);

/// An .xlsx with one sheet.
struct Xlsx {
  std::string rows;           ///< XML content of sheetData
  std::string after_rows{};   ///< XML after sheetData, such as mergeCells
  std::string formats{};      ///< number format codes, one per line; they become the cell styles 1, 2, ...
  std::string texts{};        ///< the items of sharedStrings
  std::string book{};         ///< XML in workbook.xml before the list of sheets
  std::string before_rows{};  ///< XML before sheetData, such as cols
  std::string styles{};       ///< XML content of styleSheet; if set, it replaces the styles made from `formats`
  std::string sheet_state{};  ///< extra attributes of the sheet, such as " state=\"hidden\""

  [[nodiscard]] Parts parts() const;
};

/// Returns the parts with the first occurrence of `from` in each of them replaced by `to`.
Parts with_replaced(Parts parts, const std::string& from, const std::string& to);
/// Returns the parts without the one that has this name.
Parts without_part(Parts parts, const std::string& name);

/// Returns an .ods file with this XML for its tables and styles.
std::string ods_of(const std::string& tables, const std::string& styles = {});

/// Formats sheets as text. Each row starts with its line number, cells are separated by "|", and exact cells end in
/// "!". Hidden sheets and struck rows are marked, and comments follow the rows.
std::string shown_grids(const std::vector<Grid>& grids);
/// Runs read_workbook, and returns the formatted sheets or the error message.
std::string read(const std::string& workbook);
std::string read(const Xlsx& workbook);

}  // namespace kimberlite::registers::test
