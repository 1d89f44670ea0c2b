#include "node/registers/statistics/flow_sections.h"

#include <iterator>
#include <map>
#include <set>

#include "node/registers/mapping/headings.h"
#include "node/registers/sheet/row_content.h"
#include "node/registers/sheet/text_risk.h"
#include "node/registers/statistics/statistics_keys.h"

namespace kimberlite::registers {

void add_flow_column(Table& table) {
  // The flow from each line on. It is empty below a line that is unclear, so that its rows fail.
  std::map<std::uint64_t, std::string_view> sections{{0, ""}};
  std::set<std::string_view> flows;
  for (const std::vector<Row>* rows : {&table.titles, &table.rows}) {
    for (const Row& row : *rows) {
      const std::string text = has_several_texts(row) ? std::string() : text_of_row(row);
      const std::vector<std::string_view> named = flows_in(text);
      if (named.empty()) continue;
      const bool is_clear = named.size() == 1 && risk_of(without_words(Word::kReexport, text)) == Risk::kNone;
      sections[row.line] = is_clear ? named.front() : std::string_view();
      if (is_clear) flows.insert(named.front());
    }
  }
  if (flows.size() < 2) return;
  const std::size_t column = table.names.size();
  for (Row& row : table.rows)
    if (row.cells.size() >= column && has_several_texts(row) && figures_in(row) > 0 && !is_column_numbers(row))
      row.cells.emplace(row.cells.begin() + static_cast<std::ptrdiff_t>(column),
                        std::prev(sections.upper_bound(row.line))->second);
  table.names.emplace_back("Flow");
}

}  // namespace kimberlite::registers
