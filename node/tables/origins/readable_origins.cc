#include "node/tables/origins/readable_origins.h"

#include <absl/strings/numbers.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <limits>
#include <optional>
#include <string>

#include "node/facts/phase.h"
#include "node/tables/custody/trade_tables.h"
#include "node/tables/named_cells.h"
#include "node/tables/origins/flow_summary.h"
#include "proto/base/decimal.h"

namespace kimberlite::tables {
namespace {

/// A column that is shown only if a row has a figure in it.
struct OptionalFigure {
  std::string_view column;
  std::string_view footnote = {};
};
constexpr OptionalFigure kOptionalFigures[] = {
    {"grouped_centicarats",
     "\"grouped ct\" is the part of \"ct\" whose origins were declared together, without their weights.\n"
     "All or none of it may be from any one of those origins."},
    {"possible_centicarats",
     "\"possible ct\" is in addition to \"ct\". It declares this origin together with others, without their weights.\n"
     "The stones of this origin weigh at least \"ct\", and at most \"ct\" plus \"possible ct\"."},
    {"allocated_centicarats",
     "\"allocated ct\" is the part of \"ct\" that is allocated, not tracked: a re-export did not know its true "
     "sources."},
    {"written_off_centicarats"},
    {"possible_written_off_centicarats"},
    {"possible_left_centicarats"},
};

constexpr std::string_view kAllocationFootnote =
    "An allocation counts with the origins that it declares, but with the areas and licences of its allocated lots.\n"
    "If those lots have an origin that it does not declare, the holdings of that origin list it with 0.00 ct.";
constexpr std::string_view kUnreleasedFootnote =
    "A voided, expired or returned certificate keeps the carats of its notes until `kimberlite export release`.";

bool shows_figure(const QueryResult& result, std::string_view column) {
  const std::size_t place = column_index(result, column);
  return has_column(result, column) && std::ranges::any_of(result.rows, [&](const auto& row) {
           return !row[place].is_null && row[place].text != "0";
         });
}

bool shows_ended_certificate(const QueryResult& result) {
  return std::ranges::any_of(result.rows, [&](const auto& row) {
    return facts::is_in_phase(cell_text(result, row, "state"), {facts::kUnused, facts::kReturned});
  });
}

/// Returns nullopt if the column is missing, or has anything but weights.
std::optional<std::int64_t> total_in_result(const QueryResult& result, std::string_view column) {
  if (!has_column(result, column)) return std::nullopt;
  std::int64_t total = 0;
  for (const auto& row : result.rows) {
    std::int64_t weight = 0;
    if (!absl::SimpleAtoi(row[column_index(result, column)].text, &weight) || weight < 0 ||
        weight > std::numeric_limits<std::int64_t>::max() - total)
      return std::nullopt;
    total += weight;
  }
  return total;
}

}  // namespace

std::vector<std::string_view> make_origins_readable(std::string_view table, QueryResult& result) {
  if (table != "origin_flows" && table != "holdings") return {};
  if (result.rows.empty()) return {"The ledger can follow stones only if a record names their origin or their mine."};
  std::vector<std::string_view> footnotes{
      table == "holdings"
          ? "\"ct\" is the weight of these stones in each record, so the same stones count in several records.\n"
            "Only the remaining and the written-off carats count each stone once.\n"
            "Nothing counts as remaining in transit, under seizure, or where only the exporter recorded the receipt."
          : "\"ct\" is the shipped weight, and \"confirmed ct\" the part of it on certificates that have a receipt.\n"
            "Stones count again at each border that they cross. Goods of unknown origin count under \"unknown\"."};
  for (const OptionalFigure& figure : kOptionalFigures)
    if (!shows_figure(result, figure.column))
      remove_column(result, figure.column);
    else if (!figure.footnote.empty())
      footnotes.push_back(figure.footnote);
  if (shows_figure(result, "allocated") || shows_figure(result, "allocated_centicarats"))
    footnotes.push_back(kAllocationFootnote);
  if (shows_ended_certificate(result)) footnotes.push_back(kUnreleasedFootnote);
  // In a result with sums, the following columns are those that the user groups by.
  if (has_column(result, "rows")) return footnotes;
  remove_column(result, "year");
  remove_column(result, "in_stock");
  if (!shows_figure(result, "allocated")) remove_column(result, "allocated");
  for (auto& row : result.rows)
    if (auto* flag = find_cell(result, row, "allocated")) *flag = {flag->text == "1" ? "allocated, not tracked" : "no"};
  return footnotes;
}

std::string origin_range_line(const Query& query, const QueryResult& result) {
  const auto condition = std::ranges::find(query.conditions, "origin", &Condition::column);
  if (query.table != "origin_flows" || condition == query.conditions.end()) return "";
  const Result<std::string> origin = parse_followed_origin(condition->value);
  const auto most = total_in_result(result, "centicarats");
  const auto grouped = total_in_result(result, "grouped_centicarats");
  if (!origin || !most || !grouped || *grouped == 0) return "";
  return absl::StrCat("Origin ", *origin, " in the rows shown: ", format_hundredths_grouped(*most - *grouped),
                      " ct, and up to ", format_hundredths_grouped(*grouped), " ct more in undivided groups (at most ",
                      format_hundredths_grouped(*most), " ct).\n");
}

std::vector<std::string> flow_summary_lines(const QueryResult& result) {
  if (!result.summary || result.summary->all_centicarats == 0) return {};
  const FlowSummary& summary = *result.summary;
  std::string unknown =
      absl::StrCat("Unknown origin on the selected routes: ", format_hundredths_grouped(summary.unknown_centicarats),
                   " ct (", format_hundredths(summary.unknown_basis_points), "% of all ",
                   format_hundredths_grouped(summary.all_centicarats), " ct)");
  if (summary.possibly_unknown_centicarats > 0)
    absl::StrAppend(&unknown, ", and up to ", format_hundredths_grouped(summary.possibly_unknown_centicarats),
                    " ct more in undivided groups");
  std::vector<std::string> lines{unknown + "."};
  if (summary.presented_twice_certificates == 0) return lines;
  const std::int64_t unnamed = summary.presented_twice_certificates - std::ssize(summary.presented_twice_ids);
  lines.push_back(absl::StrCat(
      "PRESENTED TWICE: ", format_hundredths_grouped(summary.presented_twice_centicarats),
      " ct are on certificates that share their number with another, so goods may count twice: ",
      absl::StrJoin(summary.presented_twice_ids, ", "), unnamed > 0 ? absl::StrCat(" and ", unnamed, " more.") : "."));
  return lines;
}

}  // namespace kimberlite::tables
