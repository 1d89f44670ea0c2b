// Reads Excel workbooks (.xlsx and .xlsm). Thread-safe: no shared state.
#pragma once

#include <vector>

#include "node/registers/grid.h"
#include "node/registers/workbook/archive.h"
#include "proto/base/error.h"

namespace kimberlite::registers {

/// Returns true if the archive has the parts with which an Excel workbook begins.
bool is_xlsx(const WorkbookArchive& archive);
/// Returns all sheets. See read_workbook for the cell format and the errors.
Result<std::vector<Grid>> read_xlsx(WorkbookArchive& archive);

}  // namespace kimberlite::registers
