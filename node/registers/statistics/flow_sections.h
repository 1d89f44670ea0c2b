// Reads tables of statistics that name each flow once, on a line such as "Exports" above its rows. Thread-safe: pure.
#pragma once

#include "node/registers/sheet/table.h"

namespace kimberlite::registers {

/// Adds a column "Flow" that repeats each section's line in its rows. Does nothing unless the table has sections of
/// several flows. REQUIRES: no column names a flow, and the notes are still among the rows.
void add_flow_column(Table& table);

}  // namespace kimberlite::registers
