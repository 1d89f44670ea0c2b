#include "node/registers/workbook/number.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <optional>

#include "proto/base/civil_time.h"
#include "proto/base/utf8.h"

namespace kimberlite::registers {
namespace {

constexpr int kExactDigits = 15;

/// The significant decimal digits of a number, and how many of them precede the decimal point.
struct Digits {
  std::string digits;
  int before_point{};
};

Digits digits_of(double number) {
  std::array<char, 32> text{};
  const auto [end, error] =
      std::to_chars(text.data(), text.data() + text.size(), number, std::chars_format::scientific, kExactDigits - 1);
  const std::string_view written(text.data(), end);  // "1.34520000000000e+02"
  const std::size_t exponent_at = written.find('e');
  Digits result{.digits = written.front() + std::string(written.substr(2, exponent_at - 2))};
  std::string_view exponent = written.substr(exponent_at + 1);
  if (exponent.starts_with('+')) exponent.remove_prefix(1);
  std::from_chars(exponent.data(), exponent.data() + exponent.size(), result.before_point);
  ++result.before_point;
  return result;
}

/// Rounds half away from zero, as spreadsheets do.
void round_digits(Digits& number, int decimals) {
  const int kept = number.before_point + decimals;
  if (kept >= static_cast<int>(number.digits.size())) return;
  const bool up = kept >= 0 && number.digits[static_cast<std::size_t>(kept)] >= '5';
  number.digits.resize(static_cast<std::size_t>(std::max(kept, 0)));
  if (!up) return;
  std::size_t at = number.digits.size();
  while (at > 0 && number.digits[at - 1] == '9') number.digits[--at] = '0';
  if (at > 0) {
    ++number.digits[at - 1];
  } else {
    number.digits.insert(0, "1");
    ++number.before_point;
  }
}

std::string written_digits(const Digits& number, const NumberFormat& format, int decimals_min) {
  const auto digit = [&](int place) {  // place 0 is the units digit, and -1 the first decimal
    const int at = number.before_point - 1 - place;
    return at >= 0 && at < static_cast<int>(number.digits.size()) ? number.digits[static_cast<std::size_t>(at)] : '0';
  };
  std::string text;
  for (int place = std::max({number.before_point, format.digits_min, 1}) - 1; place >= 0; --place) {
    text += digit(place);
    for (const auto& [behind, sign] : format.within)
      if (behind == place) text += sign;
  }
  std::string decimals;
  const int stored = static_cast<int>(number.digits.size()) - number.before_point;
  for (int place = 1; place <= std::max(stored, decimals_min); ++place) decimals += digit(-place);
  while (static_cast<int>(decimals.size()) > decimals_min && decimals.ends_with('0')) decimals.pop_back();
  return decimals.empty() ? text : text + '.' + decimals;
}

/// Converts a spreadsheet's serial day number to an ISO date, or to an empty string if it is out of range. The 1900
/// date system counts 29 February 1900, which did not exist.
std::string format_serial_date(double days, bool from_1904) {
  constexpr double kLastDay = 2'958'465;  // 9999-12-31
  constexpr double kFalseLeapDay = 60;
  constexpr double kHalfSecond = 0.5 / (24 * 3600);
  constexpr std::int32_t kOf1900 = -25'569;
  constexpr std::int32_t kOf1904 = -24'107;
  const double day = std::floor(days + kHalfSecond);
  if (day < (from_1904 ? 0 : 1) || day > kLastDay) return {};
  if (from_1904) return format_date(static_cast<std::int32_t>(day) + kOf1904);
  return format_date(static_cast<std::int32_t>(day) + kOf1900 + (day < kFalseLeapDay ? 1 : 0));
}

/// Formats a fraction of a day as a time, such as "10:30".
std::string format_time_of_day(double days) {
  const int minutes = static_cast<int>(std::lround(days * 24 * 60)) % (24 * 60);
  const auto two = [](int number) { return std::string(number < 10 ? "0" : "") + std::to_string(number); };
  return two(minutes / 60) + ":" + two(minutes % 60);
}

/// Replaces each run of Unicode white space with one ASCII space.
std::string collapse_spaces(std::string_view text) {
  std::string plain;
  while (!text.empty()) {
    const CodePoint sign = first_code_point(text);
    const std::string_view bytes = text.substr(0, std::max<std::size_t>(sign.bytes, 1));
    text.remove_prefix(bytes.size());
    if (!is_unicode_space(sign.value))
      plain += bytes;
    else if (!plain.ends_with(' '))
      plain += ' ';
  }
  return plain;
}

/// Parses an .xlsx format code. Of its semicolon-separated sections, it uses the first that displays a number. Other
/// sections hide zeros or display text.
class FormatReader {
 public:
  explicit FormatReader(std::string_view code) : code_(code) {}

  NumberFormat read() {
    while (!code_.empty() && !(code_.front() == ';' && has_digits_) && !format_.is_day) take_token();
    if (format_.is_day) return {.is_day = true};
    if (!has_digits_) return {};
    format_.after = unit_after(literal_);
    if (as_stored_) return {.before = format_.before, .after = format_.after};
    format_.thousands = commas_;
    format_.decimals_max = decimals_;
    // Convert each literal's position from the number of digits before it to the number of digits after it.
    for (auto& [place, sign] : format_.within) place = digits_ - place;
    return std::move(format_);
  }

 private:
  std::string_view take(std::size_t bytes) {
    const std::string_view taken = code_.substr(0, bytes);
    code_.remove_prefix(taken.size());
    return taken;
  }
  std::string_view take_character() { return take(std::max<std::size_t>(first_code_point(code_).bytes, 1)); }
  std::string_view take_until(char end) {
    const std::string_view taken = take(std::min(code_.find(end), code_.size()));
    take(1);
    return taken;
  }

  void take_token() {
    constexpr std::string_view kGeneral = "general";
    constexpr std::string_view kOfDays = "ymdhsebg";
    const auto is_letter = [](char a, char b) { return (a | 0x20) == b; };
    if (std::ranges::equal(code_.substr(0, kGeneral.size()), kGeneral, is_letter)) {
      take(kGeneral.size());
      return take_stored();
    }
    // LibreOffice escapes the Arabic decimal and thousands separators as if they were literals.
    if (code_.starts_with("\\\u066B") || code_.starts_with("\\\u066C")) take(1);
    const std::string_view sign = take_character();
    const char letter = static_cast<char>(sign.front() | 0x20);
    if (sign == "\"") {
      literal_ += take_until('"');
    } else if (sign == "\\" || sign == "!") {
      if (!code_.empty()) literal_ += take_character();
    } else if (sign == "_" || sign == "*") {  // "_x" pads by the width of x, and "*x" fills the cell with x
      if (!code_.empty()) take_character();
      literal_ += " ";
    } else if (sign == "[") {
      take_brackets(take_until(']'));
    } else if (sign == "0" || sign == "#" || sign == "?") {
      take_digit(sign.front());
    } else if (sign == "-" && behind_point_ && format_.decimals_min == 0) {
      take_digit('#');  // "0.--" displays dashes if there are no cents
    } else if (sign == "." || sign == "\u066B") {
      behind_point_ = true;
    } else if (sign == "," || sign == "\u066C") {
      ++commas_;
    } else if (sign == "%") {
      format_.is_percent = true;
    } else if (sign == ";") {
      literal_.clear();
    } else if (is_as_stored(sign)) {
      take_stored();
    } else if (sign.size() == 1 && kOfDays.contains(letter)) {
      format_.is_day = true;
    } else {
      literal_ += sign;
    }
  }

  void take_stored() {
    if (!has_digits_) take_digit('0');
    as_stored_ = true;
    // skip an exponent's sign and digits, or a denominator
    take(std::min(code_.find_first_not_of("+-0123456789"), code_.size()));
  }

  /// Returns true if the token marks scientific, fraction or text format. These display the number as it is stored.
  [[nodiscard]] bool is_as_stored(std::string_view sign) const {
    const bool is_exponent = (sign == "E" || sign == "e") && (code_.starts_with('+') || code_.starts_with('-'));
    return is_exponent || (sign == "/" && has_digits_) || sign == "@";
  }

  /// Handles a bracketed token: "$€-407" is a currency and "h" is elapsed time. Colours, conditions and locales are
  /// ignored.
  void take_brackets(std::string_view inside) {
    if (inside.starts_with('$')) {
      inside.remove_prefix(1);
      literal_ += inside.substr(0, inside.find('-'));
    } else if (!inside.empty() && inside.find_first_not_of("hHmMsS") == std::string_view::npos) {
      format_.is_day = true;
    }
  }

  void take_digit(char sign) {
    if (behind_point_) {
      ++decimals_;
      if (sign == '0') format_.decimals_min = decimals_;
    } else {
      if (!has_digits_)
        format_.before = unit_before(literal_);
      else
        format_.add_within(digits_, literal_);
      ++digits_;
      if (sign == '0' || zeros_ > 0) format_.digits_min = ++zeros_;
    }
    has_digits_ = true;
    literal_.clear();
    commas_ = 0;  // commas before a digit are thousands separators, and do not scale the number
  }

  std::string_view code_;
  NumberFormat format_;
  std::string literal_;  ///< literal text since the last digit
  bool as_stored_{};
  bool has_digits_{};
  bool behind_point_{};
  int digits_{};  ///< digit placeholders before the decimal point
  int zeros_{};
  int decimals_{};
  int commas_{};
};

}  // namespace

void NumberFormat::add_within(int digits_behind, std::string_view sign) {
  const bool divides = sign.empty() || sign == "," || sign == "'" || is_unicode_space(first_code_point(sign).value);
  if (!divides) within.emplace_back(digits_behind, sign);
}

std::string unit_before(std::string_view literal) {
  std::string unit = collapse_spaces(literal);
  if (unit.starts_with(' ')) unit.erase(0, 1);
  return unit;
}

std::string unit_after(std::string_view literal) {
  std::string unit = collapse_spaces(literal);
  if (unit.ends_with(' ')) unit.pop_back();
  return unit;
}

NumberFormat number_format(std::string_view code) {
  constexpr std::size_t kCodeBytesMax = 1024;  // office programs allow 255 characters
  return FormatReader(code.substr(0, kCodeBytesMax)).read();
}

std::string_view built_in_format(int id) {
  constexpr std::array<std::string_view, 13> kFirst{"General", "0",        "0.00",      "#,##0",     "#,##0.00",
                                                    "$#,##0",  "$#,##0",   "$#,##0.00", "$#,##0.00", "0%",
                                                    "0.00%",   "0.00E+00", "# ?/?"};
  const auto is_between = [&](int first, int last) { return id >= first && id <= last; };
  if (is_between(0, static_cast<int>(kFirst.size()) - 1)) return kFirst[static_cast<std::size_t>(id)];
  if (is_between(14, 22) || is_between(27, 36) || is_between(45, 47) || is_between(50, 58)) return "yyyy-mm-dd";
  switch (id) {
    case 37:
    case 38:
    case 41:
      return "#,##0";
    case 39:
    case 40:
    case 43:
      return "#,##0.00";
    case 42:
      return "$#,##0";
    case 44:
      return "$#,##0.00";
    default:
      return "General";
  }
}

CellValue format_cell(std::string_view number, const NumberFormat& format, bool from_1904) {
  double value = 0;
  const auto [end, error] = std::from_chars(number.data(), number.data() + number.size(), value);
  if (error != std::errc() || end != number.data() + number.size() || !std::isfinite(value))
    return {.text = std::string(number)};
  if (format.is_day) {
    if (value >= 0 && value < 1) return {.text = format_time_of_day(value)};
    if (std::string day = format_serial_date(value, from_1904); !day.empty())
      return {.text = std::move(day), .exact = true};
    return {.text = std::string(number)};
  }
  // If the format divides by thousands but has no suffix such as "K" to show that, keep the unscaled number.
  const bool has_unit = !format.before.empty() || !format.after.empty();
  const bool is_whole = format.thousands > 0 && format.after.empty();
  Digits digits = digits_of(std::abs(value));
  if (value != 0) digits.before_point += (format.is_percent ? 2 : 0) - (is_whole ? 0 : 3 * format.thousands);
  round_digits(digits, is_whole ? NumberFormat::kAllDecimals : format.decimals_max);
  const bool is_zero = digits.digits.find_first_not_of('0') == std::string::npos;
  std::string text = value < 0 && !is_zero ? "-" : "";
  // A number with a unit is parsed as text later, where "12.500" is ambiguous. So do not add trailing zeros beyond the
  // second decimal.
  const int decimals_min = has_unit ? std::min(format.decimals_min, 2) : format.decimals_min;
  text += format.before + written_digits(digits, format, decimals_min) + format.after;
  if (format.is_percent) text += '%';
  return {.text = std::move(text), .exact = !has_unit && !format.is_percent && format.within.empty()};
}

}  // namespace kimberlite::registers
