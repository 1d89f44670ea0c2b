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
  std::string sheet_state{};  ///< extra attributes of the sheet, such as " state=\"hidden\""

  [[nodiscard]] Parts parts() const;
};

/// Returns an .ods file with this XML for its tables and styles.
std::string ods_of(const std::string& tables, const std::string& styles = {});

/// Formats sheets as text. Each row starts with its line number, cells are separated by "|", and exact cells end in
/// "!".
std::string shown_grids(const std::vector<Grid>& grids);
/// Runs read_workbook, and returns the formatted sheets or the error message.
std::string read(const std::string& workbook);
std::string read(const Xlsx& workbook);

}  // namespace kimberlite::registers::test
