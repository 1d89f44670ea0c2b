#include "node/ledger/reports/period.h"

#include <cstdint>
#include <string>

#include "proto/base/assert.h"
#include "proto/base/civil_time.h"

namespace kimberlite::ledger {
namespace {

constexpr std::size_t kPeriodBytes = 6;  // The length of "2007Q1".
constexpr int kMonthsAYear = 12;

bool is_digit(char c) {
  return c >= '0' && c <= '9';
}

/// Returns the first instant of a month, in UTC. Month 13 is January of the next year.
TimeMs first_of_month(std::int32_t year, int month) {
  const int months = month - 1;
  // Pads the year to four digits.
  const std::string year_text = std::to_string(10'000 + year + months / kMonthsAYear).substr(1);
  const std::string month_text = std::to_string(101 + months % kMonthsAYear).substr(1);
  const auto first = parse_time(year_text + "-" + month_text + "-01T00:00:00Z");
  KIMBERLITE_ASSERT(first.has_value(), "every month has a first day");
  return *first;
}

}  // namespace

std::optional<PeriodKind> kind_of_period(std::string_view period) {
  if (period.size() != kPeriodBytes) return std::nullopt;
  for (const char c : period.substr(0, 4))
    if (!is_digit(c)) return std::nullopt;
  const char part = period[5];
  if (period[4] == 'Q' && part >= '1' && part <= '4') return PeriodKind::kQuarter;
  if (period[4] == 'H' && part >= '1' && part <= '2') return PeriodKind::kHalfYear;
  return std::nullopt;
}

TimeMs end_of_period(std::string_view period) {
  const auto kind = kind_of_period(period);
  KIMBERLITE_ASSERT(kind.has_value(), "the period has been validated");
  const int months = (period[5] - '0') * (kind == PeriodKind::kQuarter ? 3 : 6);
  return first_of_month(std::stoi(std::string(period.substr(0, 4))), months + 1);
}

std::string quarter_of(std::int32_t day) {
  const std::string date = format_date(day);
  const int month = (date[5] - '0') * 10 + (date[6] - '0');
  return date.substr(0, 4) + 'Q' + static_cast<char>('0' + (month + 2) / 3);
}

std::string previous_quarter(std::string_view quarter) {
  // A quarter has at most 92 days.
  constexpr std::int32_t kDaysBeforeEnd = 93;
  return quarter_of(day_of(end_of_period(quarter)) - kDaysBeforeEnd);
}

std::string next_quarter(std::string_view quarter) {
  return quarter_of(day_of(end_of_period(quarter)));
}

}  // namespace kimberlite::ledger
