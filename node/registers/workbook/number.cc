#include "node/registers/workbook/number.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_replace.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>

#include "node/registers/workbook/dollar_sign.h"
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
  return {.digits = written.front() + std::string(written.substr(2, exponent_at - 2)),
          .before_point = std::stoi(std::string(written.substr(exponent_at + 1))) + 1};
}

std::optional<double> stored_number(std::string_view text) {
  double value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc() || end != text.data() + text.size() || !std::isfinite(value)) return std::nullopt;
  return value;
}

std::string written_digits(const Digits& number, const NumberFormat& format, bool is_exact) {
  // A cell that is not exact is parsed as text later, where three decimals could be read as a group of thousands.
  constexpr std::size_t kAmbiguousDecimals = 3;
  const int decimals_min = is_exact ? format.decimals_min : std::min(format.decimals_min, 2);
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
  if (!is_exact && decimals.size() == kAmbiguousDecimals) decimals += '0';
  return decimals.empty() ? text : text + '.' + decimals;
}

/// Converts a spreadsheet's serial day number to an ISO date, or to an empty string if it is out of range. The 1900
/// date system counts 29 February 1900, which did not exist.
std::string format_serial_date(double days, std::optional<std::int32_t> day_zero) {
  constexpr double kLastDay = 2'932'896;  // 9999-12-31
  constexpr double kFalseLeapDay = 60;
  constexpr double kHalfSecond = 0.5 / (24 * 3600);
  constexpr std::int32_t kOf1900 = -25'569;
  const double serial = std::floor(days + kHalfSecond);
  const double day = serial + day_zero.value_or(kOf1900 + (serial < kFalseLeapDay ? 1 : 0));
  if (serial < (day_zero ? 0 : 1) || day > kLastDay) return {};
  return format_date(static_cast<std::int32_t>(day));
}

/// Formats a fraction of a day as a time, such as "10:30".
std::string format_time_of_day(double days) {
  const int minutes = static_cast<int>(std::lround(days * 24 * 60)) % (24 * 60);
  return absl::StrCat(absl::Dec(minutes / 60, absl::kZeroPad2), ":", absl::Dec(minutes % 60, absl::kZeroPad2));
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

/// Removes the dashes and brackets with which a format marks a negative number or a zero.
std::string without_sign_marks(const std::string& literal) {
  return absl::StrReplaceAll(literal,
                             {{"-", ""}, {"(", ""}, {")", ""}, {"\u2212", ""}, {"\u2013", ""}, {"\u2014", ""}});
}

/// Returns true if the literal has a dollar sign, and no capitals that could name the currency, as in "US$".
bool is_bare_dollar_sign(std::string_view literal) {
  return (literal.contains('$') || literal.contains("\uFF04")) &&
         std::ranges::none_of(literal, [](char sign) { return sign >= 'A' && sign <= 'Z'; });
}

struct FormatSection {
  std::optional<FormatCondition> condition;
  NumberFormat format;
  bool is_for_text{};
};

/// Parses the first section of an .xlsx format code, and removes it from `code`. The semicolon behind it stays.
class FormatReader {
 public:
  explicit FormatReader(std::string_view& code) : code_(code) {}

  FormatSection read() {
    while (!code_.empty() && code_.front() != ';') take_token();
    return {.condition = condition_, .format = finish(), .is_for_text = is_for_text_};
  }

 private:
  NumberFormat finish() {
    if (format_.is_day) return {.is_day = true};
    if (!has_digits_) return {};
    format_.after = unit_after(is_scaled_ || commas_ > 0 ? without_scale_word(literal_) : literal_);
    format_.other_dollar = other_dollar_of_locale(locale_);
    if (as_stored_) return {.before = format_.before, .after = format_.after, .other_dollar = format_.other_dollar};
    format_.digits_min = zeros_;
    // Convert each literal's position from the number of digits before it to the number of digits after it.
    for (auto& [place, sign] : format_.within) place = digits_ - place;
    return std::move(format_);
  }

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
      is_scaled_ = commas_ > 0;
    } else if (sign == "," || sign == "\u066C") {
      ++commas_;
    } else if (sign == "%") {
      format_.is_percent = true;
    } else if (is_as_stored(sign)) {
      if (sign == "@") is_for_text_ = true;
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

  /// Handles a bracketed token: "$€-407" is a currency with its locale, "h" is elapsed time and ">0" is a condition.
  /// Colours are ignored.
  void take_brackets(std::string_view inside) {
    if (inside.starts_with('$')) {
      inside.remove_prefix(1);
      const std::size_t dash = inside.find('-');
      literal_ += inside.substr(0, dash);
      if (dash != std::string_view::npos && (dash > 0 || locale_.empty())) locale_ = inside.substr(dash + 1);
    } else if (!inside.empty() && inside.find_first_not_of("hHmMsS") == std::string_view::npos) {
      format_.is_day = true;
    } else if (const auto condition = FormatCondition::parse(inside)) {
      condition_ = condition;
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
      if (sign == '0' || zeros_ > 0) ++zeros_;
    }
    has_digits_ = true;
    literal_.clear();
    commas_ = 0;  // commas before a digit are thousands separators, and do not scale the number
  }

  std::string_view& code_;
  std::optional<FormatCondition> condition_;
  NumberFormat format_;
  std::string literal_;      ///< literal text since the last digit
  std::string_view locale_;  ///< the locale of the currency, or else that of the whole format
  bool as_stored_{};
  bool is_for_text_{};
  bool is_scaled_{};  ///< a comma precedes the decimal point, as in "0,.0"
  bool has_digits_{};
  bool behind_point_{};
  int digits_{};  ///< digit placeholders before the decimal point
  int zeros_{};
  int decimals_{};
  int commas_{};
};

}  // namespace

void NumberFormat::add_within(int digits_behind, std::string_view sign) {
  const bool divides =
      sign.empty() || sign == "," || sign == "." || sign == "'" || is_unicode_space(first_code_point(sign).value);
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

std::string without_scale_word(std::string_view literal) {
  // The list omits "t", which also means tonnes. An unknown word stays in the text, so the cell is refused as an
  // amount.
  constexpr auto kScaleWords = std::to_array<std::string_view>(
      {"k",   "m",    "b",    "mm",       "mn",        "bn",      "mil",      "mio",     "mln",
       "mrd", "tsd",  "th",   "thousand", "thousands", "million", "millions", "billion", "billions",
       "000", "'000", ",000", ".000",     "тыс",       "млн",     "млрд",     "千",      "百万"});
  const std::string suffix = unit_before(literal);
  for (const std::string_view word : kScaleWords) {
    if (absl::AsciiStrToLower(suffix.substr(0, word.size())) != word) continue;
    const std::string_view rest = std::string_view(suffix).substr(word.size());
    const bool word_continues = !rest.empty() && (rest.front() | 0x20) >= 'a' && (rest.front() | 0x20) <= 'z';
    if (!word_continues) return std::string(rest.substr(rest.starts_with('.') ? 1 : 0));
  }
  return std::string(literal);
}

bool is_zero_length(std::string_view length) {
  return length.contains('0') && length.find_first_of("123456789") == std::string_view::npos;
}

std::optional<FormatCondition> FormatCondition::parse(std::string_view text) {
  const std::string_view comparison = text.substr(0, text.find_first_not_of("<>=! "));
  const auto number = stored_number(text.substr(comparison.size()));
  if (!number || comparison.find_first_of("<>=") == std::string_view::npos) return std::nullopt;
  if (comparison.contains('!')) return FormatCondition{.if_equal = false, .limit = *number};
  return FormatCondition{.if_less = comparison.contains('<'),
                         .if_equal = comparison.contains('='),
                         .if_greater = comparison.contains('>'),
                         .limit = *number};
}

bool FormatCondition::holds_for(std::string_view number) const {
  if (if_less && if_equal && if_greater) return true;
  const double value = stored_number(number).value_or(0);
  if (value < limit) return if_less;
  return value > limit ? if_greater : if_equal;
}

FormatCode::FormatCode(std::string_view code) {
  constexpr std::size_t kCodeBytesMax = 1024;  // office programs allow 255 characters
  code = code.substr(0, kCodeBytesMax);
  std::vector<FormatSection> sections{FormatReader(code).read()};
  // The last of the sections that a code can have formats text.
  while (!code.empty() && sections.size() < kFormatSectionsMax - 1) {
    code.remove_prefix(1);
    FormatSection section = FormatReader(code).read();
    if (section.is_for_text) break;
    sections.push_back(std::move(section));
  }
  for (std::size_t at = 0; at < sections.size(); ++at) {
    // Without conditions, two sections mean "not negative; the rest", and three mean "positive; negative; the rest".
    FormatCondition implied;
    if (at + 1 < sections.size())
      implied = {.if_less = at == 1, .if_equal = sections.size() == 2, .if_greater = at == 0};
    sections_.emplace_back(sections[at].condition.value_or(implied), std::move(sections[at].format));
  }
}

const NumberFormat& FormatCode::section_for(std::string_view number) const {
  for (const auto& [condition, format] : sections_)
    if (condition.holds_for(number)) return format;
  return kAsStored;
}

std::string_view built_in_format(int id) {
  constexpr std::array<std::string_view, 13> kFirst{"General", "0",        "0.00",      "#,##0",     "#,##0.00",
                                                    "$#,##0",  "$#,##0",   "$#,##0.00", "$#,##0.00", "0%",
                                                    "0.00%",   "0.00E+00", "# ?/?"};
  const auto is_between = [&](int first, int last) { return id >= first && id <= last; };
  if (is_between(0, static_cast<int>(kFirst.size()) - 1)) return kFirst[static_cast<std::size_t>(id)];
  if (is_between(14, 22) || is_between(27, 36) || is_between(45, 47) || is_between(50, 58)) return "yyyy-mm-dd";
  if (id == 37 || id == 38 || id == 41) return "#,##0";
  if (id == 39 || id == 40 || id == 43) return "#,##0.00";
  if (id == 42) return "$#,##0";
  if (id == 44) return "$#,##0.00";
  return "General";
}

CellValue format_cell(std::string_view number, const NumberFormat& format, std::optional<std::int32_t> day_zero) {
  const auto stored = stored_number(number);
  if (!stored) return {.text = std::string(number)};
  const double value = *stored;
  if (format.is_day) {
    if (value >= 0 && value < 1) return {.text = format_time_of_day(value)};
    if (std::string day = format_serial_date(value, day_zero); !day.empty())
      return {.text = std::move(day), .exact = true};
    return {.text = std::string(number)};
  }
  // Accounting formats display a zero as a dash without any digit.
  const bool has_sign_marks = value < 0 || (value == 0 && format.digits_min == 0);
  const std::string before = has_sign_marks ? unit_before(without_sign_marks(format.before)) : format.before;
  const std::string after = has_sign_marks ? unit_after(without_sign_marks(format.after)) : format.after;
  const bool is_exact = before.empty() && after.empty() && !format.is_percent && format.within.empty();
  Digits digits = digits_of(std::abs(value));
  if (value != 0 && format.is_percent) digits.before_point += 2;
  std::string text = value < 0 ? "-" : "";
  text += before + written_digits(digits, format, is_exact) + after;
  if (format.is_percent) text += '%';
  const bool is_other_dollar = !format.other_dollar.empty() && is_bare_dollar_sign(before + after);
  return {.text = std::move(text), .exact = is_exact, .other_dollar = is_other_dollar ? format.other_dollar : ""};
}

CellValue date_cell(std::string_view value, std::string_view otherwise) {
  const std::string_view day = value.substr(0, value.find('T'));
  return parse_date(day) ? CellValue{.text = std::string(day), .exact = true}
                         : CellValue{.text = std::string(otherwise)};
}

}  // namespace kimberlite::registers
