#include "node/prepare/warnings/write_off_warnings.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "kimberlite/v1/stock.pb.h"
#include "node/facts/stock_statements.h"
#include "node/ledger/transaction.h"
#include "node/prepare/reconcile/entries.h"
#include "node/prepare/rows/write_off_rows.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"

namespace kimberlite::prepare {
namespace {

/// Returns in how many of date, trader, kind and weight the two differ, and then by how many centicarats.
std::pair<int, std::int64_t> distance_between(const Entry& one, const Entry& other) {
  const int differences = (one.day == other.day ? 0 : 1) + (one.trader == other.trader ? 0 : 1) +
                          (one.detail == other.detail ? 0 : 1) +
                          (one.weight_centicarats == other.weight_centicarats ? 0 : 1);
  // The rules have not checked the new weight yet.
  return {differences, std::abs(std::max<std::int64_t>(one.weight_centicarats, 0) - other.weight_centicarats)};
}

/// A newcomer corrects its opening stock once for each shipment, all on one day. With equal weights, the other number
/// could be a typing error.
bool settles_other_shipment(const v1::StockWriteOff& entry, const v1::WriteOffRecord& record) {
  if (entry.kind() != v1::WRITE_OFF_KIND_NEVER_THERE || entry.weight_centicarats() == record.weight_centicarats())
    return false;
  const std::set<std::string> own = facts::numbers_in_cause(entry.cause());
  const std::set<std::string> other = facts::numbers_in_cause(record.cause());
  return !own.empty() && !other.empty() && std::ranges::find_first_of(own, other) == own.end();
}

}  // namespace

std::optional<EventWarning> similar_write_off_warning(const StateReader& state, const Lookups& lookups,
                                                      const SigningParty& signer, const v1::Event& event) {
  v1::StockWriteOff write_off;
  if (!event.other().UnpackTo(&write_off) || signer.party.empty()) return std::nullopt;
  const Entry own = entry_of(event).value();
  std::vector<Entry> similar;
  const auto visit = [&](Entry entry) {
    if (!entry.is_undone && distance_between(own, entry).first <= 1) similar.push_back(std::move(entry));
    return previous_month_start(own.day);
  };
  if (!list_entries(lookups, signer.party, kWriteOffAction, visit))
    return make_warning("write_off_unchecked",
                        "The earlier write-offs could not be read. Check that this one repeats none of them.");
  // The rules refuse the entry, so it cannot count twice.
  if (std::ranges::count(similar, own.id, &Entry::id) > 0) return std::nullopt;
  std::ranges::sort(similar, {},
                    [&](const Entry& entry) { return std::tuple(distance_between(own, entry), -entry.day, entry.id); });
  for (const Entry& entry : similar) {
    const auto record = ledger::Transaction(state).find<v1::WriteOffRecord>(entry.id);
    if (!record || record->cancelled() || settles_other_shipment(write_off, *record)) continue;
    return EventWarning{
        "write_off_similar",
        {{"id", entry.id}, {"carats", format_hundredths(entry.weight_centicarats)}, {"date", format_date(entry.day)}},
        absl::StrCat("The similar write-off ", describe(entry),
                     " is already recorded, and both will count. If they are the same goods, do not sign, or ",
                     advice_to_undo(*record, signer.ledger_time), ".")};
  }
  return std::nullopt;
}

}  // namespace kimberlite::prepare
