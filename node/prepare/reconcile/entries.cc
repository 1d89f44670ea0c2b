#include "node/prepare/reconcile/entries.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <utility>

#include "kimberlite/v1/recording.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "node/facts/phase.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/messages/event.h"
#include "proto/messages/schema.h"
#include "proto/text/message_json.h"

namespace kimberlite::prepare {
namespace {

using TableRow = boost::json::object;

constexpr std::size_t kEntryPageRows = 1'000;
/// The pages hold twice the rows of the largest file.
constexpr std::size_t kEntryPagesMax = 2'000;

/// The columns in which the tables keep one kind of entry.
struct EntryColumns {
  std::string_view action;
  const char* list;   ///< The query, up to the party's code.
  const char* order;  ///< An indexed time that is about the entry's date, or later.
  const char* day;
  const char* time;  ///< The time of entry, which stands in for a date that older rules versions did not store.
  const char* weight;
  const char* trader;
  const char* partner;
  const char* office;
};

// clang-format off
constexpr auto kEntryColumns = std::to_array<EntryColumns>({
    {"cert.issue", "certificates?exporter=", "issued", "issue_date", "issued",
     "weight_centicarats", "exporter_trader", "importer", "issuing_body"},
    {"cert.ship", "certificates?exporter=", "issued", "ship_date", "shipped",
     "weight_centicarats", "exporter_trader", "importer", "issuing_body"},
    {"cert.record", "certificates?importer=", "issued", "issue_date", "issued",
     "weight_centicarats", "importer_trader", "exporter", "recording_body"},
    {"receipt.confirm", "certificates?importer=", "received", "receipt_date", "received",
     "received_centicarats", "importer_trader", "exporter", "receiving_body"},
    {"receipt.record", "certificates?exporter=", "issued", "receipt_date", "received",
     "received_centicarats", "exporter_trader", "importer", "issuing_body"},
    {kWriteOffAction, "write_offs?participant=", "write_off_date", "write_off_date", "entered",
     "weight_centicarats", "trader", "", "body"},
});
// clang-format on

std::int32_t day_in(const TableRow& row, const char* column) {
  return parse_date(text_at(row, column).substr(0, std::string_view("2027-01-31").size())).value_or(0);
}

/// A replacement stands for the row of the lost certificate, so it is no entry of its own.
bool has_entry(const TableRow& row, const EntryColumns& columns) {
  if (day_in(row, columns.time) == 0 || text_at(row, columns.office).empty()) return false;
  if (columns.action == kWriteOffAction) return true;
  if (facts::is_in_phase(text_at(row, "state"), {facts::kUnused})) return false;
  if (columns.action == "receipt.record") return text_at(row, "receipt_vouched_by") == "exporter_only";
  return columns.action == "receipt.confirm" || text_at(row, "replaces").empty();
}

Entry entry_in(const TableRow& row, const EntryColumns& columns) {
  const std::int32_t day = day_in(row, columns.day);
  return {.action = std::string(columns.action),
          .id = text_at(row, columns.action == kWriteOffAction ? "id" : "number"),
          .day = day != 0 ? day : day_in(row, columns.time),
          .weight_centicarats = figure_in(row, columns.weight),
          .trader = text_at(row, columns.trader),
          .partner = text_at(row, columns.partner),
          .detail = text_at(row, "kind"),
          .office = text_at(row, columns.office),
          .is_undone = figure_in(row, "cancelled") != 0};
}

}  // namespace

std::optional<Entry> entry_of(const v1::Event& event) {
  const std::string action(event_name(event));
  const auto receipt = [&](const auto& one) {
    return Entry{action, one.number(), one.receipt_day(), one.weight_centicarats()};
  };
  if (const v1::CertificateIssue& one = event.certificate_issue(); event.has_certificate_issue())
    return Entry{action,        one.number(), one.issue_day(), one.weight_centicarats(), one.exporter_trader(),
                 one.importer()};
  if (event.has_certificate_ship())
    return Entry{action, event.certificate_ship().number(), event.certificate_ship().ship_day()};
  if (event.has_receipt_confirm()) return receipt(event.receipt_confirm());
  if (v1::ReceiptRecordPrinted one; event.other().UnpackTo(&one)) return receipt(one);
  if (v1::CertificateRecordPrinted one; event.other().UnpackTo(&one))
    return Entry{action, one.number(), one.issue_day(), one.weight_centicarats(), one.importer_trader()};
  if (const v1::ReceiptSupplement& one = event.receipt_supplement(); event.has_receipt_supplement())
    return Entry{action, one.number(), one.receipt_day(), one.weight_centicarats(), {}, {}, one.id()};
  v1::StockWriteOff one;
  if (!event.other().UnpackTo(&one)) return std::nullopt;
  const std::string kind = text_at(message_to_json(one), "kind");
  return Entry{action, one.id(), one.write_off_day(), one.weight_centicarats(), one.trader(), {}, kind};
}

boost::json::object to_json(const Entry& entry) {
  return {{"id", entry.id},
          {"action", entry.action},
          {"date", entry.day == 0 ? "" : format_date(entry.day)},
          {"carats", format_hundredths(entry.weight_centicarats)},
          {"trader", entry.trader},
          {"partner", entry.partner}};
}

boost::json::value missing_to_json(const std::optional<std::vector<Entry>>& entries) {
  if (!entries) return nullptr;
  boost::json::array list;
  for (const Entry& entry : *entries) list.push_back(to_json(entry));
  return list;
}

Entry entry_from_json(const boost::json::object& object) {
  return {text_at(object, "action"), text_at(object, "id"),
          day_in(object, "date"),    parse_hundredths(text_at(object, "carats")).value_or(0),
          text_at(object, "trader"), text_at(object, "partner")};
}

std::string describe(const Entry& entry) {
  return absl::StrCat(entry.id, " (", format_hundredths(entry.weight_centicarats), " ct, ", format_date(entry.day),
                      ")");
}

bool list_entries(const Lookups& lookups, const std::string& party, std::string_view action,
                  const std::function<std::int32_t(Entry)>& visit) {
  const EntryColumns& columns = *std::ranges::find(kEntryColumns, action, &EntryColumns::action);
  std::string query = absl::StrCat(columns.list, party, "&order=-", columns.order, "&limit=", kEntryPageRows);
  const std::string table = query.substr(0, query.find('?') + 1);
  std::int32_t needed_day = 0;
  for (std::size_t pages = 0; pages < kEntryPagesMax && query.starts_with(table); ++pages) {
    const auto page = read_table_page(lookups.stock, query, lookups.height);
    if (!page || page->is_stale) return false;
    for (const TableRow& row : page->rows)
      if (has_entry(row, columns)) needed_day = visit(entry_in(row, columns));
    if (page->next.empty() || page->rows.empty() || day_in(page->rows.back(), columns.order) < std::max(needed_day, 1))
      return true;
    query = page->next;
  }
  return false;
}

std::int32_t month_start_of(std::int32_t day) {
  const std::chrono::year_month_day date{std::chrono::sys_days{std::chrono::days{day}}};
  return day + 1 - static_cast<std::int32_t>(static_cast<unsigned>(date.day()));
}

}  // namespace kimberlite::prepare
