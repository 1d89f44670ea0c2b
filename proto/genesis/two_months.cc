#include "proto/genesis/two_months.h"

#include <chrono>

namespace kimberlite {

std::int32_t days_of_two_months(std::int32_t issue_day) {
  // The calendar repeats after 400 years. The rules have not checked the day yet, so its year may be out of range.
  constexpr std::int32_t kCalendarCycleDays = 146'097;
  const std::chrono::sys_days issued{std::chrono::days{issue_day % kCalendarCycleDays}};
  std::chrono::year_month_day expiry = std::chrono::year_month_day{issued} + std::chrono::months{2};
  if (!expiry.ok()) expiry = expiry.year() / expiry.month() / std::chrono::last;
  return static_cast<std::int32_t>((std::chrono::sys_days{expiry} - issued).count());
}

}  // namespace kimberlite
