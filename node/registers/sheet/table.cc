#include "node/registers/sheet/table.h"

#include <absl/strings/str_join.h>
#include <algorithm>
#include <array>
#include <iterator>
#include <optional>
#include <set>
#include <tuple>

#include "node/registers/mapping/columns.h"
#include "node/registers/sheet/csv.h"
#include "node/registers/sheet/file_kind.h"
#include "node/registers/sheet/file_text.h"
#include "node/registers/sheet/row_content.h"
#include "node/registers/workbook.h"
#include "proto/base/text_normalization.h"
#include "proto/base/utf8.h"
#include "proto/text/countries.h"
#include "proto/text/typed_value.h"

namespace kimberlite::registers {
namespace {

/// A row with this many known headings is a header, even if no certificate follows it.
constexpr std::size_t kHeadingsOfTable = 3;

/// Returns the separators to try. A leading "sep=;" line, which declares the separator to Excel, is removed. Its line
/// break stays, so that line numbers do not shift.
std::string_view take_separators(std::string_view& text) {
  constexpr std::string_view kWord = "SEP=";
  std::string_view line = text.substr(0, text.find('\n'));
  if (line.ends_with('\r')) line.remove_suffix(1);
  if (line.size() != kWord.size() + 1 || !to_upper_ascii(line).starts_with(kWord)) return ",;\t|";
  text.remove_prefix(line.size());
  return line.substr(kWord.size());
}

/// Returns false for a row of only numbers, such as the column numbers that printed forms have below their headings.
bool is_text(const Row& row) {
  return std::ranges::any_of(
      row.cells, [](const std::string& cell) { return cell.find_first_not_of("0123456789 .()") != std::string::npos; });
}

/// A candidate for the header row.
struct Header {
  std::size_t row{};
  bool has_event_column{};
  bool above_certificates{};
  std::size_t known{};
  std::size_t filled{};
  std::optional<std::uint64_t> lost{};  ///< line number of a certificate above this row, if there is one

  [[nodiscard]] auto rank() const { return std::tuple(has_event_column, above_certificates, known, filled); }
};

/// Picks the header row. In order of preference, it is:
/// - the row with an "event" heading;
/// - the row with the most known headings;
/// - the row above the first certificate;
/// - the first row with the most filled cells.
Header find_header(const std::vector<Row>& rows) {
  Header best;
  std::optional<std::size_t> first_certificate;
  bool has_data = false;
  for (std::size_t at = 0; at < std::min(rows.size(), kHeaderWithinRows); ++at) {
    if (has_event_column(rows[at].cells)) {
      best = {at, true, false, 0, filled_cells(rows[at]), {}};
      if (first_certificate) best.lost = rows[*first_certificate].line;
      return best;
    }
    if (first_certificate || !is_text(rows[at])) continue;
    if (has_certificate(rows[at])) {
      first_certificate = at;
      continue;
    }
    // Statistics have no certificates, so their table begins with the first figures below a header.
    has_data = has_data || (best.known >= kHeadingsOfTable && figures_in(rows[at]) >= kHeadingsOfTable);
    if (has_data) continue;
    const Header next{at, false, false, known_headings_in(rows[at]), filled_cells(rows[at]), {}};
    if (best.filled == 0 || next.rank() > best.rank()) best = next;
  }
  best.above_certificates = first_certificate.has_value() && best.filled > 0;
  if (best.known > 0 || !first_certificate) return best;
  for (std::size_t at = *first_certificate; at-- > 0;) {
    if (!is_text(rows[at]) || filled_cells(rows[at]) < 2) continue;
    best.row = at;
    best.filled = filled_cells(rows[at]);
    break;
  }
  return best;
}

Result<Table> table_of(std::vector<Row> rows, const Header& header) {
  if (header.filled == 0)
    return fail(Reason::BAD_REQUEST, "file", "the file has no row of column headings",
                "Add the headings as the first row.");
  if (header.lost) {
    return fail(Reason::BAD_REQUEST, "line " + std::to_string(*header.lost),
                "this row would be skipped, because it is above the column headings on line " +
                    std::to_string(rows[header.row].line),
                "Move the headings to the first row.");
  }
  Table table;
  const auto names = rows.begin() + static_cast<std::ptrdiff_t>(header.row);
  for (const auto& cell : names->cells) {
    if (!is_utf8(cell)) {
      return fail(Reason::NOT_UTF8, "header", "the column headings are not valid UTF-8",
                  "Save the file as \"CSV UTF-8\", or name its encoding, as in --encoding windows-1252.");
    }
    table.names.emplace_back(trimmed(cell));
  }
  table.label_columns();
  table.titles.assign(std::make_move_iterator(rows.begin()), std::make_move_iterator(names));
  table.header.push_back(std::move(*names));
  rows.erase(rows.begin(), names + 1);
  table.rows = std::move(rows);
  return table;
}

Result<Table> table_of_text(std::string_view text) {
  const std::string_view separators = take_separators(text);
  std::optional<Header> header;
  char separator = separators.front();
  std::optional<Error> fault;
  for (const char tried : separators) {
    const auto rows = parse_csv(text, tried, kHeaderWithinRows);
    if (!rows && !fault) fault = rows.error();
    if (!rows || rows->empty()) continue;
    const Header found = find_header(*rows);
    if (header && header->rank() >= found.rank()) continue;
    header = found;
    separator = tried;
  }
  // A file with broken quotes may fail under its real separator, but parse as a single column under another one. Report
  // the quoting error in that case.
  if (fault && (!header || (!header->has_event_column && header->filled < 2))) return std::unexpected(*fault);
  TRY_ASSIGN(auto rows, parse_csv(text, separator));
  TRY_ASSIGN(Table table, table_of(std::move(rows), header.value_or(Header())));
  table.separator = separator;
  return table;
}

/// Reconstructs the CSV text from a sheet in which each row has only its first cell filled. Such a sheet results from
/// opening a CSV file with the wrong separator and saving it as a workbook. Returns an empty string for any other
/// sheet.
std::string text_in_one_column(const Grid& sheet) {
  std::string text;
  std::uint64_t line = 1;
  for (const Row& row : sheet.rows) {
    if (filled_cells(row) > 1 || row.cells.empty()) return {};
    for (; line < row.line; ++line) text += '\n';
    text += row.cells[0];
  }
  return text;
}

/// Gives every row one cell for each heading. Workbooks omit empty cells at the end of a row, and may have content in
/// columns without a heading.
Result<void> make_rectangular(Table& table) {
  std::size_t width = table.names.size();
  for (const Row& row : table.rows) width = std::max(width, row.cells.size());
  if (width * table.rows.size() > kCellsMax) {
    return fail(Reason::BAD_REQUEST, "file", "the sheet spans more than " + std::to_string(kCellsMax) + " cells",
                "Remove any content far to the right of the table, or split the sheet.");
  }
  table.names.resize(width);
  table.label_columns();
  for (Row& row : table.rows) row.cells.resize(width);
  return {};
}

Result<Table> table_of_workbook(std::string_view bytes, const std::string& wanted) {
  TRY_ASSIGN(auto sheets, read_workbook(bytes));
  std::vector<std::string> visible;
  std::vector<OtherSheet> others;
  std::set<std::string> with_headings;
  Grid* chosen = nullptr;
  Header header;
  for (Grid& sheet : sheets) {
    const Header found = find_header(sheet.rows);
    const bool has_events = found.has_event_column || found.above_certificates;
    if (!sheet.hidden) visible.push_back(sheet.name);
    if (!sheet.rows.empty()) others.push_back({sheet.name, has_events && !sheet.hidden});
    if (!sheet.hidden && found.known >= kHeadingsOfTable) with_headings.insert(sheet.name);
    const bool better = wanted.empty() ? !sheet.hidden && (chosen == nullptr || found.rank() > header.rank())
                                       : name_key(sheet.name) == name_key(wanted);
    if (!better) continue;
    chosen = &sheet;
    header = found;
  }
  if (chosen == nullptr) {
    return fail(Reason::BAD_REQUEST, "sheet",
                wanted.empty()
                    ? Explanation("all sheets of this workbook are empty", "Check that it is the right file.")
                    : Explanation("the workbook has no sheet \"" + wanted + "\"",
                                  "Choose one of \"" + absl::StrJoin(visible, "\", \"") + "\"."));
  }
  const std::string text = text_in_one_column(*chosen);
  TRY_ASSIGN(Table table, text.empty() ? table_of(std::move(chosen->rows), header) : table_of_text(text));
  if (text.empty()) TRY(make_rectangular(table));
  std::erase_if(others, [&](const OtherSheet& other) { return other.name == chosen->name; });
  // Beside certificates or events, a sheet of figures is a summary. Beside statistics, it may be another period.
  for (OtherSheet& other : others)
    other.has_table = other.has_table ||
                      (!header.has_event_column && !header.above_certificates && with_headings.contains(other.name));
  table.sheet = chosen->name;
  table.sheets = std::move(visible);
  table.other_sheets = std::move(others);
  table.other_dollars = std::move(chosen->other_dollars);
  table.comments = std::move(chosen->comments);
  return table;
}

/// Counts the recognized headings and country names that contain non-ASCII characters. The right encoding has the most.
std::size_t words_in(const Table& table) {
  constexpr std::size_t kRowsLookedAt = 200;
  const auto is_foreign = [](const std::string& text) {
    return std::ranges::any_of(text, [](char c) { return (static_cast<unsigned char>(c) & 0x80U) != 0; });
  };
  auto words = static_cast<std::size_t>(std::ranges::count_if(
      table.names, [&](const std::string& name) { return is_foreign(name) && is_known_heading(name); }));
  for (std::size_t at = 0; at < std::min(table.rows.size(), kRowsLookedAt); ++at)
    for (const std::string& cell : table.rows[at].cells) words += is_foreign(cell) && country_of(cell, {}) ? 1 : 0;
  return words;
}

/// Reads a text file of unknown encoding. Spreadsheets save CSV in their locale's encoding without declaring it. If the
/// file is not UTF-8, this tries common encodings and picks the one that yields the most known words.
Result<Table> table_of_bytes(std::string_view bytes, std::string_view name) {
  constexpr std::array kEncodings{"windows-1252", "windows-1251", "windows-1256", "gb18030"};
  TRY_ASSIGN(const auto text, text_of_file(bytes, {}, name));
  auto best = table_of_text(text);
  if (is_utf8(text)) return best;
  std::size_t most = 0;
  for (const char* encoding : kEncodings) {
    const auto converted = text_of_file(bytes, encoding, name);
    auto table = converted ? table_of_text(*converted) : std::unexpected(converted.error());
    const std::size_t words = table ? words_in(*table) : 0;
    // If the file could not be read as UTF-8, accept the first encoding that parses, even if it yields no known words.
    // Garbled headings do no harm, because the user is asked about unknown headings.
    const bool is_first = !best && table && !table->rows.empty();
    if (words <= most && !is_first) continue;
    most = words;
    best = std::move(table);
    best->encoding = encoding;
  }
  return best;
}

}  // namespace

void Table::label_columns() {
  constexpr std::size_t kLetters = 26;
  labels.clear();
  std::set<std::string> taken;
  for (std::size_t at = 0; at < names.size(); ++at) {
    std::string letters;
    for (std::size_t rest = at + 1; rest > 0; rest = (rest - 1) / kLetters)
      letters.insert(0, 1, static_cast<char>('A' + (rest - 1) % kLetters));
    const std::string name = names[at].empty() ? "column " + letters : names[at];
    std::string label = name;
    for (int count = 2; !taken.insert(label).second; ++count) label = name + " (" + std::to_string(count) + ")";
    labels.push_back(std::move(label));
  }
}

Result<Table> read_table(std::string_view bytes, const TableSource& source) {
  if (auto fault = unsupported_file_error(bytes, source.name)) return std::unexpected(*std::move(fault));
  if (source.encoding.empty() && is_archive(bytes)) return table_of_workbook(bytes, source.sheet);
  if (source.encoding.empty()) return table_of_bytes(bytes, source.name);
  TRY_ASSIGN(const auto text, text_of_file(bytes, source.encoding, source.name));
  return table_of_text(text);
}

}  // namespace kimberlite::registers
