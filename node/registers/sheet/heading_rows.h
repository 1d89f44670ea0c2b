// Handles headers that take several rows, and headings that occur again further down. Thread-safe: pure.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "node/registers/sheet/table.h"

namespace kimberlite::registers {

/// Joins the rows that continue the header to its headings, and removes them from the table's titles and rows. For
/// example, "Value" above "BWP" and "US$" becomes "Value BWP" and "Value US$".
void join_heading_rows(Table& table);

/// For each column of a table, the position of its cell in the rows below a repeated header.
using ColumnOrder = std::vector<std::size_t>;

/// Returns the order of the columns if `row` repeats the table's headings, possibly in another order. Returns nullopt
/// if it has other headings.
std::optional<ColumnOrder> order_of_headings(const Row& row, const Table& table);
/// Moves the cells of a row into the table's own order. A row with too few cells is left as it is.
void reorder_cells(Row& row, const ColumnOrder& order);

}  // namespace kimberlite::registers
