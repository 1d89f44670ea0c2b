// Reads event sheets: tables in which a column "event" gives each row's event name. Thread-safe: pure.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "node/registers/import_line.h"
#include "node/registers/table.h"
#include "proto/base/error.h"

namespace kimberlite::registers {

struct EventSheet {
  /// one per row; only the raw `fields` or the `fault` is set, and no event is parsed yet
  std::vector<ImportLine> lines;
  std::vector<std::string> unread;  ///< headings that match no field of any event
};

/// Converts each row to an import line. Fails with BAD_REQUEST if a column appears twice or its heading looks like a
/// misspelled field name. REQUIRES: has_event_column(table.names).
Result<EventSheet> read_event_sheet(Table table);

/// Checks a row against the number of headings, `names`. Drops surplus empty cells at its end, and returns an error if
/// the row still has too many or too few cells.
std::optional<Error> check_row_width(Row& row, std::size_t names);
/// Returns the error for a cell that is not UTF-8.
Error not_utf8_error(const std::string& field);

}  // namespace kimberlite::registers
