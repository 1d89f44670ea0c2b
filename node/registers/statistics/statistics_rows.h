// Converts the rows of a table of statistics to reports, one for each participant and period. Thread-safe: pure.
#pragma once

#include <vector>

#include "node/registers/import_line.h"
#include "node/registers/reading.h"
#include "node/registers/reading_options.h"
#include "node/registers/sheet/table.h"

namespace kimberlite::registers {

/// Converts the rows to lines, each with the line number of its report's first row. The rows of one report are added
/// up, and an error in any of them fails the whole report. Adds questions, totals, and the skipped and joined rows to
/// `reading`. Rows of the other event than `options.event` are skipped. A published table covers every country, so
/// errors in the reports of others than `options.signers` are skipped too. REQUIRES: map_statistics() has set
/// `reading.map`.
std::vector<ImportLine> read_statistics_rows(const Table& table, const ReadingOptions& options, SheetReading& reading);

}  // namespace kimberlite::registers
