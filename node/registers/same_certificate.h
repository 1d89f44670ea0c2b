// Joins register rows that belong to one certificate, as when each kind of goods has its own row. Thread-safe: pure.
#pragma once

#include <vector>

#include "node/registers/import_line.h"
#include "proto/schema.h"

namespace kimberlite::registers {

/// Merges `next` into `first`: appends its list entries, and adds up carats, dollars and parcels. Sets `first.fault` if
/// either row has an error, or if the rows are contradictory or ambiguous.
void join_rows(ImportLine& first, ImportLine next, const EventKind& event, FilledFieldSets& field_sets);

/// Fails all lines that share a certificate number. A number that appears in non-adjacent rows is mistyped in one of
/// them.
void reject_duplicate_numbers(std::vector<ImportLine>& lines);

}  // namespace kimberlite::registers
