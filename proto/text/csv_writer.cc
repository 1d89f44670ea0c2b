#include "proto/text/csv_writer.h"

namespace kimberlite {
namespace {

constexpr std::string_view kFormulaSigns = "=+-@\t\r";
/// A spreadsheet may split a cell at any of these characters.
constexpr std::string_view kOtherSeparators = ";\t|\r\n,";
/// A spreadsheet may drop these characters from the start of a cell.
constexpr std::string_view kDroppedAtStart = " \"";

/// Inserts an apostrophe before every character that could start a formula. A comma needs no guard in a file that is
/// separated by commas, because the cell is then quoted.
std::string with_formula_guards(std::string_view cell, char separator) {
  std::string guarded;
  bool begins = true;
  for (const char c : cell) {
    if (begins && kFormulaSigns.contains(c)) guarded += '\'';
    begins =
        (kOtherSeparators.contains(c) && (c != ',' || separator != ',')) || (begins && kDroppedAtStart.contains(c));
    guarded += c;
  }
  return guarded;
}

}  // namespace

void append_csv_cell(std::string& text, std::string_view cell, char separator) {
  // Fast path: most cells need neither quoting nor escaping.
  if (cell.find_first_of("=+-@\t\r\n,\"") == std::string_view::npos && !cell.contains(separator)) {
    text += cell;
    return;
  }
  const std::string guarded = with_formula_guards(cell, separator);
  if (guarded == cell && cell.find_first_of("\"\r\n") == std::string_view::npos && !cell.contains(separator)) {
    text += cell;
    return;
  }
  text += '"';
  for (const char c : guarded) text.append(c == '"' ? 2 : 1, c);
  text += '"';
}

std::string csv_row(std::span<const std::string> cells, char separator) {
  std::string row;
  for (const std::string& cell : cells) {
    if (&cell != cells.data()) row += separator;
    append_csv_cell(row, cell, separator);
  }
  return row + "\r\n";
}

std::string without_formula_guards(std::string_view cell) {
  if (!cell.contains('\'')) return std::string(cell);
  std::string text;
  bool begins = true;
  for (std::size_t at = 0; at < cell.size(); ++at) {
    const char c = cell[at];
    if (begins && c == '\'' && at + 1 < cell.size() && kFormulaSigns.contains(cell[at + 1])) continue;
    begins = kOtherSeparators.contains(c) || (begins && kDroppedAtStart.contains(c));
    text += c;
  }
  return text;
}

}  // namespace kimberlite
