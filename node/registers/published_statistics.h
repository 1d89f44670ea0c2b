// Imports published production statistics: one row per year and country, with the columns year, iso2, carats, usd and
// source. Other columns are ignored. Thread-safe: pure.
#pragma once

#include "node/registers/table.h"

namespace kimberlite::registers {

/// Returns true if the table has the columns year, iso2 and carats.
bool is_published_statistics(const Table& table);

/// Converts the table to an event sheet with one `stats.production` event per participant and year. Rows without a
/// country code, such as the world total, are dropped. Rows of other participants are kept, because an import is not
/// affected by rows that it has no key to sign. REQUIRES: is_published_statistics(table).
Table as_event_sheet(Table table);

}  // namespace kimberlite::registers
