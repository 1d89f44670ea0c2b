// Reads the period of each row in a table of statistics. Not thread-safe.
#pragma once

#include <string>
#include <string_view>

#include "node/registers/reading.h"
#include "node/registers/rows/register_columns.h"
#include "node/registers/sheet/table.h"
#include "node/registers/statistics/report_period.h"
#include "proto/base/error.h"

namespace kimberlite::registers {

/// Returns the flow of a row's figures, from its flow column or the default. Returns "" if it is unknown.
std::string_view flow_of_row(const Row& row, const RegisterColumns& columns, const RegisterMap& map);

class RowPeriods {
 public:
  /// Decides whether the numbers 1 and 2 beside production are half-years or quarters, or asks. REQUIRES: `columns` and
  /// `reading` outlive this object.
  RowPeriods(const Table& table, const RegisterColumns& columns, SheetReading& reading);

  /// Returns the row's year, half-year or quarter. Fails with BAD_DATES if the row has none of these.
  [[nodiscard]] Result<WrittenPeriod> period_of(const Row& row, bool is_production) const;

 private:
  [[nodiscard]] Result<WrittenPeriod> as_written(const Row& row) const;

  const RegisterColumns& columns_;
  WrittenPeriod::Kind production_parts_ = WrittenPeriod::Kind::kQuarter;
};

/// Formats a period as the ledger writes it: "2026", "2026H1" or "2026Q3".
std::string period_name(const WrittenPeriod& period);

}  // namespace kimberlite::registers
