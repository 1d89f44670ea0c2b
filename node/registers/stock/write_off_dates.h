// Dates the write-offs of a month on its last day. Thread-safe: pure.
#pragma once

#include "node/registers/reading.h"
#include "node/registers/sheet/table.h"

namespace kimberlite::registers {

/// Rewrites cells such as "March 2027" or "03/2027" in the column of dates. A month without a year takes it from the
/// column of years. If no column has dates, and the sheet's name and texts name exactly one month, appends a column
/// with that month, so that a file of failed rows has it too. REQUIRES: `reading` has its map and its texts.
void date_monthly_rows(Table& table, SheetReading& reading);

}  // namespace kimberlite::registers
