// Reporting periods: quarters for trade and half-years for production. Thread-safe: pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "proto/base/types.h"

namespace kimberlite::ledger {

enum class PeriodKind : char { kQuarter = 'Q', kHalfYear = 'H' };

/// Returns the kind of a period such as "2007Q1" or "2007H1", or nullopt if the text is not a period.
std::optional<PeriodKind> kind_of_period(std::string_view period);
/// Returns the first instant after the period, in UTC. REQUIRES: kind_of_period() accepts the period.
TimeMs end_of_period(std::string_view period);
/// Returns the quarter that contains a date, which is given in days since 1970-01-01.
std::string quarter_of(std::int32_t day);
/// Returns the quarter that follows `quarter`. REQUIRES: it is a valid quarter before 9999Q4.
std::string next_quarter(std::string_view quarter);
/// Returns the quarter before `quarter`. REQUIRES: it is a valid quarter after 1970Q1.
std::string previous_quarter(std::string_view quarter);

}  // namespace kimberlite::ledger
