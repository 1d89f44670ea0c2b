// Converts the rows of an office's register to events, one per certificate. Thread-safe: pure.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "node/registers/import_line.h"
#include "node/registers/question.h"
#include "node/registers/register_map.h"
#include "node/registers/table.h"
#include "proto/text/countries.h"

namespace kimberlite::registers {

/// A row that produces no event. `why` is "cancelled", "total", "heading" (repeated headings or column numbers),
/// "note", or "number" (a certificate number without any other data).
struct SkippedRow {
  std::uint64_t line{};
  std::string_view why;
};

/// A summary of the parsed events, which the user checks before signing.
struct Totals {
  std::uint64_t certificates{};
  /// by field key: total carats and dollars, in hundredths, and total parcels
  std::map<std::string, std::int64_t> sums;
  /// The earliest and latest value of the events' first date field, such as the issue date, in days since 1970.
  std::optional<std::pair<std::int32_t, std::int32_t>> days;
  std::uint64_t matching_totals{};  ///< number of totals written in the register that equal the sum of its rows
};

struct RegisterRows {
  std::vector<ImportLine> lines;  ///< in file order; each has the line number of its certificate's first row
  std::vector<SkippedRow> skipped;
  std::vector<Question> questions;
  std::set<std::string> notices;  ///< notes for the user on member states that were replaced by the European Community
  Totals totals;
};

/// Converts the rows to events. A row joins the event above it if it has the same certificate number or none. An error
/// in any row of an event fails that whole event. REQUIRES: `map.event` is a known event.
RegisterRows read_register_rows(Table table, const RegisterMap& map, const ParticipantNames& participants);

}  // namespace kimberlite::registers
