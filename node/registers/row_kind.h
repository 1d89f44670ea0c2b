// Classifies the rows of a register before their values are parsed. Thread-safe: pure.
#pragma once

#include "node/registers/grid.h"
#include "node/registers/register_columns.h"

namespace kimberlite::registers {

enum class RowKind {
  kCertificate,
  kContinued,   ///< has no number, and continues the certificate above it
  kTotal,       ///< has a cell that begins with a word for "total"
  kCancelled,   ///< is marked as cancelled in the status column
  kHeading,     ///< repeats the headings, or numbers the columns
  kNote,        ///< holds no data, such as a signature or the name of a month
  kNumberOnly,  ///< has a certificate number and no other data
};

RowKind kind_of_row(const Row& row, const RegisterColumns& columns, const std::vector<std::string>& names);

/// Returns true if the row has no data other than amounts and counts. A row of totals that lacks a label looks like
/// this.
bool has_only_sums(const Row& row, const RegisterColumns& columns);

}  // namespace kimberlite::registers
