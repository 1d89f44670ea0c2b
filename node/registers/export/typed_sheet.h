// Writes an .xlsx workbook of one sheet with typed cells, which a spreadsheet reads alike in every locale. Thread-safe,
// but a process writes only one workbook at a time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "proto/base/error.h"

namespace kimberlite::registers {

inline constexpr std::string_view kXlsxMediaType = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";
/// The maximum size of the text of all cells.
inline constexpr std::size_t kTypedSheetBytesMax = std::size_t{32} * 1024 * 1024;

enum class CellType : std::uint8_t {
  kText,        ///< UTF-8, which never becomes a number or a formula
  kCount,       ///< such as "2"
  kHundredths,  ///< "12345" for 123.45; written as text if it has more digits than a spreadsheet's number
  kDate,        ///< such as "2026-12-23"
  kTime,        ///< such as "2026-12-23T09:29:08.232Z"; written in UTC, to the second
};

struct TypedColumn {
  std::string_view heading;
  CellType type{};
};

/// Rows with one text for each column. An empty text is an empty cell.
using TypedRows = std::vector<std::vector<std::string>>;

/// Returns the bytes of a workbook. Calls `next_rows` until it returns no rows, and keeps only those rows in memory.
/// The others wait in unnamed files in `scratch_folder`, which must be as private as the cells. A `notice` has at most
/// 250 characters and no "&", and appears beside the first heading and on each printed page. Fails like `next_rows`, or
/// with:
/// - BAD_REQUEST if a cell or the sheet is too large.
/// - OVERLOADED if other workbooks keep the process busy.
/// - UNAVAILABLE if the workbook cannot be written completely, as on a full disk.
Result<std::string> write_typed_sheet(const std::string& name, const std::vector<TypedColumn>& columns,
                                      const std::function<Result<TypedRows>()>& next_rows,
                                      const std::filesystem::path& scratch_folder, std::string_view notice = {});

}  // namespace kimberlite::registers
