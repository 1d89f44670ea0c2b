// Classifies the rows of a register before their values are parsed. Thread-safe: pure.
#pragma once

#include "node/registers/grid.h"
#include "node/registers/rows/register_columns.h"

namespace kimberlite::registers {

enum class RowKind {
  kCertificate,
  kContinued,   ///< has no number, and adds goods or list entries to the certificate above it
  kTotal,       ///< has a cell that begins with a word for "total"
  kNote,        ///< has figures, but none that an event could use
  kNumberOnly,  ///< has a certificate number and no other data for its event
};

RowKind kind_of_row(const Row& row, const RegisterColumns& columns);

/// Returns true if the row has no data other than amounts and counts. A row of totals that lacks a label looks like
/// this.
bool has_only_sums(const Row& row, const RegisterColumns& columns);

/// Returns true if the row has details other than goods, such as a date or a destination, in cells of its own. A row
/// without a number may then be another certificate, whose number was forgotten.
bool has_own_details(const Row& row, const RegisterColumns& columns);

}  // namespace kimberlite::registers
