// Reads event sheets: tables in which a column "event" gives each row's event name. Thread-safe: pure.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "node/registers/import_line.h"
#include "node/registers/reading.h"
#include "node/registers/reading_options.h"
#include "node/registers/sheet/table.h"
#include "proto/base/error.h"

namespace kimberlite::registers {

/// Converts each row that is not cancelled to an import line. Only its raw `fields` or its `fault` is set, and no event
/// is parsed yet. Adds questions and skipped rows to `reading`. REQUIRES: event_columns() accepts `table`.
std::vector<ImportLine> read_event_sheet(Table table, const ReadingOptions& options, SheetReading& reading);

/// Checks a row against the number of headings, `names`. Drops surplus empty cells at its end, and returns an error if
/// the row still has too many or too few cells.
std::optional<Error> check_row_width(Row& row, std::size_t names);
/// Returns the error for a cell that is not UTF-8.
Error not_utf8_error(const std::string& field);

}  // namespace kimberlite::registers
