#include "node/tables/csv.h"

#include "node/tables/columns.h"

namespace kimberlite::tables {
namespace {

/// The byte order mark makes spreadsheets read the file as UTF-8.
constexpr std::string_view kByteOrderMark = "\xef\xbb\xbf";

/// Prevents formula injection by inserting an apostrophe before every character that could start a formula. A
/// spreadsheet may split this cell at another separator, such as a semicolon. The first character after each such
/// separator is therefore escaped too, skipping spaces and quotes.
std::string without_formulas(std::string_view cell) {
  constexpr std::string_view kFormula = "=+-@\t\r";
  constexpr std::string_view kSeparators = ";\t|\r\n";
  constexpr std::string_view kSkipped = " \"";
  std::string plain;
  bool begins = true;
  for (const char c : cell) {
    if (begins && kFormula.contains(c)) plain += '\'';
    begins = kSeparators.contains(c) || (begins && kSkipped.contains(c));
    plain += c;
  }
  return plain;
}

void add_quoted(std::string& text, std::string_view cell) {
  text += '"';
  for (const char c : cell) text.append(c == '"' ? 2 : 1, c);
  text += '"';
}

void add_text(std::string& text, std::string_view cell) {
  // Fast path: most cells need neither quoting nor escaping.
  if (cell.find_first_of("=+-@\t\r\n,\"") == std::string_view::npos) {
    text += cell;
    return;
  }
  const std::string plain = without_formulas(cell);
  if (plain == cell && cell.find_first_of(",\"\r\n") == std::string_view::npos)
    text += cell;
  else
    add_quoted(text, plain);
}

}  // namespace

std::string Csv::header(const QueryResult& result) const {
  std::string text(for_people_ ? kByteOrderMark : "");
  for (std::size_t column = 0; column < result.columns.size(); ++column) {
    if (column > 0) text += ',';
    add_text(text, for_people_ ? readable_name(result.columns[column]) : result.columns[column]);
  }
  return text + "\r\n";
}

void Csv::add_cell(std::string& text, std::string_view column, const QueryResult::Cell& cell) const {
  if (cell.is_number) {
    text += for_people_ ? decimal_cell(column, cell) : cell.text;
    return;
  }
  const bool has_codes = for_people_ && (has_parties(column) || column == "origin");
  const auto name = has_codes ? names_.find(cell.text) : names_.end();
  add_text(text, name == names_.end() ? cell.text : name->second);
}

std::string Csv::rows(const QueryResult& result) const {
  std::string text;
  for (const auto& row : result.rows) {
    for (std::size_t column = 0; column < row.size(); ++column) {
      if (column > 0) text += ',';
      add_cell(text, result.columns[column], row[column]);
    }
    text += "\r\n";
  }
  return text;
}

std::string to_csv(const QueryResult& result) {
  const Csv csv;
  return csv.header(result) + csv.rows(result);
}

}  // namespace kimberlite::tables
