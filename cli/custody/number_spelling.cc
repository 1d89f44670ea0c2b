#include "cli/custody/number_spelling.h"

#include "cli/nodes/table_queries.h"
#include "node/tables/named_cells.h"
#include "node/tables/query.h"
#include "proto/base/formats.h"

namespace kimberlite::cli {

bool has_same_serial(std::string_view one, std::string_view other) {
  const auto in_fewest_digits = [](std::string_view id) {
    const TypedNumber parsed = parse_typed_number(printed_number_of(id));
    return parsed.suggestion.empty() ? parsed.number : parsed.suggestion;
  };
  return in_fewest_digits(one) == in_fewest_digits(other);
}

std::string spelling_in_tables(const Context& context, const std::string& typed, const std::string& file) {
  const TypedNumber parsed = parse_typed_id(typed);
  const std::string& number = parsed.number.empty() ? parsed.suggestion : parsed.number;
  if (number.empty()) return typed;
  // A check is cheaper than a search, but only a node adds the id to it.
  const bool asks_node = file.empty();
  const auto found = query_tables(context,
                                  {.table = std::string(asks_node ? tables::kCheck : tables::kSearch),
                                   .conditions = {{asks_node ? "number" : "text", number}}},
                                  file);
  if (!found) return typed;
  const auto column = tables::column_index(*found, asks_node ? "id" : "number");
  if (column == found->columns.size()) return typed;
  std::string spelling = typed;
  for (const auto& row : found->rows) {
    const std::string& id = row.at(column).text;
    // The node must not be able to substitute another certificate.
    if (!is_certificate_id(id) || !has_same_serial(id, number)) continue;
    if (parsed.number.empty() && !is_recorded_id(id)) continue;
    spelling = std::string(printed_number_of(id)) + number.substr(printed_number_of(number).size());
    if (spelling == number) break;
  }
  return spelling;
}

}  // namespace kimberlite::cli
