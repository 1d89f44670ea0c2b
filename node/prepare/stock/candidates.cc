#include "node/prepare/stock/candidates.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <boost/json.hpp>
#include <tuple>

#include "kimberlite/v1/stock.pb.h"
#include "node/ledger/lookups/amounts.h"
#include "node/ledger/state_key.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"
#include "proto/text/message_json.h"

namespace kimberlite::prepare {
namespace {

/// One page covers the most sources that an event can have.
constexpr std::size_t kStockPageRows = 300;
/// The most pages of one search, and the number of pages at which the cache is cleared.
constexpr std::size_t kStockPagesMax = 2'000;
/// A late entry is compared with about this many others.
constexpr std::size_t kComparedEntriesMax = 1'000;

std::unexpected<Error> stock_unreadable() {
  return fail(Reason::UNAVAILABLE, "allocated",
              "no lots were chosen, because the node's table of stock is unavailable or behind the ledger",
              "Try again in a minute, use another node, or name the sources.");
}

std::string origins_within(ledger::OriginSet origins) {
  if (origins.has_unknown) origins.known.emplace("unknown");
  return "&origins_within=" + absl::StrJoin(origins.known, ",");
}

std::string stock_query(const LotSearch& search) {
  std::string query = "stock?participant=" + search.participant;
  if (search.is_declared) query += "&vouched_by=opening_stock";
  if (!search.owner.empty()) absl::StrAppend(&query, "&owner=", search.owner);
  // The index needs exactly one condition on the origins, even if its list is empty.
  if (search.origins.empty())
    absl::StrAppend(&query, "&not_from=", absl::StrJoin(search.skipped_origins, ","));
  else
    query += origins_within(search.origins.without({search.skipped_origins, false}));
  if (search.remaining_min > 0) absl::StrAppend(&query, "&left_centicarats.from=", search.remaining_min);
  if (search.skips_frozen) query += "&frozen=0";
  return query;
}

}  // namespace

void StockCandidates::require_height(std::uint64_t height) {
  if (height <= height_) return;
  height_ = height;
  entries_.clear();
  listings_.clear();
  cached_pages_ = 0;
}

void StockCandidates::note_changes(const StateChanges& changes) {
  for (const auto& [key, value] : changes) {
    const auto note_entry = [&](const std::string& participant, const std::string& trader, std::int32_t day) {
      for (const std::string& owner : {trader, std::string()})
        entries_[{participant, owner}].keys_by_day[day].insert(key);
    };
    if (key.starts_with(ledger::key_of<v1::LotRecord>())) {
      if (v1::LotRecord lot; lot.ParseFromString(value)) note_lot(facts::stock_lot(lot));
    } else if (key.starts_with(ledger::key_of<v1::CertificateRecord>())) {
      v1::CertificateRecord record;
      if (record.ParseFromString(value)) note_lot(facts::stock_lot(record));
      if (record.allocated()) note_entry(record.exporter(), record.exporter_trader(), record.issue_day());
    } else if (key.starts_with(ledger::key_of<v1::WriteOffRecord>())) {
      if (v1::WriteOffRecord record; record.ParseFromString(value) && record.allocated())
        note_entry(record.participant(), record.trader(), record.write_off_day());
    }
  }
}

void StockCandidates::note_lot(facts::StockLot lot) {
  changed_open_.erase({std::exchange(changed_days_[lot.id], lot.day), lot.id});
  Position position(lot.day, lot.id);
  if (lot.remaining > 0) changed_open_.emplace(std::move(position), std::move(lot));
}

Result<std::vector<boost::json::object>> StockCandidates::rows(const std::string& query) const {
  if (auto page = read_table_page(tables_, query, height_)) return std::move(page->rows);
  return stock_unreadable();
}

Result<std::list<facts::StockLot>> StockCandidates::next_page(const LotSearch& search, Listing& listing) {
  if (listing.pages == kStockPagesMax || !listing.next.starts_with("stock?")) return stock_unreadable();
  const auto page = read_table_page(tables_, listing.next, height_);
  if (!page) return stock_unreadable();
  std::list<facts::StockLot> lots;
  for (const boost::json::object& row : page->rows) {
    if ((text_at(row, "vouched_by") == "opening_stock") != search.is_declared) continue;
    facts::StockLot lot{
        .id = text_at(row, "source"), .holder = search.participant, .remaining = figure_in(row, "left_centicarats")};
    const auto day = parse_date(text_at(row, "received_date"));
    if (!is_holder_code(lot.id) || (!search.is_declared && !day)) return stock_unreadable();
    if (!search.is_declared) lot.day = *day;
    lots.push_back(std::move(lot));
  }
  listing.next = page->next;
  ++listing.pages;
  ++cached_pages_;
  return lots;
}

Result<void> StockCandidates::for_each(const LotSearch& search,
                                       const std::function<bool(const facts::StockLot&)>& visit) {
  if (cached_pages_ >= kStockPagesMax) {
    listings_.clear();
    cached_pages_ = 0;
  }
  const std::string query = absl::StrCat(
      stock_query(search), "&order=", search.is_declared ? "source" : "received_date", "&limit=", kStockPageRows);
  Listing& listing = listings_.try_emplace(query, Listing{.next = query}).first->second;
  auto listed = listing.lots.begin();
  auto changed = changed_open_.begin();
  for (;;) {
    const bool has_listed = listed != listing.lots.end();
    if (!has_listed && !listing.next.empty()) {
      TRY_ASSIGN(std::list<facts::StockLot> page, next_page(search, listing));
      if (!page.empty()) listed = page.begin();
      listing.lots.splice(listing.lots.end(), page);
    } else if (has_listed && changed_days_.contains(listed->id)) {
      listed = listing.lots.erase(listed);
    } else if (changed != changed_open_.end() &&
               (!has_listed || std::tie(changed->second.day, changed->second.id) < std::tie(listed->day, listed->id))) {
      const facts::StockLot& lot = (changed++)->second;
      if (search.is_declared && lot.day) return {};
      const bool is_sought = (search.is_declared || lot.day) && (search.owner.empty() || lot.owner == search.owner);
      if (is_sought && !visit(lot)) return {};
    } else if (!has_listed || !visit(*listed++)) {
      return {};
    }
  }
}

Result<std::int64_t> StockCandidates::stock_at_most(const std::string& participant,
                                                    const ledger::OriginSet& origins) const {
  TRY_ASSIGN(const auto sums, rows(absl::StrCat("stock_balances?participant=", participant,
                                                origins.empty() ? "" : origins_within(origins), "&sums=")));
  if (sums.empty()) return stock_unreadable();
  std::int64_t total = figure_in(sums.front(), "left_centicarats");
  for (const auto& [position, lot] : changed_open_)
    total = std::min(total + lot.remaining, ledger::kWeightMaxCenticarats);
  return total;
}

std::int64_t StockCandidates::added_after(const v1::CertificateRecord& import, std::int32_t day) const {
  std::int64_t weight = 0;
  for (const v1::Delivery& delivery : import.deliveries())
    if (delivery.receipt_day() > day) weight += delivery.weight_centicarats();
  const std::size_t expected = facts::undated_supplements_after(import, day).size();
  if (expected == 0) return weight;
  const auto page = rows(absl::StrCat("supplements?number=", import.number(), "&limit=", kStockPageRows));
  if (!page) return import.received_centicarats();
  std::size_t found = 0;
  for (const boost::json::object& row : *page) {
    const auto time = parse_time(text_at(row, "at"));
    if (parse_date(text_at(row, "receipt_date")) || (time && !facts::is_after_local_day(*time, day))) continue;
    ++found;
    weight = std::min(weight + figure_in(row, "weight_centicarats"), import.received_centicarats());
  }
  // The tables also omit supplements that a correction merged into the first delivery.
  const bool are_merged = import.receipt_corrections() > 0 && !changed_days_.contains(import.number());
  return found >= expected || are_merged ? weight : import.received_centicarats();
}

Result<std::set<std::string>> StockCandidates::entries_since(const LotSearch& search, std::int32_t day) {
  Entries& entries = entries_[{search.participant, search.owner}];
  const auto list = [&](const std::string& prefix, std::string query, const char* trader,
                        const char* date) -> Result<void> {
    if (!search.owner.empty()) absl::StrAppend(&query, "&", trader, "=", search.owner);
    TRY_ASSIGN(const auto page,
               rows(absl::StrCat(query, "&allocated=1&order=-", date, "&limit=", kComparedEntriesMax)));
    for (const boost::json::object& row : page)
      entries.keys_by_day[parse_date(text_at(row, date)).value_or(0)].insert(prefix + text_at(row, "key"));
    return {};
  };
  if (!entries.listed_from || day < *entries.listed_from) {
    TRY(list(ledger::key_of<v1::CertificateRecord>(),
             absl::StrCat("certificates?exporter=", search.participant, "&issued.from=", format_date(day)),
             "exporter_trader", "issue_date"));
    TRY(list(ledger::key_of<v1::WriteOffRecord>(),
             absl::StrCat("write_offs?participant=", search.participant, "&entered.from=", format_date(day)), "trader",
             "write_off_date"));
    entries.listed_from = day;
  }
  std::set<std::string> keys;
  for (const auto& [date, of_day] : entries.keys_by_day) {
    if ((keys.empty() && date <= day) || keys.size() >= kComparedEntriesMax) break;
    keys.insert(of_day.begin(), of_day.end());
  }
  return keys;
}

bool StockCandidates::exports_production(const std::string& participant, std::int32_t today) {
  constexpr std::int32_t kYearDays = 365;
  if (!exports_production_.contains(participant)) {
    const auto page =
        rows(absl::StrCat("certificates?exporter=", participant,
                          "&basis=production&issued.from=", format_date(today - kYearDays), "&order=-issued&limit=1"));
    exports_production_[participant] = !page || !page->empty();
  }
  return exports_production_.at(participant);
}

}  // namespace kimberlite::prepare
