#include "node/registers/csv.h"

#include <algorithm>
#include <array>
#include <utility>

#include "proto/text/typed_value.h"

namespace kimberlite::registers {

namespace {

constexpr std::string_view kBeginsFormula = "=+-@";

class Parser {
 public:
  Parser(std::string_view text, char separator) : rest_(text), separator_(separator) {}

  Result<std::vector<Row>> run(std::size_t rows_max) {
    std::vector<Row> rows;
    while (!rest_.empty() && rows.size() < rows_max) {
      Row row{.line = line_, .cells = {}};
      TRY(read_row(row));
      const auto is_blank = [](const std::string& cell) { return trimmed(cell).empty(); };
      if (!std::ranges::all_of(row.cells, is_blank)) rows.push_back(std::move(row));
    }
    return rows;
  }

 private:
  Result<void> read_row(Row& row) {
    while (true) {
      std::string cell;
      // Some programs write a space after each comma.
      const std::size_t blanks = std::min(rest_.find_first_not_of(' '), rest_.size());
      const bool is_quoted = rest_.substr(blanks).starts_with('"');
      if (is_quoted) rest_.remove_prefix(blanks);
      TRY(is_quoted ? read_quoted(cell) : read_plain(cell));
      row.cells.push_back(std::move(cell));
      if (rest_.starts_with(separator_)) {
        rest_.remove_prefix(1);
        continue;
      }
      if (rest_.starts_with("\r\n")) rest_.remove_prefix(1);
      if (rest_.starts_with('\n')) {
        rest_.remove_prefix(1);
        ++line_;
      }
      return {};
    }
  }

  Result<void> read_plain(std::string& cell) {
    const std::size_t end = rest_.find_first_of(std::array{separator_, '\n', '\0'}.data());
    std::string_view text = rest_.substr(0, end);
    if (rest_.substr(text.size()).starts_with('\n') && text.ends_with('\r')) text.remove_suffix(1);
    cell = text;
    rest_.remove_prefix(text.size());
    return {};
  }

  Result<void> read_quoted(std::string& cell) {
    const std::uint64_t begun = line_;
    rest_.remove_prefix(1);
    while (true) {
      const std::size_t quote = rest_.find('"');
      if (quote == std::string_view::npos)
        return fail(Reason::BAD_REQUEST, "line " + std::to_string(begun),
                    "a quoted cell begins on this line and is never closed. Add the closing quotation mark.");
      for (const char c : rest_.substr(0, quote)) line_ += c == '\n' ? 1 : 0;
      cell += rest_.substr(0, quote);
      rest_.remove_prefix(quote + 1);
      if (!rest_.starts_with('"')) break;
      cell += '"';
      rest_.remove_prefix(1);
    }
    while (separator_ != ' ' && rest_.starts_with(' ')) rest_.remove_prefix(1);
    if (!rest_.empty() && !rest_.starts_with(separator_) && !rest_.starts_with('\n') && !rest_.starts_with("\r\n"))
      return fail(Reason::BAD_REQUEST, "line " + std::to_string(line_),
                  "a cell has text after its closing quotation mark. Put the whole cell in quotation marks, and double "
                  "each quotation mark inside it.");
    return {};
  }

  std::string_view rest_;
  char separator_;
  std::uint64_t line_ = 1;
};

}  // namespace

Result<std::vector<Row>> parse_csv(std::string_view text, char separator, std::size_t rows_max) {
  return Parser(text, separator).run(rows_max);
}

std::string csv_row(const std::vector<std::string>& cells, char separator) {
  std::string row;
  for (const std::string& cell : cells) {
    if (&cell != cells.data()) row += separator;
    std::string text = cell;
    if (!text.empty() && kBeginsFormula.find(text.front()) != std::string_view::npos) text.insert(0, 1, '\'');
    if (text.find_first_of(std::string("\"\r\n") + separator) == std::string::npos) {
      row += text;
      continue;
    }
    row += '"';
    for (const char c : text) row.append(c == '"' ? 2 : 1, c);
    row += '"';
  }
  return row + "\r\n";
}

std::string_view text_of_cell(std::string_view cell) {
  const bool is_number = cell.size() > 1 && cell[1] >= '0' && cell[1] <= '9';
  const bool kept =
      cell.size() > 1 && cell[0] == '\'' && (is_number || kBeginsFormula.find(cell[1]) != std::string_view::npos);
  return kept ? cell.substr(1) : cell;
}

}  // namespace kimberlite::registers
