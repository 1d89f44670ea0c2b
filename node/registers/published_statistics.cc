#include "node/registers/published_statistics.h"

#include <algorithm>
#include <array>
#include <utility>

#include "node/registers/cell_values.h"
#include "node/registers/columns.h"
#include "proto/base/formats.h"

namespace kimberlite::registers {
namespace {

constexpr std::string_view kCountry = "iso2";

struct Meaning {
  std::string_view column;
  std::string_view field;  ///< JSON key that the column becomes: an event field, or "actor"
};
constexpr std::array kMeanings{Meaning{"year", "period"}, Meaning{kCountry, "actor"}, Meaning{"carats", "carats"},
                               Meaning{"usd", "usd"}, Meaning{"source", "source"}};
constexpr std::size_t kNeeded = 3;  // the first three columns are required; usd and source are optional

std::vector<std::string>::const_iterator column_of(const Table& table, std::string_view column) {
  return std::ranges::find_if(table.names, [column](const std::string& name) { return column_key(name) == column; });
}

}  // namespace

bool is_published_statistics(const Table& table) {
  return std::all_of(kMeanings.begin(), kMeanings.begin() + kNeeded,
                     [&](const Meaning& one) { return column_of(table, one.column) != table.names.end(); });
}

Table as_event_sheet(Table table) {
  const auto country = static_cast<std::size_t>(column_of(table, kCountry) - table.names.cbegin());
  std::erase_if(table.rows, [country](const Row& row) { return !is_participant_code(cell_text(row, country)); });
  for (std::string& name : table.names) {
    const auto meaning = std::ranges::find(kMeanings, column_key(name), &Meaning::column);
    name = meaning == kMeanings.end() ? "" : std::string(meaning->field);
  }
  // Insert the new columns at the front, because a CSV row may have too few cells.
  table.names.insert(table.names.begin(), {"action", "expect"});
  for (Row& row : table.rows) {
    row.cells.insert(row.cells.begin(), {"stats.production", "accepted"});
    if (!row.exact.empty()) row.exact.insert(row.exact.begin(), 2, false);
    if (!row.merged.empty()) row.merged.insert(row.merged.begin(), 2, false);
  }
  return table;
}

}  // namespace kimberlite::registers
