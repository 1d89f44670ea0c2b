// Prepares a spreadsheet for conversion to events. It finds the table, sets aside the text around it, and maps its
// columns. Thread-safe: pure.
#pragma once

#include <string_view>
#include <vector>

#include "node/registers/reading.h"
#include "node/registers/reading_options.h"
#include "node/registers/sheet/table.h"
#include "proto/base/error.h"

namespace kimberlite::registers {

struct PreparedSheet {
  Table table;  ///< its rows are those with data
  SheetReading reading;
  std::vector<RegisterMap> other_layouts;  ///< as in SavedMaps::others
};

/// Fails with BAD_REQUEST or NOT_UTF8 if the file has no table that can be imported. Errors from `options.saved` are
/// passed on.
Result<PreparedSheet> prepare_sheet(std::string_view bytes, ReadingOptions options);

}  // namespace kimberlite::registers
