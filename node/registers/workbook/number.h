// Formats numbers and dates as a workbook displays them. For example, a sheet stores 46379 and 134.52000000000001, and
// its cell formats display them as 2026-12-23 and 134.52. Thread-safe: pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace kimberlite::registers {

struct CellValue {
  std::string text;
  bool exact{};  ///< `text` is an unambiguous number or date; see Row::exact
};

/// A parsed number format of a cell. The default format displays the number as it is stored.
struct NumberFormat {
  /// The value of `decimals_max` that never rounds.
  static constexpr int kAllDecimals = 400;

  bool is_day{};
  bool is_percent{};
  int digits_min{1};  ///< minimum number of digits before the decimal point
  int decimals_min{};
  int decimals_max{kAllDecimals};
  int thousands{};  ///< how often the format divides by 1,000: once for "#,##0,"
  /// Literal text that the format displays before, after and between the digits. Each entry of `within` also has the
  /// number of digits that follow it. A currency or unit must not be lost, so it stays in the cell's text, as in "€
  /// 10508.82" or "24.90 g". CellValue::exact is false for such a cell.
  std::string before;
  std::string after;
  std::vector<std::pair<int, std::string>> within;

  /// Records text that the format prints inside a number, such as the dash in "000-000". `digits_behind` is the number
  /// of digits that follow the text. Thousands separators are ignored.
  void add_within(int digits_behind, std::string_view sign);
};

/// Normalize the literal text before or after the digits, by removing spaces that only serve for alignment.
std::string unit_before(std::string_view literal);
std::string unit_after(std::string_view literal);

/// Parses an .xlsx format code such as "#,##0.00 [$€-407]". A code can have several sections, separated by semicolons;
/// the first one that displays a number is used.
NumberFormat number_format(std::string_view code);
/// Returns the code of the built-in .xlsx format with this id, or "General" if the id is unknown.
std::string_view built_in_format(int id);

/// Formats a stored number with a decimal point, without an exponent, and with at most the 15 significant digits that a
/// double holds. `from_1904` selects the date system that counts days from 1904 instead of 1900. Text that is not a
/// number is returned unchanged.
CellValue format_cell(std::string_view number, const NumberFormat& format, bool from_1904 = false);

}  // namespace kimberlite::registers
