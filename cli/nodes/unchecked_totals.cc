#include "cli/nodes/unchecked_totals.h"

#include <absl/strings/numbers.h>
#include <absl/strings/str_cat.h>

#include <cstddef>

#include "cli/nodes/table_queries.h"
#include "node/tables/dollars/readable_totals.h"
#include "node/tables/named_cells.h"
#include "proto/base/printable.h"

namespace kimberlite::cli {

void print_unchecked_totals(const Context& context, std::string_view key, const std::string& file) {
  if (!key.starts_with(kProvenTotalKey)) return;
  const std::string count_column(tables::kUncheckedEntries);
  const auto totals = query_all_rows(
      context, {.table = "totals", .conditions = {{count_column, "0", tables::Condition::Kind::kFrom}}}, file);
  // A trader gets no rows, which must not pass for a count of 0.
  if (!totals || totals->rows.empty()) {
    context.out << "NOTE: A proven total can include values that no second government could open. To see how many, run "
                   "`kimberlite query published`.\n";
    return;
  }
  bool has_notes = false;
  for (const auto& row : totals->rows) {
    const auto text = [&](std::string_view column) { return row.at(tables::column_index(*totals, column)).text; };
    const std::string id = absl::StrCat(text("participant"), "-", text("flow"), "-", text("quarter"));
    std::size_t count = 0;
    if (!id.starts_with(key.substr(kProvenTotalKey.size())) || !absl::SimpleAtoi(text(count_column), &count)) continue;
    if (count == 0) continue;
    context.out << "NOTE: " << printable(id) << ": " << tables::proven_status(count) << '\n';
    has_notes = true;
  }
  if (has_notes) context.out << tables::kUncheckedFootnote << '\n';
}

}  // namespace kimberlite::cli
