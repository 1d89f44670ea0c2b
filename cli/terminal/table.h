// Prints aligned columns of UTF-8 text, with control characters escaped (printable.h). Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <ostream>
#include <string>
#include <string_view>
#include <vector>

namespace kimberlite::cli {

/// Returns the terminal width of UTF-8 text. Counts one column per code point, so wide characters are not supported.
std::size_t display_width(std::string_view text);

/// A text table with a header line. A leading '>' in a header aligns the column right, and is not printed.
class Table {
 public:
  /// Further rows than `rows_max` are only counted, and the printed table then refers to --json for them.
  explicit Table(std::vector<std::string> headers, std::size_t rows_max = SIZE_MAX);
  /// Appends a row. REQUIRES: one cell per header.
  void add(std::vector<std::string> cells);
  [[nodiscard]] bool empty() const { return rows_.empty(); }
  /// Prints the headers and rows, with two spaces between columns and no trailing spaces.
  void print(std::ostream& out) const;
  /// Prints an empty line, the title and the table, unless it has no rows.
  void print_section(std::string_view title, std::ostream& out) const;

 private:
  std::size_t rows_max_;
  std::uint64_t omitted_ = 0;
  std::vector<std::string> headers_;
  std::vector<bool> right_;
  std::vector<std::vector<std::string>> rows_;
};

/// A two-column list of names and values, without headers. Entries with an empty value are omitted.
class FieldList {
 public:
  void add(std::string_view name, std::string_view value);
  void print(std::ostream& out) const;

 private:
  std::vector<std::pair<std::string, std::string>> fields_;
};

/// Formats a number with thousands separators, such as "1,234,567".
std::string format_count(std::uint64_t number);
/// Returns a text such as "1 row" or "1,234 rows".
std::string format_rows(std::uint64_t rows);

}  // namespace kimberlite::cli
