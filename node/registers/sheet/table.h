// Finds the table in a workbook or text file: its sheet, encoding, separator and header row. Thread-safe: pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "node/registers/grid.h"
#include "node/registers/value_marks.h"
#include "proto/base/error.h"

namespace kimberlite::registers {

/// The header must be within this many non-blank rows from the top, including titles.
inline constexpr std::size_t kHeaderWithinRows = 100;

/// A sheet with content, other than the one that is read.
struct OtherSheet {
  std::string name;
  bool has_table{};  ///< it is visible, and could be imported instead
};

struct Table {
  std::string sheet;                ///< workbooks only: name of the sheet that was read
  std::vector<std::string> sheets;  ///< workbooks only: names of all visible sheets
  std::vector<OtherSheet> other_sheets;
  char separator = ',';            ///< text files only: the cell separator
  std::string encoding;            ///< the guessed legacy encoding, such as "windows-1252"; usually empty
  std::vector<Row> titles;         ///< the rows above the header
  std::vector<Row> header;         ///< the header as the file has it: one row, or several if they were joined
  std::vector<std::string> names;  ///< trimmed column headings; may be empty or repeated
  /// A unique label for each column, for use in a map. A second "Carats" becomes "Carats (2)", and a column without a
  /// heading is labelled like "column D".
  std::vector<std::string> labels;
  std::vector<Row> rows;              ///< the rows below the header; in a workbook, each has one cell for each heading
  std::vector<CellComment> comments;  ///< workbooks only
  std::map<std::size_t, std::string> other_dollars;  ///< as in Grid
  /// The cells that were completed from outside their row, by line number and column.
  std::map<std::pair<std::uint64_t, std::size_t>, ValueMark> completed;

  /// Sets `labels` from `names`. Call it after every change of `names`.
  void label_columns();
};

/// Options for reading a table.
struct TableSource {
  std::string name;  ///< file name; may be empty
  /// if empty, it is detected: UTF-8, UTF-16, or the legacy encoding that yields the most known words
  std::string encoding;
  std::string sheet;  ///< sheet to read; empty: the visible sheet that holds events, certificates or statistics
};

/// Reads a workbook, or text separated by commas, semicolons, tabs or vertical bars. Fails with BAD_REQUEST if the file
/// has no table, has broken quotes, is too large, lacks the requested sheet, or has certificates above the header,
/// which would be lost. Fails with NOT_UTF8 if the headings cannot be decoded.
Result<Table> read_table(std::string_view bytes, const TableSource& source);

}  // namespace kimberlite::registers
