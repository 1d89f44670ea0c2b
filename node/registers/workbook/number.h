// Converts the numbers and dates of a workbook to text. For example, a sheet stores 46379 and 134.52000000000001, and
// their texts are 2026-12-23 and 134.52. A format never rounds or scales a number. Thread-safe: pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace kimberlite::registers {

struct CellValue {
  std::string text;
  bool exact{};                   ///< `text` is an unambiguous number or date; see Row::exact
  bool struck{};                  ///< see Row::struck
  std::string other_dollar = {};  ///< see Grid::other_dollars
};

/// Day 0 of the date system that counts from 1904, in days since 1970-01-01.
inline constexpr std::int32_t kDayZeroOf1904 = -24'107;
/// The maximum number of sections in a number format. Office programs allow four.
inline constexpr std::size_t kFormatSectionsMax = 4;

/// One section of a cell's number format. The default format adds nothing to the number.
struct NumberFormat {
  bool is_day{};
  bool is_percent{};
  int digits_min{1};  ///< minimum number of digits before the decimal point
  int decimals_min{};
  /// Literal text that the format displays before, after and between the digits. Each entry of `within` also has the
  /// number of digits that follow it. A currency or unit must not be lost, so it stays in the cell's text, as in "€
  /// 10508.82" or "24.90 g". CellValue::exact is false for such a cell.
  std::string before;
  std::string after;
  std::vector<std::pair<int, std::string>> within;
  /// The currency that "$" stands for in this format, such as "CAD". Empty if it is the US dollar or is not stated.
  std::string other_dollar;

  /// Records text that the format prints inside a number, such as the dash in "000-000". `digits_behind` is the number
  /// of digits that follow the text. Points and thousands separators are ignored, because they would change an amount.
  void add_within(int digits_behind, std::string_view sign);
};

/// The format that shows a number as it is stored.
inline const NumberFormat kAsStored;

/// Normalize the literal text before or after the digits, by removing spaces that only serve for alignment.
std::string unit_before(std::string_view literal);
std::string unit_after(std::string_view literal);

/// Removes a leading word such as "K" or "million" from the literal behind a number that its format scales. A currency
/// or unit in the literal stays.
std::string without_scale_word(std::string_view literal);

/// Returns true for a length of zero in any unit, such as "0" or "0.000cm".
bool is_zero_length(std::string_view length);

/// The condition under which a section of a number format applies. The default condition always holds.
struct FormatCondition {
  bool if_less{true};
  bool if_equal{true};
  bool if_greater{true};
  double limit{};

  /// Parses a comparison such as ">=1000". Returns nullopt for any other text.
  static std::optional<FormatCondition> parse(std::string_view text);
  [[nodiscard]] bool holds_for(std::string_view number) const;
};

/// A parsed .xlsx format code, such as "#,##0.00 [$€-407]" or "[>=1000]#,##0;0.00".
class FormatCode {
 public:
  explicit FormatCode(std::string_view code);
  /// Returns the section that applies to a stored number, or the default format if none does.
  [[nodiscard]] const NumberFormat& section_for(std::string_view number) const;

 private:
  std::vector<std::pair<FormatCondition, NumberFormat>> sections_;
};

/// Returns the code of the built-in .xlsx format with this id, or "General" if the id is unknown.
std::string_view built_in_format(int id);

/// Formats a stored number with a decimal point, without an exponent, and with at most the 15 significant digits that a
/// double holds. A percent format writes 0.245 as "24.5%". Dates count from `day_zero`, given in days since 1970-01-01,
/// or in Excel's 1900 date system if it is nullopt. Text that is not a number is returned unchanged.
CellValue format_cell(std::string_view number, const NumberFormat& format,
                      std::optional<std::int32_t> day_zero = std::nullopt);

/// Returns the date of a value that can also have a time, such as "2026-12-23T10:00:00". If it is no date, returns the
/// text `otherwise`.
CellValue date_cell(std::string_view value, std::string_view otherwise);

}  // namespace kimberlite::registers
