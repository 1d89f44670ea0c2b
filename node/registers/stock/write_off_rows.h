// Converts a sheet of write-offs to events, one for each row. Thread-safe: pure.
#pragma once

#include <vector>

#include "node/registers/import_line.h"
#include "node/registers/reading.h"
#include "node/registers/reading_options.h"
#include "node/registers/sheet/table.h"

namespace kimberlite::registers {

/// Returns the lines in file order. A row without sources is marked as allocated. Adds questions, totals and skipped
/// rows to `reading`. REQUIRES: map_write_offs() has set `reading.map`.
std::vector<ImportLine> read_write_off_rows(Table table, const ReadingOptions& options, SheetReading& reading);

}  // namespace kimberlite::registers
