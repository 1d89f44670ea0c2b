// Tests what a row holds, without knowing the meaning of its columns. Thread-safe: pure.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "node/registers/grid.h"

namespace kimberlite::registers {

/// Returns the number of cells that are not blank.
std::size_t filled_cells(const Row& row);
/// Returns true if a cell holds a certificate number.
bool has_certificate(const Row& row);
/// Returns the number of cells that are known column headings.
std::size_t known_headings_in(const Row& row);

/// Returns true for a cell that holds an amount, a count, a code with digits or a list of those. Returns false for
/// words, dates and scales such as "'000", which also occur in notes.
bool is_figure(std::string_view cell);
/// Returns the number of cells for which is_figure() is true.
std::size_t figures_in(const Row& row);

/// Returns true if the row has no certificate number, and a cell begins with a word for "total".
bool is_total_row(const Row& row);
/// Returns true if the row numbers the columns, as printed forms do below their headings.
bool is_column_numbers(const Row& row);
/// Returns true if most cells of the row are known column headings.
bool looks_like_headings(const Row& row);

/// Returns true if the row has at least two different texts. A cell that is merged across columns counts once.
bool has_several_texts(const Row& row);
/// Joins the text of the cells with spaces. A cell that is merged across columns counts once.
std::string text_of_row(const Row& row);

}  // namespace kimberlite::registers
