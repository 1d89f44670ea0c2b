// Lists the dates that a text could mean, in the formats of many countries and programs. Thread-safe: pure.
#pragma once

#include <string>
#include <string_view>

namespace kimberlite {

/// The two possible meanings of a date such as "01/02/2007": with the day first ("2007-02-01") and with the month first
/// ("2007-01-02"). They have not been checked against the calendar.
struct DayReadings {
  std::string day_first;
  std::string month_first;
  char evident_order{};  ///< 'd' (day first) or 'm' (month first) if the text shows the order; otherwise 0
};

/// Interprets a date both with the day first and with the month first. If the text is not a date, neither result is
/// valid. A trailing time of day is ignored, because only the local date matters.
DayReadings day_readings(std::string_view text);

/// The content of months.json, embedded by the build.
extern const std::string_view kMonthsFile;

}  // namespace kimberlite
