// Converts the rows of an office's register to events, one per certificate. Thread-safe: pure.
#pragma once

#include <vector>

#include "node/registers/import_line.h"
#include "node/registers/reading.h"
#include "node/registers/reading_options.h"
#include "node/registers/sheet/table.h"

namespace kimberlite::registers {

/// Converts the rows to lines in file order, each with the line number of its certificate's first row. A row joins the
/// certificate above it if it has the same number or none. An error in any row of an event fails that whole event.
/// Adds questions, totals, and the skipped and joined rows to `reading`. REQUIRES: `reading.map.event` is a known
/// event.
std::vector<ImportLine> read_register_rows(Table table, const ReadingOptions& options, SheetReading& reading);

/// Counts a well-formed event, and adds its amounts and its first date.
void add_to_totals(const v1::Event& event, Totals& totals);

}  // namespace kimberlite::registers
