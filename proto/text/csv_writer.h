// Writes CSV (RFC 4180) that is safe to open in a spreadsheet. node/console/formats/csv.ts does the same in the web
// console. Thread-safe: pure.
#pragma once

#include <span>
#include <string>
#include <string_view>

namespace kimberlite {

/// The byte order mark that makes spreadsheets read a CSV file as UTF-8.
inline constexpr std::string_view kCsvByteOrderMark = "\xef\xbb\xbf";

/// Appends one cell to `text`, in quotes if necessary. Text that a spreadsheet would run as a formula gets a leading
/// apostrophe. The protection also holds if the spreadsheet splits cells at another separator than `separator`.
void append_csv_cell(std::string& text, std::string_view cell, char separator = ',');
/// Returns one row of cells, ending in CR LF.
std::string csv_row(std::span<const std::string> cells, char separator);
/// Removes the apostrophes that append_csv_cell inserted before formulas.
std::string without_formula_guards(std::string_view cell);

}  // namespace kimberlite
