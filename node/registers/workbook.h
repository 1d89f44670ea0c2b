// Reads .xlsx and .ods workbooks. Thread-safe: pure.
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "node/registers/grid.h"
#include "proto/base/error.h"

namespace kimberlite::registers {

/// The maximum number of columns, as in Excel and LibreOffice.
inline constexpr std::size_t kColumnsMax = 16'384;
/// The maximum number of rows, cells and bytes in one file.
inline constexpr std::size_t kRowsMax = 1'000'000;
inline constexpr std::size_t kCellsMax = 16 * kRowsMax;
inline constexpr std::size_t kFileBytesMax = std::size_t{64} * 1024 * 1024;

/// Returns true if the bytes begin like a ZIP archive, the container format of workbooks.
bool is_archive(std::string_view bytes);
/// Returns all sheets in order, including hidden ones. Dates are formatted as "2026-12-23". A number keeps its stored
/// value, such as "10508.82": its format adds zeros and literal text, but never rounds or scales it. The value of a
/// merged area is repeated in each of its cells. Fails with BAD_REQUEST if the file is not a workbook, is damaged,
/// encrypted or too large, or has no visible sheet.
Result<std::vector<Grid>> read_workbook(std::string_view bytes);

}  // namespace kimberlite::registers
