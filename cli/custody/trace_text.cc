#include "cli/custody/trace_text.h"

#include <absl/numeric/int128.h>
#include <absl/strings/numbers.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cli/terminal/table.h"
#include "node/custody/shares.h"
#include "node/facts/verdicts/vouching.h"
#include "node/tables/named_cells.h"
#include "node/tables/query.h"
#include "proto/base/decimal.h"
#include "proto/base/printable.h"

namespace kimberlite::cli {
namespace {

using tables::QueryResult;

/// Returns "" for NULL and for a missing column.
std::string trace_cell(const QueryResult& result, std::size_t row, std::string_view name) {
  return tables::cell_text(result, result.rows[row], name);
}

void set_trace_cell(QueryResult& result, std::size_t row, std::string_view name, std::string text) {
  if (auto* cell = tables::find_cell(result, result.rows[row], name)) *cell = {std::move(text), false, false};
}

void drop_trace_columns(QueryResult& result, std::initializer_list<std::string_view> names) {
  for (const std::string_view name : names) tables::remove_column(result, name);
}

bool has_trace_cells(const QueryResult& result, std::string_view name) {
  for (std::size_t row = 0; row < result.rows.size(); ++row)
    if (!trace_cell(result, row, name).empty()) return true;
  return false;
}

void drop_empty_trace_columns(QueryResult& result, std::initializer_list<std::string_view> names) {
  for (const std::string_view name : names)
    if (!has_trace_cells(result, name)) tables::remove_column(result, name);
}

/// Moves the column `name` directly before `next`, if that comes earlier.
void move_trace_column(QueryResult& result, std::string_view name, std::string_view next) {
  const auto from = static_cast<std::ptrdiff_t>(tables::column_index(result, name));
  const auto to = static_cast<std::ptrdiff_t>(tables::column_index(result, next));
  if (from == std::ssize(result.columns) || to > from) return;
  const auto move = [&](auto& cells) {
    std::rotate(cells.begin() + to, cells.begin() + from, cells.begin() + from + 1);
  };
  move(result.columns);
  std::ranges::for_each(result.rows, move);
}

/// Formats a cell in hundredths, such as "1,234.50".
std::string trace_amount(const QueryResult& result, std::size_t row, std::string_view name) {
  std::int64_t hundredths = 0;
  return absl::SimpleAtoi(trace_cell(result, row, name), &hundredths) ? format_hundredths_grouped(hundredths) : "";
}

std::string step_remarks(const QueryResult& steps, std::size_t row) {
  const auto cell = [&](std::string_view name) { return trace_cell(steps, row, name); };
  std::vector<std::string> remarks;
  if (cell("allocated") == "1")
    remarks.emplace_back(facts::kAllocatedMark);
  else if (cell("sources_allocated") == "1")
    remarks.push_back("sources " + std::string(facts::kAllocatedMark));
  if (!cell("added").empty())
    remarks.push_back(facts::describe_added_stock(cell("motion"), cell("added"), cell("cause")));
  if (!cell("ban_exception").empty()) remarks.push_back(describe_ban_exception(cell("ban_exception")));
  if (cell("contested") == "1") remarks.emplace_back("CONTESTED");
  if (cell("presented_twice") == "1") remarks.emplace_back("PRESENTED TWICE");
  if (cell("receipt_vouched_by") == "exporter_only") remarks.emplace_back("only the exporter vouches for the receipt");
  if (!cell("replaces").empty()) remarks.push_back("replaces " + cell("replaces"));
  if (cell("vouched_by").empty()) remarks.emplace_back("you may not read this record");
  if (cell("continues") == "1") remarks.emplace_back("trace this number for further steps");
  return absl::StrJoin(remarks, "; ");
}

std::string share_label(const QueryResult& shares, std::size_t row) {
  const std::string kind = trace_cell(shares, row, "kind");
  const std::string name = trace_cell(shares, row, "name");
  std::string mark(facts::kAllocatedMark);
  if (kind != "zone" && name == custody::kAllocatedShare) return mark;
  if (kind == "voucher") return tables::readable_name(name);
  const std::string allocated = trace_amount(shares, row, "allocated_centicarats");
  return allocated.empty() ? name : absl::StrCat(name, " (", allocated, " ct ", mark, ")");
}

std::string changes_in_row(const QueryResult& corrections, std::size_t row) {
  constexpr std::pair<const char*, const char*> kFacts[] = {{"state", "state"},
                                                            {"importer", "importer"},
                                                            {"weight_centicarats", "carats"},
                                                            {"received_centicarats", "received carats"},
                                                            {"zone", "zone"},
                                                            {"licence", "licence"},
                                                            {"origins", "origins"},
                                                            {"licence_kind", "kind"},
                                                            {"holder", "holder"},
                                                            {"until_date", "last day"},
                                                            {"mined_date", "date of mining"}};
  const auto cell = [&](std::string_view name) { return trace_cell(corrections, row, name); };
  const auto shown = [&](const std::string& name) {
    const std::string text = name.ends_with("centicarats") ? trace_amount(corrections, row, name) : cell(name);
    return text.empty() ? "none" : text;
  };
  std::vector<std::string> changes;
  if (!cell("step").empty()) changes.push_back(tables::readable_name(cell("step")) + " undone");
  if (cell("before_cancelled") != cell("after_cancelled"))
    changes.emplace_back(cell("after_cancelled") == "1" ? "cancelled" : "cancellation undone");
  if (cell("before_allocated") != cell("after_allocated"))
    changes.emplace_back(cell("after_allocated") == "1" ? "sources marked as allocated"
                                                        : "sources no longer marked as allocated");
  for (const auto& [column, label] : kFacts) {
    const std::string before = shown(absl::StrCat("before_", column));
    const std::string after = shown(absl::StrCat("after_", column));
    if (before != after) changes.push_back(absl::StrCat(label, " ", before, " to ", after));
  }
  // The change of state already shows a shipment that was added or undone.
  if (const std::string before = cell("before_ship_date"), after = cell("after_ship_date");
      !before.empty() && !after.empty() && before != after)
    changes.push_back(absl::StrCat("shipment date ", before, " to ", after));
  if (cell("before_revoked") != cell("after_revoked")) changes.emplace_back("revocation undone");
  if (!cell("removed_origins").empty()) changes.push_back("origins removed: " + cell("removed_origins"));
  if (!changes.empty()) return absl::StrJoin(changes, ", ");
  return cell("widens") == "1" ? "sources" : "other details";
}

/// Returns a row's percentage of the shares of its kind. The column `basis_points` is adjusted to add up to 100%, and
/// so can differ between equal weights.
std::string share_percent(const QueryResult& shares, std::size_t row) {
  constexpr std::uint64_t kBasisPoints = 10'000;
  absl::uint128 part = 0;
  absl::uint128 whole = 0;
  for (std::size_t other = 0; other < shares.rows.size(); ++other) {
    if (trace_cell(shares, other, "kind") != trace_cell(shares, row, "kind")) continue;
    std::uint64_t centicarats = 0;
    if (!absl::SimpleAtoi(trace_cell(shares, other, "centicarats"), &centicarats)) return "";
    whole += centicarats;
    if (other == row) part = centicarats;
  }
  return whole == 0 ? ""
                    : format_hundredths_grouped(static_cast<std::int64_t>((part * kBasisPoints + whole / 2) / whole));
}

}  // namespace

std::string describe_ban_exception(const std::string& reason) {
  return absl::StrCat("accepted despite a ban (", reason, ")");
}

std::string readable_voucher(const std::string& voucher, bool is_added) {
  return tables::readable_name(is_added ? std::string(custody::kAddedStockShare) : voucher);
}

bool has_vouchers(const QueryResult& steps) {
  return tables::has_column(steps, "vouched_by");
}

QueryResult readable_trace(QueryResult steps) {
  if (!has_vouchers(steps)) return steps;
  steps.columns.emplace_back("remarks");
  for (std::size_t row = 0; row < steps.rows.size(); ++row) {
    steps.rows[row].push_back({step_remarks(steps, row), false, false});
    set_trace_cell(steps, row, "origin", absl::StrReplaceAll(trace_cell(steps, row, "origins"), {{";", ","}}));
    set_trace_cell(steps, row, "vouched_by",
                   readable_voucher(trace_cell(steps, row, "vouched_by"), !trace_cell(steps, row, "added").empty()));
  }
  drop_trace_columns(steps,
                     {"printed_number", "origins", "receipt_vouched_by", "contested", "presented_twice", "replaces",
                      "continues", "allocated", "sources_allocated", "added", "motion", "cause", "ban_exception"});
  drop_empty_trace_columns(steps, {"written_off_centicarats", "left_centicarats", "remarks"});
  for (const char* name : {"written_off_centicarats", "left_centicarats"}) move_trace_column(steps, name, "vouched_by");
  return steps;
}

QueryResult readable_mining_trace(QueryResult rows) {
  rows.columns.emplace_back("remarks");
  for (std::size_t row = 0; row < rows.rows.size(); ++row) {
    const bool is_allocated = trace_cell(rows, row, "allocated") == "1";
    rows.rows[row].push_back({std::string(is_allocated ? facts::kAllocatedMark : ""), false, false});
    const std::string licence = trace_cell(rows, row, "licence");
    if (licence.empty()) continue;
    const bool is_revoked = !trace_cell(rows, row, "licence_revoked").empty();
    set_trace_cell(rows, row, "licence",
                   absl::StrCat(licence, " (", trace_cell(rows, row, "licence_kind"), is_revoked ? ", revoked)" : ")"));
  }
  drop_trace_columns(rows, {"licence_kind", "licence_revoked", "allocated"});
  drop_empty_trace_columns(rows, {"remarks"});
  return rows;
}

void print_shares(std::ostream& out, const QueryResult& shares) {
  constexpr std::pair<std::string_view, const char*> kSections[] = {
      {"origin", "origin"}, {"voucher", "vouched by"}, {"zone", "mining zone"}, {"reach", "traced to"}};
  if (shares.rows.empty()) return;
  out << "Shares of " << printable(trace_cell(shares, 0, "number")) << ", "
      << printable(trace_cell(shares, 0, "method")) << ". They are calculated, not measured.\n";
  bool has_group = false;
  bool is_incomplete = false;
  for (const auto& [kind, heading] : kSections) {
    Table table({heading, ">share ct", ">percent"});
    bool is_shown = false;
    for (std::size_t row = 0; row < shares.rows.size(); ++row) {
      if (trace_cell(shares, row, "kind") != kind) continue;
      const std::string name = trace_cell(shares, row, "name");
      is_shown = is_shown || kind != "zone" || name != custody::kUnknownShare;
      has_group = has_group || trace_cell(shares, row, "origins").contains(';');
      is_incomplete = is_incomplete || (kind == "voucher" && name == custody::kNotTraced);
      table.add({share_label(shares, row), trace_amount(shares, row, "centicarats"), share_percent(shares, row)});
    }
    if (!is_shown) continue;
    out << '\n';
    table.print(out);
  }
  if (has_group) out << "\nOrigins that are joined by \"or\" were declared together, without their weights.\n";
  if (has_trace_cells(shares, "allocated_centicarats"))
    out << "\nAllocated sources only balance a country's stock. The stones may come from other lots, so they are\n"
           "counted under all origins that their certificate declares, and are not traced to a mine.\n";
  if (is_incomplete)
    out << "\nSome sources are not traced, because you may not read them or because the certificate has too many "
           "ancestors.\nThey are counted under all origins of the certificate that drew on them.\n";
}

void print_chain_corrections(std::ostream& out, const QueryResult& corrections) {
  if (corrections.rows.empty()) return;
  out << "\nCorrections in this chain, except undone write-offs (for all changes, run `kimberlite show "
         "correction/ID`):\n\n";
  Table table({"correction", "applied", "signed by", "main changes", "reason"});
  for (std::size_t row = 0; row < corrections.rows.size(); ++row) {
    const auto cell = [&](std::string_view name) { return trace_cell(corrections, row, name); };
    const std::string applied = cell("applied");
    table.add({cell("correction"), applied.substr(0, applied.find('T')), cell("signed_by"),
               changes_in_row(corrections, row), cell("cause")});
  }
  table.print(out);
  if (corrections.more) out << "The list is incomplete. Query the table custody_corrections for the rest.\n";
}

}  // namespace kimberlite::cli
