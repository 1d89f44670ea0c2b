#include "node/registers/statistics/row_periods.h"

#include <algorithm>

#include "node/registers/mapping/headings.h"
#include "node/registers/statistics/statistics_keys.h"
#include "proto/base/formats.h"

namespace kimberlite::registers {
namespace {

using Kind = WrittenPeriod::Kind;

/// Returns true for the headings of the Kimberley Process's production table. Its column "Quarter" counts half-years.
bool is_published_production(const Table& table) {
  const auto has = [&](std::string_view words) { return std::ranges::count(table.names, words, normalized_words) > 0; };
  return has("quarter") && has("trade type") && has("production type");
}

}  // namespace

std::string_view flow_of_row(const Row& row, const RegisterColumns& columns, const RegisterMap& map) {
  const std::string cell = columns.value(row, "flow");
  return flow_named(cell.empty() ? answer_in(map.defaults, "flow") : cell);
}

RowPeriods::RowPeriods(const Table& table, const RegisterColumns& columns, SheetReading& reading) : columns_(columns) {
  const bool has_production_columns =
      reading.map.event == kProductionEvent && columns.has(figure_key(kProductionFlow, "carats"));
  int highest = 0;
  for (const Row& row : table.rows) {
    const auto period = as_written(row);
    if (!period || period->kind != Kind::kNumbered || period->number <= highest) continue;
    if (has_production_columns || flow_of_row(row, columns, reading.map) == kProductionFlow) highest = period->number;
  }
  if (highest == 0 || highest > 2) return;
  const std::size_t column = columns.find(reading.map.has_key("quarter") ? "quarter" : "period");
  const std::string& label = columns[column].label;
  const std::string_view answer = answer_in(reading.map.notation, label);
  if (answer == "quarters") return;
  production_parts_ = Kind::kHalfYear;
  if (answer == "half_years" || is_published_production(table)) return;
  reading.ask_blocking("notation", label, "halves_or_quarters", {},
                       "Production is reported by half-year. Do the numbers 1 and 2 in this column count half-years or "
                       "quarters?",
                       {"half_years", "quarters"});
}

Result<WrittenPeriod> RowPeriods::as_written(const Row& row) const {
  WrittenPeriod period;
  for (const std::string_view key : {"period", "year", "half_year", "quarter"}) {
    const std::string cell = columns_.value(row, key);
    if (cell.empty()) continue;
    auto part = parse_written_period(cell);
    if (part && part->kind == Kind::kNumbered && key == "half_year") part->kind = Kind::kHalfYear;
    if (!part || part->kind == Kind::kMonth || (part->kind == Kind::kNumbered && key == "year"))
      return fail(Reason::BAD_DATES, std::string(key), quoted_excerpt(cell) + " is not a year, half-year or quarter",
                  "Write it like 2026, 2026H1 or 2026Q3.");
    const bool same_part =
        part->number == period.number && (part->kind == period.kind || part->kind == Kind::kNumbered);
    if ((part->year != 0 && period.year != 0 && part->year != period.year) ||
        (part->number != 0 && period.number != 0 && !same_part))
      return fail(Reason::BAD_DATES, std::string(key), "the row names two different periods",
                  "Correct the row, or ignore one of the columns.");
    period.year = std::max(period.year, part->year);
    if (period.number == 0) period = {period.year, part->kind, part->number};
  }
  if (period.year == 0)
    return fail(Reason::BAD_DATES, "period", "the row has no year", "Write its period like 2026H1 or 2026Q3.");
  return period;
}

Result<WrittenPeriod> RowPeriods::period_of(const Row& row, bool is_production) const {
  TRY_ASSIGN(auto period, as_written(row));
  if (period.kind == Kind::kNumbered) period.kind = is_production ? production_parts_ : Kind::kQuarter;
  if (period.kind == Kind::kHalfYear && period.number > 2)
    return fail(Reason::BAD_DATES, "period", "a year has only two half-years", "Write 1 or 2.");
  return period;
}

std::string period_name(const WrittenPeriod& period) {
  const std::string year = std::to_string(period.year);
  return period.kind == Kind::kYear
             ? year
             : year + (period.kind == Kind::kQuarter ? "Q" : "H") + std::to_string(period.number);
}

}  // namespace kimberlite::registers
