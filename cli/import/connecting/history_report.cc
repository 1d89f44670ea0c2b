#include "cli/import/connecting/history_report.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <cstddef>
#include <ranges>

#include "cli/terminal/table.h"
#include "proto/base/decimal.h"
#include "proto/base/formats.h"
#include "proto/base/printable.h"
#include "proto/messages/event.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

constexpr int kHistoryPageRowsMax = 1'000;
constexpr int kHistoryPagesMax = 200;
constexpr std::size_t kHistoryRowsShownMax = 50;

/// The date is fixed, so that the ledger refuses the same command on a later day.
std::string write_off_command(const boost::json::object& row) {
  const std::string lots = text_at(row, "opening_lots");
  const std::string carats = text_at(row, "carats");
  return absl::StrCat("kimberlite stock write-off never_there --as ", text_at(row, "party"), " --carats ", carats,
                      " --source ", lots.empty() || lots.contains(',') ? "LOT" : lots, ":", carats,
                      " --write-off-date ", text_at(row, "write_off_date"), " --cause 'exported under ",
                      text_at(row, "number"), " before connecting'");
}

}  // namespace

void HistoryReport::add(const registers::ImportLine& line, const std::string& party, const prepare::RowPlan& plan) {
  using History = prepare::RowPlan::History;
  if (plan.values.contains("opening_lots"))
    undrawn_.emplace(text_at(plan.values, "issue_date"), plan.values)->second["party"] = party;
  // The row that issues a certificate already counts for its shipment.
  if (plan.history == History::kNone || line.event->has_certificate_ship()) return;
  flows_.emplace(party, line.event->has_certificate_issue() ? "export" : "import");
  if (plan.history == History::kOnlyInFile) {
    issues_ = issues_ || line.event->has_certificate_issue();
    only_in_file_.emplace(line.number, event_certificate_number(*line.event));
    return;
  }
  in_file_.insert(text_at(plan.values, "id"));
  ++(plan.history == History::kMatching ? matching_ : differing_);
  if (plan.why == "receipt_recorded") ++recorded_receipts_;
  if (plan.history == History::kMatching && plan.comparison.uncompared.contains("usd")) ++unchecked_prices_;
}

void HistoryReport::find_missing(const prepare::TableLookup& tables) {
  is_ledger_listed_ =
      tables && std::ranges::all_of(flows_, [&](const auto& flow) {
        return read_missing(tables, absl::StrCat("before_connecting?participant=", flow.first, "&flow=", flow.second,
                                                 "&order=number&limit=", kHistoryPageRowsMax));
      });
}

bool HistoryReport::read_missing(const prepare::TableLookup& tables, std::string query) {
  for (int page = 0; page < kHistoryPagesMax; ++page) {
    const auto listed = prepare::read_table_page(tables, query);
    if (!listed || listed->is_stale) return false;
    for (const boost::json::object& row : listed->rows) {
      const std::string id = text_at(row, "number");
      if (row.contains("next") && !in_file_.contains(id) && !in_file_.contains(std::string(printed_number_of(id))))
        only_on_ledger_.push_back(row);
    }
    query = listed->next;
    if (query.empty()) return true;
  }
  return false;
}

void HistoryReport::add_to(boost::json::object& report) const {
  if (empty()) return;
  boost::json::array lines;
  for (const auto& [line, number] : only_in_file_) lines.emplace_back(line);
  boost::json::array ids;
  for (const boost::json::object& row : only_on_ledger_) ids.emplace_back(text_at(row, "number"));
  boost::json::array undrawn;
  for (auto [date, row] : undrawn_) {
    if (row.contains("write_off_date") && !row.contains("unclear_write_offs")) row["command"] = write_off_command(row);
    undrawn.emplace_back(std::move(row));
  }
  report["before_connecting"] = {{"matching", matching_},
                                 {"attested", attested_},
                                 {"differing", differing_},
                                 {"prices_not_compared", unchecked_prices_},
                                 {"only_in_file", std::move(lines)},
                                 {"only_on_ledger", is_ledger_listed_ ? boost::json::value(ids) : nullptr},
                                 {"not_taken_from_stock", std::move(undrawn)}};
}

void HistoryReport::print_undrawn(std::ostream& out) const {
  if (undrawn_.empty()) return;
  Table table({"number", "issued", ">carats", "fitting lots"}, kHistoryRowsShownMax);
  for (const auto& [date, row] : undrawn_) {
    const std::string lots = text_at(row, "opening_lots");
    table.add({text_at(row, "number"), date, text_at(row, "carats"), lots.empty() ? "not checked" : lots});
  }
  std::string commands;
  for (const auto& [date, row] : undrawn_ | std::views::take(kHistoryRowsShownMax))
    if (const std::string unclear = text_at(row, "unclear_write_offs"); !unclear.empty())
      absl::StrAppend(&commands, "  ", date, ": ", text_at(row, "number"), " may already be written off (",
                      printable(unclear),
                      "). To confirm that, undo the write-off, and enter one for each certificate.\n");
    else if (row.contains("write_off_date"))
      absl::StrAppend(&commands, "  ", date, ": ", printable(write_off_command(row)), "\n");
  table.print_section("These exports take nothing out of your opening stock, although their origin fits it:", out);
  out << "The ledger does not know when that stock was counted. Goods that left before the count need nothing.\n"
         "Goods that were counted and then left were not there when you connected, so your stock is too high.\n"
      << (commands.empty() ? "Removing them needs rules version 5. Until then, do not re-export those carats.\n"
                           : "Remove only those, each from the lot in which it was counted:\n" + commands);
}

void HistoryReport::print(std::ostream& out, bool is_dry_run) const {
  if (flows_.empty()) return print_undrawn(out);
  out << "\nCompared with what partners recorded before you connected:\n";
  FieldList fields;
  fields.add("rows that match", format_count(matching_));
  if (attested_ > 0)
    fields.add(is_dry_run ? "of these, to be attested" : "of these, attested now", format_count(attested_));
  fields.add("rows that conflict", format_count(differing_));
  fields.add("only in the file", format_count(only_in_file_.size()));
  fields.add("only on the ledger", is_ledger_listed_ ? format_count(only_on_ledger_.size())
                                                     : "not checked; run `kimberlite query before_connecting`");
  fields.print(out);
  if (unchecked_prices_ > 0)
    out << "The price was not compared in " << format_count(unchecked_prices_)
        << " of the matching rows, because it was encrypted only for the partner. Ask the partner for it.\n";
  if (unchecked_prices_ > 0 && attested_ > 0)
    out << "An attestation covers that price too. If it is wrong, run `kimberlite cert contest`.\n";
  if (recorded_receipts_ > 0)
    out << "The exporter recorded the receipt of " << format_count(recorded_receipts_)
        << " of the matching rows, so they add nothing to your stock.\nIf your opening stock lacks such goods, "
           "run `kimberlite confirm NUMBER --cause REASON` (from rules version 5).\n";

  Table in_file({">line", "number"}, kHistoryRowsShownMax);
  for (const auto& [line, number] : only_in_file_) in_file.add({std::to_string(line), number});
  in_file.print_section("Only in the file. The import treats these rows as usual:", out);
  if (issues_)
    out << "Issuing does not ship. For goods that have left, import their shipments, or run\n`kimberlite ship NUMBER "
           "--seal SEAL --ship-date DATE --late-cause REASON`.\n";
  Table on_ledger({"number", "partner", "issued", ">carats", "next"}, kHistoryRowsShownMax);
  for (const boost::json::object& row : only_on_ledger_) {
    on_ledger.add({text_at(row, "number"), text_at(row, "partner"), text_at(row, "issue_date"),
                   format_hundredths(prepare::figure_in(row, "weight_centicarats")), text_at(row, "next")});
  }
  on_ledger.print_section("Only on the ledger. Check whether your register has these under another number:", out);
  print_undrawn(out);
}

}  // namespace kimberlite::cli
