// Prints aligned columns of UTF-8 text, with control characters escaped (printable.h). Not thread-safe.
#pragma once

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
  explicit Table(std::vector<std::string> headers);
  /// Appends a row. REQUIRES: one cell per header.
  void add(std::vector<std::string> cells);
  [[nodiscard]] bool empty() const { return rows_.empty(); }
  /// Prints the headers and rows, with two spaces between columns and no trailing spaces.
  void print(std::ostream& out) const;

 private:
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

}  // namespace kimberlite::cli
