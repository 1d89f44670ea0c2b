#include "proto/text/typed_value.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <utility>

#include "kimberlite/v1/confidential.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/base/digits.h"
#include "proto/base/formats.h"
#include "proto/base/text_normalization.h"
#include "proto/base/utf8.h"
#include "proto/text/countries.h"
#include "proto/text/day_readings.h"

namespace kimberlite {
namespace {

constexpr std::size_t kGroup = 3;
constexpr std::size_t kDecimals = 2;
constexpr std::array<std::string_view, 3> kDollarSigns{"US$", "USD", "$"};
constexpr std::array<std::string_view, 4> kCaratSigns{"CARATS", "CARAT", "CTS", "CT"};

/// Removes a currency or carat unit from an amount. REQUIRES: `text` is in upper case.
std::string_view without_unit(std::string_view text, AmountUnit unit = AmountUnit::kAny) {
  const auto without_end = [&](const auto& names) {
    const auto name = std::ranges::find_if(names, [&](auto one) { return text.ends_with(one); });
    return name == names.end() ? text : trimmed(text.substr(0, text.size() - name->size()));
  };
  if (unit != AmountUnit::kDollars) text = without_end(kCaratSigns);
  if (unit == AmountUnit::kCarats) return text;
  const auto before = std::ranges::find_if(kDollarSigns, [&](auto one) { return text.starts_with(one); });
  if (before != kDollarSigns.end()) text = trimmed(text.substr(before->size()));
  return without_end(kDollarSigns);
}

/// Groups of digits, and the single-character separators between them.
struct Digits {
  std::vector<std::string> groups;
  std::string separators;

  [[nodiscard]] std::string joined() const {
    std::string whole;
    for (const auto& group : groups) whole += group;
    return whole;
  }
};

/// Splits a number at its separators. Returns no groups if the text has other characters. REQUIRES: the text has been
/// through normalize_characters.
Digits digits_of(std::string_view text) {
  Digits digits{{""}, {}};
  for (const char c : text) {
    if (is_decimal_digit(c)) {
      digits.groups.back() += c;
    } else if (std::string_view(" ',.").contains(c)) {
      digits.separators += c;
      digits.groups.emplace_back();
    } else {
      return {};
    }
  }
  return digits;
}

/// Returns true if the separators group thousands, as in 1,234,567, or Indian lakhs and crores, as in 12,34,567.
bool are_thousands(const Digits& digits) {
  const auto& groups = digits.groups;
  if (groups.size() < 2 || groups.front().empty() || groups.front().size() > kGroup || groups.front()[0] == '0')
    return false;
  if (digits.separators.find_first_not_of(digits.separators[0]) != std::string::npos || groups.back().size() != kGroup)
    return false;
  const std::size_t middle = groups.size() > 2 ? groups[1].size() : kGroup;
  return (middle == kGroup || middle == kGroup - 1) &&
         std::all_of(groups.begin() + 1, groups.end() - 1, [&](const auto& group) { return group.size() == middle; });
}

/// Returns the digit groups of the integer part. REQUIRES: the last separator is the decimal separator.
Digits before_decimals(Digits digits) {
  digits.groups.pop_back();
  digits.separators.pop_back();
  return digits;
}

bool is_point_or_comma(char mark) {
  return mark == '.' || mark == ',';
}

/// Returns true for text like "1,234": a single point or comma, followed by three digits.
bool is_ambiguous_amount(const Digits& digits) {
  return digits.separators.size() == 1 && is_point_or_comma(digits.separators[0]) && are_thousands(digits);
}

/// Returns the number's decimal separator, or 0 if there are no decimals or the text is ambiguous. The argument `known`
/// is the decimal separator of the number's column, if any, and resolves cases such as "1,234".
char decimal_separator_of(const Digits& digits, char known = '\0') {
  if (digits.separators.empty()) return '\0';
  const char last = digits.separators.back();
  if (is_ambiguous_amount(digits)) return last == known ? last : '\0';
  if (!is_point_or_comma(last) || are_thousands(digits) || digits.separators.find(last) + 1 != digits.separators.size())
    return '\0';
  const Digits whole = before_decimals(digits);
  const bool has_digits = !whole.groups.front().empty() || !digits.groups.back().empty();
  return has_digits && (whole.separators.empty() || are_thousands(whole)) ? last : '\0';
}

char opposite_separator(char separator) {
  return separator == '.' ? ',' : '.';
}

/// Infers the decimal separator from the thousands separators: "1,234,567" implies a point. Returns 0 if they do not
/// show it.
char implied_decimal_separator(const Digits& digits) {
  return digits.separators.size() > 1 && is_point_or_comma(digits.separators[0]) && are_thousands(digits)
             ? opposite_separator(digits.separators[0])
             : '\0';
}

std::unexpected<Error> ambiguous_amount_error(std::string_view text, const Digits& digits) {
  return fail(
      Reason::BAD_AMOUNT, "",
      quoted_excerpt(text) + " could mean " + digits.joined() + " or " + digits.groups[0] + "." + digits.groups[1],
      "Write the first as " + digits.joined() +
          ".00. Round the second to two decimal places, because the ledger stores only two.");
}

std::unexpected<Error> invalid_amount_error(std::string_view text, AmountUnit unit) {
  const std::string typed = normalize_characters(text);
  const bool is_negative = typed.size() > 1 && typed[0] == '-';
  const std::string kind = unit == AmountUnit::kCarats    ? " in carats"
                           : unit == AmountUnit::kDollars ? " in US dollars"
                                                          : "";
  return fail(Reason::BAD_AMOUNT, "",
              quoted_excerpt(text) + (is_negative ? " is negative" : " is not a valid amount" + kind),
              "Write an amount such as 1234.50.");
}

std::string normalize_hs_code(std::string_view text) {
  constexpr std::size_t kHeading = 4;
  constexpr std::size_t kSubheading = 6;
  constexpr std::size_t kNationalDigitsMax = 12;
  constexpr std::string_view kDiamonds = "7102";
  std::string code = normalize_characters(text);
  std::string digits;
  for (const char c : code)
    if (c != '.' && c != ',' && c != ' ') digits += c;
  // Two codes have as many digits as one national code.
  if (!only_digits(digits) || digits.find(kDiamonds, kSubheading) == kSubheading || code.contains(", ")) return code;
  // A spreadsheet treats 7102.10 as a number and drops the last zero.
  if (code.size() == kHeading + 2 && is_point_or_comma(code[kHeading])) return digits + "0";
  // National tariffs subdivide the six-digit HS code, in codes of up to twelve digits. Other long numbers are kept, so
  // that an amount in the wrong place is not taken for a code.
  const bool is_national =
      digits.size() > kSubheading && (digits.find_first_not_of('0', kSubheading) == std::string::npos ||
                                      (digits.starts_with(kDiamonds) && digits.size() <= kNationalDigitsMax));
  return digits.substr(0, is_national ? kSubheading : digits.size());
}

/// Returns true for a spreadsheet's display of a number that is too long for its cell: "1.23457E+11" or "########".
bool is_truncated_number(std::string_view text) {
  const std::size_t power = text.find("E+");
  const bool is_power =
      power != std::string_view::npos && power > 0 && only_digits(text.substr(power + 2)) &&
      std::ranges::all_of(text.substr(0, power), [](char c) { return is_decimal_digit(c) || is_point_or_comma(c); });
  return is_power || (!text.empty() && text.find_first_not_of('#') == std::string_view::npos);
}

}  // namespace

bool is_typed_by_users(const google::protobuf::FieldDescriptor& field) {
  return field.message_type() != v1::ConfidentialValue::descriptor();
}

std::string_view trimmed(std::string_view text) {
  while (!text.empty()) {
    const CodePoint first = first_code_point(text);
    if (first.bytes == 0 || !is_unicode_space(first.value)) break;
    text.remove_prefix(first.bytes);
  }
  while (!text.empty()) {
    std::size_t last = text.size() - 1;
    while (last > 0 && (static_cast<unsigned char>(text[last]) & 0xC0U) == 0x80U) --last;
    const CodePoint code = first_code_point(text.substr(last));
    if (code.bytes != text.size() - last || !is_unicode_space(code.value)) break;
    text.remove_suffix(code.bytes);
  }
  return text;
}

Result<std::int64_t> parse_typed_amount(std::string_view text, Notation notation, AmountUnit unit) {
  const std::string typed = to_upper_ascii(normalize_characters(text));
  const Digits digits = digits_of(without_unit(typed, unit));
  const char separator = decimal_separator_of(digits, notation.decimal_separator);
  if (is_ambiguous_amount(digits) && notation.decimal_separator == '\0') return ambiguous_amount_error(text, digits);
  if (digits.groups.empty() || (separator == '\0' && !digits.separators.empty() && !are_thousands(digits)))
    return invalid_amount_error(text, unit);
  std::string whole = separator == '\0' ? digits.joined() : before_decimals(digits).joined();
  std::string decimals = separator == '\0' ? "" : digits.groups.back();
  if (whole.empty() && decimals.empty()) return invalid_amount_error(text, unit);
  // Drop trailing zeros, because weighing scales print three decimals, as in 134.520.
  while (decimals.size() > kDecimals && decimals.back() == '0') decimals.pop_back();
  if (decimals.size() > kDecimals)
    return fail(Reason::BAD_AMOUNT, "",
                quoted_excerpt(text) + " has " + std::to_string(decimals.size()) + " decimal places",
                "Round it to two.");
  whole.erase(0, std::min(whole.find_first_not_of('0'), whole.size()));
  auto amount = parse_hundredths((whole.empty() ? "0" : whole) + "." + (decimals.empty() ? "0" : decimals));
  if (!amount) return invalid_amount_error(text, unit);
  return amount;
}

Result<std::string> normalize_count(std::string_view text, Notation notation) {
  const std::string typed = normalize_characters(text);
  const Digits digits = digits_of(typed);
  const char separator = decimal_separator_of(digits, notation.decimal_separator);
  // Accept a count such as "12.00", because some programs write every number with decimals.
  const bool is_whole = !digits.groups.empty() && digits.groups.back().find_first_not_of('0') == std::string::npos;
  if (is_whole && is_ambiguous_amount(digits) && notation.decimal_separator == '\0')
    return fail(Reason::BAD_AMOUNT, "",
                quoted_excerpt(text) + " could mean " + digits.groups[0] + " or " + digits.joined(),
                "Write it with digits only.");
  if (is_whole && separator != '\0') return before_decimals(digits).joined();
  return are_thousands(digits) ? digits.joined() : typed;
}

Result<std::int32_t> parse_typed_date(std::string_view text, Notation notation) {
  const DayReadings date = day_readings(text);
  const char first = date.evident_order != '\0' ? date.evident_order : notation.date_order;
  if (first == '\0' && date.day_first != date.month_first)
    return fail(Reason::BAD_DATES, "",
                quoted_excerpt(text) + " could mean " + date.day_first + " or " + date.month_first,
                "Write the date as YYYY-MM-DD.");
  auto day = parse_date(first == 'm' ? date.month_first : date.day_first);
  if (!day)
    return fail(Reason::BAD_DATES, "", quoted_excerpt(text) + " is not a valid date",
                "Write it as YYYY-MM-DD, such as 2007-01-31.");
  return day;
}

std::string normalize_code(const v1::FieldOption& option, std::string_view text) {
  switch (option.form()) {
    case v1::FieldOption::HS_CODE:
      return normalize_hs_code(text);
    case v1::FieldOption::CODE: {
      const auto country = country_of(text, {});
      return country ? country->code : to_upper_ascii(normalize_characters(text));
    }
    case v1::FieldOption::CERTIFICATE_NUMBER:
    case v1::FieldOption::SOURCE_NUMBER: {
      const std::string code = to_upper_ascii(normalize_characters(text));
      const std::string number = parse_typed_id(text).number;
      // A lot of initial stock may have a name that resembles a certificate number, such as BW0000004. Do not convert a
      // valid lot name.
      const bool is_lot = option.form() == v1::FieldOption::SOURCE_NUMBER && is_holder_code(code);
      return number.empty() || is_lot ? code : number;
    }
    case v1::FieldOption::PARTY:
    case v1::FieldOption::HOLDER:
    case v1::FieldOption::TECHNICAL_NUMBER:
      return to_upper_ascii(normalize_characters(text));
    default:
      return std::string(text);
  }
}

Result<std::vector<std::string>> parse_typed_list(std::string_view text) {
  const Digits digits = digits_of(normalize_characters(text));
  if (digits.separators.starts_with(',') && are_thousands(digits))
    return fail(Reason::BAD_REQUEST, "",
                quoted_excerpt(text) + " is ambiguous: it could be one number or " +
                    std::to_string(digits.groups.size()) + " separate numbers",
                "Write one number without commas, or separate several numbers with semicolons.");
  std::string typed(text);
  std::ranges::replace_if(typed, [](char c) { return c == '\n' || c == '\r' || c == '\t'; }, ';');
  typed = normalize_characters(typed);
  std::vector<std::string> entries;
  for (std::size_t begin = 0; begin < typed.size();) {
    const std::size_t end = std::min(typed.find_first_of(";,", begin), typed.size());
    const std::string entry(trimmed(std::string_view(typed).substr(begin, end - begin)));
    if (is_truncated_number(entry))
      return fail(Reason::BAD_REQUEST, "",
                  quoted_excerpt(entry) + " looks like a long number that a spreadsheet has shortened",
                  "Format the column as text, and enter the number again.");
    if (!entry.empty()) entries.push_back(entry);
    begin = end + 1;
  }
  return entries;
}

void NotationLearner::remember_ambiguous(std::string_view text) {
  if (first_ambiguous_.empty()) first_ambiguous_ = text;
}

void NotationLearner::add_amount(std::string_view text) {
  const std::string typed = to_upper_ascii(normalize_characters(text));
  const Digits digits = digits_of(without_unit(typed));
  if (is_ambiguous_amount(digits)) remember_ambiguous(text);
  const char separator =
      decimal_separator_of(digits) != '\0' ? decimal_separator_of(digits) : implied_decimal_separator(digits);
  if (separator != '\0') decimal_separators_.insert(separator);
}

void NotationLearner::add_count(std::string_view text) {
  const Digits digits = digits_of(normalize_characters(text));
  if (digits.groups.empty()) return;
  const bool is_whole = digits.groups.back().find_first_not_of('0') == std::string::npos;
  if (is_ambiguous_amount(digits) && is_whole) return remember_ambiguous(text);
  const char separator =
      is_ambiguous_amount(digits) ? opposite_separator(digits.separators[0]) : implied_decimal_separator(digits);
  if (separator != '\0') decimal_separators_.insert(separator);
  if (is_whole && decimal_separator_of(digits) != '\0') decimal_separators_.insert(decimal_separator_of(digits));
}

void NotationLearner::add_date(std::string_view text) {
  const DayReadings date = day_readings(text);
  if (date.evident_order != '\0')
    date_orders_.insert(date.evident_order);
  else if (date.day_first != date.month_first)
    remember_ambiguous(text);
}

Notation NotationLearner::learned() const {
  const auto only = [](const std::set<char>& seen) { return seen.size() == 1 ? *seen.begin() : '\0'; };
  return {only(decimal_separators_), only(date_orders_)};
}

}  // namespace kimberlite
