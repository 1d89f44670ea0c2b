// Converts the rows of a prepared table to import lines, with one reader for each SheetKind. Each adds its questions
// and its skipped rows to `reading`, and requires that prepare_sheet() has set `reading.map`. Thread-safe: pure.
#pragma once

#include <vector>

#include "node/registers/import_line.h"
#include "node/registers/reading.h"
#include "node/registers/reading_options.h"
#include "node/registers/rows/company_cells.h"
#include "node/registers/rows/register_columns.h"
#include "node/registers/rows/register_sums.h"
#include "node/registers/sheet/side_text.h"
#include "node/registers/sheet/table.h"

namespace kimberlite::registers {

/// Returns one line for each certificate, in file order, with the line number of its first row. A row joins the
/// certificate above it if it has the same number or none. An error in any row of an event fails that whole event.
std::vector<ImportLine> read_register_rows(Table table, const ReadingOptions& options, SheetReading& reading);

/// Returns one line for each write-off, in file order. A row without sources is marked as allocated.
std::vector<ImportLine> read_write_off_rows(Table table, const ReadingOptions& options, SheetReading& reading);

/// Returns one report for each participant and period, with the line number of its first row. The rows of one report
/// are added up, and an error in any of them fails the whole report. Rows of the other event than `options.event` are
/// skipped. A published table covers every country, so errors in the reports of others than `options.signers` are
/// skipped too.
std::vector<ImportLine> read_statistics_rows(const Table& table, const ReadingOptions& options, SheetReading& reading);

/// Returns one line for each row of a table whose column "event" gives each row's event name. Only the line's raw
/// `fields` or its `fault` is set, and no event is parsed yet.
std::vector<ImportLine> read_event_sheet(Table table, const ReadingOptions& options, SheetReading& reading);

/// What the four readers have in common. Not thread-safe.
class RowReader {
 public:
  /// REQUIRES: all arguments outlive this object.
  RowReader(const Table& table, const ReadingOptions& options, SheetReading& reading)
      : options_(options), reading_(reading), columns_(table, reading) {}

 protected:
  const ReadingOptions& options_;
  SheetReading& reading_;
  RegisterColumns columns_;
  CompanyCells companies_{options_, reading_};
  RegisterSums sums_{columns_};
  SideText side_text_{reading_.map, reading_};
  FilledFieldSets field_sets_;
};

}  // namespace kimberlite::registers
