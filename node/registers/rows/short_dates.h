// Parses dates with a two-digit year, such as 02/11/26. Years are taken to be from 2000 to 2099. Thread-safe: pure.
#pragma once

#include <string>
#include <string_view>

namespace kimberlite::registers {

/// The possible orders of a date's parts: day first, month first and year first.
inline constexpr std::string_view kDateOrders = "dmy";

/// Returns the date as YYYY-MM-DD if the text is a valid short date in this order, and "" otherwise. A time of day
/// after the date is ignored. Dates that are separated by points have the day first in every locale.
std::string short_date(std::string_view text, char order);
/// Returns true if the text is a valid short date in some order.
bool is_short_date(std::string_view text);

}  // namespace kimberlite::registers
