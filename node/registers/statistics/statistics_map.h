// Recognizes a table of production or trade statistics, and maps its columns. Thread-safe: pure.
#pragma once

#include <string>

#include "node/registers/mapping/register_map.h"
#include "node/registers/reading.h"
#include "node/registers/reading_options.h"
#include "node/registers/sheet/table.h"
#include "proto/base/error.h"

namespace kimberlite::registers {

/// Returns true if the table has no certificate numbers, and has headings for periods or flows.
bool is_statistics(const Table& table);

/// Adds a column "Flow" to a table that names each flow once, on a line such as "Exports" above its rows. Does nothing
/// if a column or its heading names a flow, or unless the table has sections of several flows. REQUIRES: the notes are
/// still among the rows.
void add_flow_column(Table& table, const RegisterMap& known);

/// Returns true if the table has the columns year, iso2 and carats. These headings are a fixed format, so the table is
/// imported without a review of its layout.
bool has_fixed_headings(const Table& table);
/// Adds the answers that the fixed format implies: its rows are production, a missing value is zero, and other columns
/// are ignored unless they mention a unit or a cancellation.
void add_fixed_answers(const Table& table, RegisterMap& answers);

/// Fails with BAD_REQUEST if the table's shape cannot be imported, because it has no periods, a column for each year,
/// or trade by month or year. `event` is the event that the user chose, or empty.
Result<void> check_statistics_shape(const Table& table, const RegisterMap& known, const std::string& event);

/// Sets `reading.map` from the headings and the earlier answers `known`, and adds questions about what the table lacks.
void map_statistics(const Table& table, const RegisterMap& known, const ReadingOptions& options, SheetReading& reading);

}  // namespace kimberlite::registers
