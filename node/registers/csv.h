// Reads and writes CSV (RFC 4180), with quoted cells, doubled quotes and line breaks inside quotes. Thread-safe: pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "node/registers/grid.h"
#include "proto/base/error.h"

namespace kimberlite::registers {

/// Returns the first `rows_max` rows that are not blank. Fails with BAD_REQUEST and the line number if a quote is never
/// closed or text follows a closing quote.
Result<std::vector<Row>> parse_csv(std::string_view text, char separator = ',', std::size_t rows_max = SIZE_MAX);
/// Formats one CSV row, and quotes the cells that need it. A cell that begins like a formula gets a leading apostrophe,
/// so that spreadsheets treat it as text.
std::string csv_row(const std::vector<std::string>& cells, char separator);
/// Returns the cell without the leading apostrophe that marks a number or formula as text.
std::string_view text_of_cell(std::string_view cell);

}  // namespace kimberlite::registers
