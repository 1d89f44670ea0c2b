// Joins register rows that belong to one certificate, as when each kind of goods has its own row. Thread-safe: pure.
#pragma once

#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/registers/import_line.h"
#include "proto/base/error.h"

namespace kimberlite::registers {

/// Merges the line `next` into the line `first`: appends its list entries, and adds up carats, dollars and parcels.
/// Sets `first.fault` if either row has an error, or if the rows are contradictory or ambiguous.
/// `is_split` is true for a receipt whose rows are known to hold different goods.
void join_rows(ImportLine& first, ImportLine next, bool is_split, FilledFieldSets& field_sets);

/// Adds a further row of the same certificate. Lists are united, and figures are added up unless they repeat. Fails
/// with BAD_REQUEST if the rows differ in another field.
Result<void> join_stated(v1::CertificateRecord& first, const v1::CertificateRecord& next);

/// Sets a fault on all lines that share a certificate number. Adjacent rows with the same number are already joined, so
/// a remaining duplicate is a typing error.
void reject_duplicate_numbers(std::vector<ImportLine>& lines);

}  // namespace kimberlite::registers
