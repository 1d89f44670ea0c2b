// Recognizes a sheet of write-offs, and maps its columns. Its headings are matched apart from those of registers, in
// which words such as "Reason" or "Company" mean something else. Thread-safe: pure.
#pragma once

#include <array>
#include <string>
#include <string_view>

#include "node/registers/mapping/column_fields.h"
#include "node/registers/mapping/register_map.h"
#include "node/registers/reading.h"
#include "node/registers/sheet/table.h"
#include "proto/base/error.h"

namespace kimberlite::registers {

inline constexpr std::string_view kWriteOffEvent = "stock.write_off";
inline constexpr std::string_view kWriteOffDateKey = "write_off_date";
/// The key of the office's own reference, which tells equal rows apart. Only its digest goes on the ledger.
inline constexpr std::string_view kReferenceKey = "reference";

/// The keys that supply a write-off.
inline constexpr std::array<std::string_view, 9> kWriteOffKeys{
    "trader", kWriteOffDateKey, "year", "kind", "carats", kSourcesKey, kOriginKey, kReferenceKey, "cause"};

/// Returns true if the table's headings, title or reasons show that it lists write-offs.
bool lists_write_offs(const Table& table);

/// Returns the kind of write-off that a cell states in ordinary words, such as "lost_or_stolen" for "Theft", or "".
std::string write_off_kind_of(std::string_view cell);

/// Returns true for a heading that names the result of polishing. Such a column never supplies the weight.
bool names_polished_goods(std::string_view heading);

/// Sets `reading.map`, and adds its questions. `known` has the user's earlier answers. Fails with BAD_REQUEST if the
/// rules version has no write-offs.
Result<void> map_write_offs(const Table& table, const RegisterMap& known, SheetReading& reading);

}  // namespace kimberlite::registers
