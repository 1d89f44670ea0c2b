// Converts the rows of a table of statistics to reports, one for each participant and period. Thread-safe: pure.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "node/registers/import_line.h"
#include "node/registers/reading.h"
#include "node/registers/rows/register_columns.h"
#include "node/registers/sheet/table.h"
#include "proto/text/countries.h"

namespace kimberlite::registers {

struct StatisticsOptions {
  ParticipantNames participants;  ///< empty if unknown
  /// The participants that the user can sign for; empty if unknown. A published table covers every country, and errors
  /// in the rows of other countries are not the user's to correct. Such rows are skipped.
  std::set<std::string> signers;
  std::string event;  ///< the event that the user chose, or empty; rows of the other event are skipped
};

/// Converts the rows to lines, each with the line number of its report's first row. The rows of one report are added
/// up, and an error in any of them fails the whole report. Adds questions, totals, and the skipped and joined rows to
/// `reading`. REQUIRES: map_statistics() has set `reading.map`.
std::vector<ImportLine> read_statistics_rows(const Table& table, const StatisticsOptions& options,
                                             SheetReading& reading);

}  // namespace kimberlite::registers
