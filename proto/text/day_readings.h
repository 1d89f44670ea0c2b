// Lists the dates that a text could mean, in the formats of many countries and programs. Thread-safe: pure.
#pragma once

#include <string>
#include <string_view>

namespace kimberlite {

/// The two readings of a date, in the form "2007-01-31": with the day first and with the month first. They have not
/// been checked against the calendar.
struct DayReadings {
  std::string day_first;
  std::string month_first;
  char evident_order{};  ///< 'd' or 'm' if the text itself shows which comes first; otherwise 0
};

/// Returns both readings of a date. If the text is not a date, neither reading is valid. A trailing time of day is
/// ignored, because the office's local date is meant.
DayReadings day_readings(std::string_view text);

/// The content of months.json, embedded by the build.
extern const std::string_view kMonthsFile;

}  // namespace kimberlite
