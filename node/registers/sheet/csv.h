// Reads CSV (RFC 4180), with quoted cells, doubled quotes and line breaks inside quotes. Thread-safe: pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "node/registers/grid.h"
#include "node/registers/workbook.h"
#include "proto/base/error.h"

namespace kimberlite::registers {

/// Returns the rows that are not blank, or only the first `rows_max` of them. Fails with BAD_REQUEST and the line
/// number if a quote is never closed or text follows a closing quote. Fails with BAD_REQUEST, before any row is stored,
/// if there are more than kRowsMax rows below the first one or more than kCellsMax cells.
Result<std::vector<Row>> parse_csv(std::string_view text, char separator = ',', std::size_t rows_max = SIZE_MAX);

/// Returns the error for a file with more than kRowsMax rows.
std::unexpected<Error> too_many_rows_error();

}  // namespace kimberlite::registers
