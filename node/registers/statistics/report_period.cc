#include "node/registers/statistics/report_period.h"

#include <absl/strings/str_replace.h>

#include <algorithm>
#include <array>

#include "node/registers/mapping/headings.h"
#include "proto/base/digits.h"
#include "proto/text/day_readings.h"

namespace kimberlite::registers {
namespace {

constexpr std::size_t kPeriodBytesMax = 64;
constexpr int kMonthsInQuarter = 3;
constexpr int kMonthsInHalfYear = 6;
constexpr int kMonthsInYear = 12;
/// The ways to write the numbers 1 to 4.
constexpr std::array<std::string_view, 12> kPartNumbers{"1",   "2",  "3",     "4",      "i",     "ii",
                                                        "iii", "iv", "first", "second", "third", "fourth"};
constexpr std::array<std::string_view, 11> kPeriodFillers{"st",  "nd", "rd", "th", "er", "e",
                                                          "eme", "o",  "of", "de", "to"};

/// Sets the period from its first and last month. Any other range than a quarter, half-year or year counts as months.
void set_months(WrittenPeriod& period, int first, int last) {
  const int length = last - first + 1;
  period.kind = WrittenPeriod::Kind::kMonth;
  if (length == kMonthsInYear) period.kind = WrittenPeriod::Kind::kYear;
  if ((length != kMonthsInQuarter && length != kMonthsInHalfYear) || last % length != 0) return;
  period.kind = length == kMonthsInQuarter ? WrittenPeriod::Kind::kQuarter : WrittenPeriod::Kind::kHalfYear;
  period.number = last / length;
}

}  // namespace

std::vector<std::string> period_words(std::string_view text) {
  std::vector<std::string> words;
  char last = ' ';
  // Chinese puts a sign before an ordinal number, without a space.
  for (const char c : absl::StrReplaceAll(normalized_words(text), {{"\u7B2C", " "}})) {
    if (c != ' ' && (last == ' ' || is_decimal_digit(c) != is_decimal_digit(last))) words.emplace_back();
    if (c != ' ') words.back() += c;
    last = c;
  }
  return words;
}

int month_number(std::string_view word) {
  if (word.empty() || std::ranges::any_of(word, is_decimal_digit)) return 0;
  const std::string date = day_readings("1 " + std::string(word) + " 2000").day_first;
  return date.empty() ? 0 : std::stoi(date.substr(5, 2));
}

bool is_year(std::string_view word) {
  return word.size() == 4 && only_digits(word) && (word.starts_with("19") || word.starts_with("20"));
}

std::optional<WrittenPeriod> parse_written_period(std::string_view text) {
  using Kind = WrittenPeriod::Kind;
  if (text.size() > kPeriodBytesMax) return std::nullopt;
  // Some programs write every number with a decimal.
  if (text.ends_with(".0")) text.remove_suffix(2);
  WrittenPeriod period;
  std::vector<int> months;
  for (const std::string& word : period_words(text)) {
    const auto number = std::ranges::find(kPartNumbers, word);
    if (is_year(word) && period.year == 0)
      period.year = std::stoi(word);
    else if (number != kPartNumbers.end() && period.number == 0)
      period.number = static_cast<int>(number - kPartNumbers.begin()) % 4 + 1;
    else if (is_word(Word::kQuarter, word) || is_word(Word::kHalfYear, word))
      period.kind = is_word(Word::kQuarter, word) ? Kind::kQuarter : Kind::kHalfYear;
    else if (only_digits(word) && (word.size() == 2 || (word.size() == 6 && is_year(word.substr(0, 4)))))
      return WrittenPeriod{.kind = Kind::kMonth};  // as in "2026-01" and "202601"
    else if (const int month = month_number(word); month > 0)
      months.push_back(month);
    else if (std::ranges::count(kPeriodFillers, word) == 0 && statistics_key_of(word) != "year")
      return std::nullopt;
  }
  if (!months.empty()) {
    if (months.size() > 2 || period.number != 0) return std::nullopt;
    set_months(period, months.front(), months.back());
  } else if (period.kind == Kind::kYear && period.number != 0) {
    period.kind = Kind::kNumbered;
  } else if (period.kind != Kind::kYear && period.number == 0) {
    return std::nullopt;
  }
  return period;
}

}  // namespace kimberlite::registers
