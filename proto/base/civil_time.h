// Parses and formats calendar dates and UTC times, without using a locale, a time zone or a clock. Thread-safe.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "proto/base/error.h"
#include "proto/base/types.h"

namespace kimberlite {

inline constexpr std::int64_t kHourMs = 3600LL * 1000;
inline constexpr std::int64_t kDayMs = 24 * kHourMs;

/// Parses a date such as "2007-01-31" into days since 1970-01-01. Fails with BAD_DATES for any other format, and for
/// days that do not exist.
Result<std::int32_t> parse_date(std::string_view text);
/// Formats days since 1970-01-01 as "2007-01-31".
std::string format_date(std::int32_t day);
/// Returns the UTC date of a time, in days since 1970-01-01.
std::int32_t day_of(TimeMs time);
/// Returns the UTC year of a time, such as 2007.
std::int32_t year_of(TimeMs time);
/// Parses "2007-01-31T12:00:00Z" or "2007-01-31T12:00:00.123Z". Fails with BAD_DATES for any other format.
Result<TimeMs> parse_time(std::string_view text);
/// Formats a time as "2007-01-31T12:00:00Z". Milliseconds are included only if they are not zero.
std::string format_time(TimeMs time);

}  // namespace kimberlite
