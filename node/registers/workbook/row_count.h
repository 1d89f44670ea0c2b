// Refuses a workbook with too many rows before its cells take memory. The count searches the unpacked bytes without
// parsing them as XML. It omits any row that it cannot judge, so GridBudget still enforces the exact limit.
// Thread-safe: no shared state.
#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

#include "node/registers/workbook/archive.h"
#include "proto/base/error.h"

namespace kimberlite::registers {

/// Fails with BAD_REQUEST if the sheets in `parts` together have more than kRowsMax rows that are not blank, exceed
/// kUnpackedBytesMax, or cannot be unpacked. `is_blank_string` receives the index of a shared string.
Result<void> check_xlsx_row_count(WorkbookArchive& archive, const std::vector<std::string>& parts,
                                  const std::function<bool(std::size_t)>& is_blank_string);
/// Makes the same check for the part of an .ods workbook that holds the sheets.
Result<void> check_ods_row_count(WorkbookArchive& archive, const std::string& part);

}  // namespace kimberlite::registers
