#include "node/registers/sheet/csv.h"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include "proto/text/typed_value.h"

namespace kimberlite::registers {

namespace {

class Parser {
 public:
  Parser(std::string_view text, char separator) : rest_(text), separator_(separator) {}

  Result<std::vector<Row>> run(std::size_t rows_max) {
    std::vector<Row> rows;
    while (!rest_.empty() && rows.size() < rows_max) {
      Row row{.line = line_, .cells = {}};
      row.cells.reserve(rows.empty() ? 0 : rows.back().cells.size());
      TRY(read_row(row));
      if (!is_blank(row)) rows.push_back(std::move(row));
    }
    return rows;
  }

  /// Checks the size of the file, with memory for only one row.
  Result<void> check_size() {
    Row row;
    for (std::size_t rows = 0, cells = 0; !rest_.empty(); row.cells.clear()) {
      TRY(read_row(row));
      if (is_blank(row)) continue;
      if (rows++ > kRowsMax) return too_many_rows_error();
      cells += row.cells.size();
      if (cells > kCellsMax)
        return fail(Reason::BAD_REQUEST, "file", "the file has more than " + std::to_string(kCellsMax) + " cells",
                    "Split it into smaller files.");
    }
    return {};
  }

 private:
  static bool is_blank(const Row& row) {
    return std::ranges::all_of(row.cells, [](const std::string& cell) { return trimmed(cell).empty(); });
  }

  Result<void> read_row(Row& row) {
    while (row.cells.size() < kColumnsMax) {
      // Some programs write a space after each comma.
      const std::size_t blanks = std::min(rest_.find_first_not_of(' '), rest_.size());
      const bool is_quoted = rest_.substr(blanks).starts_with('"');
      if (is_quoted) rest_.remove_prefix(blanks);
      TRY_ASSIGN(row.cells.emplace_back(), is_quoted ? read_quoted() : std::string(read_plain()));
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
    return fail(Reason::BAD_REQUEST, "line " + std::to_string(line_),
                "the row has more than " + std::to_string(kColumnsMax) + " cells", "Put each row on its own line.");
  }

  std::string_view read_plain() {
    std::string_view text = rest_.substr(0, rest_.find_first_of(std::array{separator_, '\n', '\0'}.data()));
    if (rest_.substr(text.size()).starts_with('\n') && text.ends_with('\r')) text.remove_suffix(1);
    rest_.remove_prefix(text.size());
    return text;
  }

  Result<std::string> read_quoted() {
    std::string cell;
    const std::uint64_t begun = line_;
    rest_.remove_prefix(1);
    while (true) {
      const std::size_t quote = rest_.find('"');
      if (quote == std::string_view::npos)
        return fail(Reason::BAD_REQUEST, "line " + std::to_string(begun),
                    "a quoted cell begins on this line and is never closed", "Add the closing quotation mark.");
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
                  "a cell has text after its closing quotation mark",
                  "Put the whole cell in quotation marks, and double each quotation mark inside it.");
    return cell;
  }

  std::string_view rest_;
  char separator_;
  std::uint64_t line_ = 1;
};

}  // namespace

Result<std::vector<Row>> parse_csv(std::string_view text, char separator, std::size_t rows_max) {
  const auto count = [&](char sign) { return static_cast<std::size_t>(std::ranges::count(text, sign)); };
  if (rows_max > kRowsMax && (count('\n') > kRowsMax || count('\n') + count(separator) >= kCellsMax))
    TRY(Parser(text, separator).check_size());
  return Parser(text, separator).run(rows_max);
}

std::unexpected<Error> too_many_rows_error() {
  return fail(Reason::BAD_REQUEST, "file", "the file has more than " + std::to_string(kRowsMax) + " rows",
              "Split it into smaller files.");
}

}  // namespace kimberlite::registers
