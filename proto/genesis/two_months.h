// Measures two calendar months, which is how long many participants' certificates may be valid. Thread-safe: pure.
#pragma once

#include <cstdint>

namespace kimberlite {

/// The longest two calendar months, such as 1 December to 1 February.
inline constexpr std::int32_t kTwoMonthsDaysMax = 62;

/// Returns the number of days from `issue_day` (days since 1970-01-01) to the same day two months later, or to the end
/// of that month if it is too short.
std::int32_t days_of_two_months(std::int32_t issue_day);

}  // namespace kimberlite
