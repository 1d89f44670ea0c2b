// Reads the cells that stand for the cell above them, such as "ditto" or a quotation mark. Thread-safe: pure.
#pragma once

#include <string_view>

#include "node/registers/reading.h"
#include "node/registers/sheet/table.h"

namespace kimberlite::registers {

bool is_ditto_mark(std::string_view cell);

/// Replaces the ditto marks in mapped columns, and records that in `table.completed`. A mark stays, and so fails its
/// row, if it stands for an amount or a count, or has nothing above it.
void resolve_ditto_marks(Table& table, const SheetReading& reading);

}  // namespace kimberlite::registers
