// Parses the periods in a table of statistics, as people write them. Thread-safe: pure.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace kimberlite::registers {

/// A year, or a part of one.
struct WrittenPeriod {
  enum class Kind {
    kYear,
    kHalfYear,
    kQuarter,
    kNumbered,  ///< a part with a number, but without a word that tells what it counts
    kMonth,
  };
  int year{};  ///< 0 if the text has none
  Kind kind{};
  int number{};  ///< of the half-year or quarter, from 1
};

/// Parses a year, a part of a year, or both: "2026", "Q1 2026", "2026-H2", "2", "1st half", "IV квартал" or "Jan-Jun
/// 2026". Returns nullopt for any other text.
std::optional<WrittenPeriod> parse_written_period(std::string_view text);

/// Splits a text into normalized words, and also wherever digits meet letters.
std::vector<std::string> period_words(std::string_view text);

/// Returns the number of the month that a word names or abbreviates, from 1, or 0.
int month_number(std::string_view word);
/// Returns true for four digits from 1900 to 2099.
bool is_year(std::string_view word);

}  // namespace kimberlite::registers
