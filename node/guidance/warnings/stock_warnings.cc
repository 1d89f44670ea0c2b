#include "node/guidance/warnings/stock_warnings.h"

#include <absl/strings/str_join.h>

#include <algorithm>
#include <cstdint>
#include <set>

#include "kimberlite/v1/stock.pb.h"
#include "node/guidance/stock/lot.h"
#include "node/guidance/stock/write_offs.h"
#include "node/guidance/warnings/amendment_draft.h"
#include "node/ledger/certificate/sources.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/amounts.h"
#include "node/ledger/transaction.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"

namespace kimberlite::guidance {
namespace {

void warn_of_other_owners(const StateReader& state, const std::string& trader, const ledger::Sources& sources,
                          std::vector<EventWarning>& warnings) {
  if (trader.empty()) return;
  std::set<std::string> others;
  std::int64_t weight = 0;
  for (const v1::Source& source : sources) {
    const auto lot = find_stock_lot(state, source.number());
    if (!lot || lot->owner.empty() || lot->owner == trader || !ledger::require_weight(source.weight_centicarats()))
      continue;
    others.insert(lot->owner);
    weight = std::min(weight + source.weight_centicarats(), ledger::kWeightMaxCenticarats);
  }
  if (others.empty()) return;
  const std::string carats = format_hundredths(weight);
  const std::string owners = absl::StrJoin(others, ", ");
  warnings.push_back(
      {"other_traders_lots",
       {{"trader", trader}, {"carats", carats}, {"owners", owners}},
       ledger::concat({carats, " ct are taken from lots that other traders imported (", owners, "). Check that ",
                       trader, " bought such goods, because the ledger does not record domestic sales."})});
}

void warn_before_write_off(const StateReader& state, const v1::StockWriteOff& event, const std::string& party,
                           std::vector<EventWarning>& warnings) {
  const std::string first = content_id(party, event);
  if (event.id().starts_with(first + "-") && !ledger::Transaction(state).find<v1::WriteOffRecord>(event.id()))
    warnings.push_back({"write_off_undone",
                        {{"id", first}},
                        ledger::concat({"The same write-off was entered as ", first,
                                        " and then undone. Enter it again only if it was right after all."})});
  warn_of_other_owners(state, event.trader(), event.sources(), warnings);
  for (const v1::Source& source : event.sources()) {
    const auto lot = find_stock_lot(state, source.number());
    if (!lot || !lot->day || *lot->day <= event.write_off_day()) continue;
    const std::string date = format_date(*lot->day);
    warnings.push_back({"written_off_before_receipt",
                        {{"source", lot->id}, {"date", date}},
                        ledger::concat({"The source ", lot->id, " was received on ", date,
                                        ", after the date of this write-off. Check the date and the source."})});
  }
}

}  // namespace

void add_stock_warnings(const StateReader& state, const v1::Event& event, const std::string& party,
                        std::vector<EventWarning>& warnings) {
  if (const v1::CertificateIssue& issue = event.certificate_issue(); issue.allocated())
    warn_of_other_owners(state, issue.exporter_trader(), issue.sources(), warnings);
  if (const auto draft = amendment_draft(state, event); draft && draft->after.allocated())
    warn_of_other_owners(state, draft->after.exporter_trader(), draft->after.sources(), warnings);
  if (v1::StockWriteOff write_off; event.other().UnpackTo(&write_off))
    warn_before_write_off(state, write_off, party, warnings);
}

}  // namespace kimberlite::guidance
