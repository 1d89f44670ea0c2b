// Reads OpenDocument workbooks (.ods), as written by LibreOffice. Thread-safe: no shared state.
#pragma once

#include <vector>

#include "node/registers/grid.h"
#include "node/registers/workbook/archive.h"
#include "proto/base/error.h"

namespace kimberlite::registers {

/// Returns all sheets. See read_workbook for the cell format and the errors.
Result<std::vector<Grid>> read_ods(WorkbookArchive& archive);

}  // namespace kimberlite::registers
