// Reads the marks that exclude a row from an import: a cancellation, a line through the row, or a unit that the ledger
// does not use. Not thread-safe.
#pragma once

#include <optional>
#include <vector>

#include "node/registers/grid.h"
#include "node/registers/reading.h"
#include "node/registers/rows/register_columns.h"
#include "proto/base/error.h"

namespace kimberlite::registers {

/// Returns "cancelled" if the row is struck through, or is marked as cancelled in a status column, in an ignored column
/// or before its certificate number. Returns "hidden" for a hidden row that is not imported, and "" for a row that is.
/// If the meaning of a mark is unknown, adds a question to `reading` and skips the row.
std::string_view reason_to_skip(const Row& row, const RegisterColumns& columns, SheetReading& reading);

/// Drops surplus empty cells at the end of the row. Returns an error if the row still has too many or too few cells, if
/// a column of units names another unit than carats or US dollars for it, or if the file holds a formula, scientific
/// notation or a rounded seal number instead of a value.
std::optional<Error> row_fault(Row& row, const RegisterColumns& columns);

/// Settles a row that is left without a date that defaults to today. Adds a blocking question if the user has not said
/// what that means. Returns an error if the answer gives the row no date.
std::optional<Error> empty_date_fault(const ReadColumn& column, std::uint64_t line, SheetReading& reading);
/// Returns the error for an empty cell in a column of weights, values or counts, unless the user has answered that it
/// stands for the certificate's figure. REQUIRES: can_sum() is true for the column's field.
std::optional<Error> empty_measurement_fault(const ReadColumn& column, std::uint64_t line, SheetReading& reading);

/// Asks which of `choices` the text of a cell stands for, and returns the error for its row. Both end with `hint`.
Error unknown_choice(const std::string& key, const std::string& cell, std::vector<std::string> choices,
                     SheetReading& reading, const std::string& hint = {});

/// Adds a question about what the text of a cell stands for, and returns the error for its row. `what` is
/// "unknown_country" or "unknown_code".
Error unknown_value(std::string_view key, const std::string& cell, std::string_view what, SheetReading& reading);

}  // namespace kimberlite::registers
