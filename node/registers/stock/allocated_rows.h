// Marks and orders the rows whose sources the import will allocate. The lots are chosen later, because this module
// cannot see the ledger. Thread-safe: pure.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "node/registers/grid.h"
#include "node/registers/import_line.h"
#include "node/registers/reading.h"
#include "node/registers/rows/register_columns.h"

namespace kimberlite::registers {

inline constexpr std::string_view kAllocatedKey = "allocated";

/// Returns true if the rules version has write-offs and allocated sources.
bool can_allocate(std::uint32_t rules_version);

/// Returns true for a re-export or a write-off that is marked as allocated, and has no sources yet.
bool awaits_sources(const ImportLine& line);

/// Marks a re-export without sources as allocated if the user has chosen that, and otherwise asks. Rejects it if an
/// unread cell of its first `row` may be a source. Call it after all rows of the certificate are joined.
void settle_missing_sources(ImportLine& line, ValueMarks& marks, const Row& row, const RegisterColumns& columns,
                            SheetReading& reading);

/// Sorts each run of consecutive certificates and write-offs. The lines that await sources go last, so that they take
/// no lot that another line names, and by date. No line passes one with a time or an expected result. A
/// shipment stays directly after the issue of its row.
void order_for_allocation(std::vector<ImportLine>& lines);

}  // namespace kimberlite::registers
