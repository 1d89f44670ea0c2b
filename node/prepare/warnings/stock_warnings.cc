#include "node/prepare/warnings/stock_warnings.h"

#include <absl/strings/str_join.h>

#include <algorithm>
#include <cstdint>
#include <set>
#include <string_view>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "node/facts/stock_lot.h"
#include "node/ledger/certificate/deliveries.h"
#include "node/ledger/certificate/sources.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/amounts.h"
#include "node/ledger/stock/balances.h"
#include "node/ledger/transaction.h"
#include "node/prepare/stock/write_offs.h"
#include "node/prepare/warnings/amendment_draft.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/base/formats.h"

namespace kimberlite::prepare {
namespace {

/// `entry` is the English name of what draws from the sources on `day`. An allocation takes later lots on purpose.
void warn_of_later_sources(const StateReader& state, const ledger::Sources& sources, std::int32_t day,
                           std::string_view name, std::string_view entry, std::vector<EventWarning>& warnings) {
  for (const v1::Source& source : sources) {
    const auto lot = facts::find_stock_lot(state, source.number());
    if (day == 0 || !lot || !lot->day || *lot->day <= day) continue;
    const std::string date = format_date(*lot->day);
    warnings.push_back({name,
                        {{"source", lot->id}, {"date", date}},
                        ledger::concat({"The source ", lot->id, " was received on ", date, ", after the date of this ",
                                        entry, ". Check the date and the source."})});
  }
}

/// An allocation has left later supplements out, unless it empties the lot.
void warn_of_later_supplements(const StateReader& state, const ledger::Sources& sources, std::int32_t day,
                               bool is_allocated, std::vector<EventWarning>& warnings) {
  for (const v1::Source& source : sources) {
    if (day == 0 || !is_certificate_id(source.number())) continue;
    const auto import = ledger::Transaction(state).find<v1::CertificateRecord>(source.number());
    if (!import) continue;
    const facts::StockLot lot = facts::stock_lot(*import);
    std::vector<std::int32_t> later;
    for (const TimeMs time : facts::undated_supplements_after(*import, day)) later.push_back(day_of(time));
    for (const v1::Delivery& delivery : import->deliveries())
      if (delivery.receipt_day() > day) later.push_back(delivery.receipt_day());
    if (later.empty() || lot.day > day || (is_allocated && source.weight_centicarats() < lot.remaining)) continue;
    const std::string date = format_date(std::ranges::min(later));
    warnings.push_back({"used_before_supplement",
                        {{"source", lot.id}, {"date", date}},
                        ledger::concat({"Part of ", lot.id, " was added on ", date,
                                        ", after the date of this entry. Check that enough had arrived before."})});
  }
}

bool draws_earlier_or_differently(const AmendmentDraft& draft) {
  const auto is_same = [](const v1::Source& a, const v1::Source& b) {
    return a.number() == b.number() && a.weight_centicarats() == b.weight_centicarats();
  };
  return draft.after.issue_day() < draft.before.issue_day() ||
         !std::ranges::equal(draft.before.sources(), draft.after.sources(), is_same);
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
  warn_of_later_supplements(state, event.sources(), event.write_off_day(), event.allocated(), warnings);
  if (!event.allocated())
    warn_of_later_sources(state, event.sources(), event.write_off_day(), "written_off_before_receipt", "write-off",
                          warnings);
}

/// The state does not list the entries that draw from an import, so their dates cannot be compared.
void warn_of_later_receipt(const StateReader& state, const v1::CorrectReceipt& event,
                           std::vector<EventWarning>& warnings) {
  const auto certificate = ledger::Transaction(state).find<v1::CertificateRecord>(event.number());
  if (!certificate) return;
  const v1::Delivery* delivery = ledger::find_delivery(*certificate, event.supplement());
  if (event.receipt_day() <= (delivery != nullptr ? delivery->receipt_day() : facts::stock_lot(*certificate).day))
    return;
  const std::int64_t used = ledger::used_centicarats(*certificate);
  if (used == 0) return;
  const std::string carats = format_hundredths(used);
  const std::string date = format_date(event.receipt_day());
  warnings.push_back({"used_receipt_redated",
                      {{"carats", carats}, {"date", date}},
                      ledger::concat({carats, " ct of this import are already re-exported or written off. ",
                                      "Check that none of those entries is dated before ", date, "."})});
}

/// The id of an imported supplement derives from its content, so the rules accept an edited row as another delivery.
void warn_of_earlier_supplement(const StateReader& state, const v1::ReceiptSupplement& event,
                                std::vector<EventWarning>& warnings) {
  const auto certificate = ledger::Transaction(state).find<v1::CertificateRecord>(event.number());
  if (!certificate || certificate->supplements().empty() ||
      std::ranges::count(certificate->supplements(), event.id()) > 0)
    return;
  const std::string carats = format_hundredths(certificate->received_centicarats());
  warnings.push_back({"further_supplement",
                      {{"carats", carats}},
                      ledger::concat({"The ", carats, " ct received so far already include an additional delivery. ",
                                      "Check that this is another one, because both will count."})});
}

}  // namespace

void warn_of_other_owners(const StateReader& state, const std::string& trader, const ledger::Sources& sources,
                          std::vector<EventWarning>& warnings) {
  if (trader.empty()) return;
  std::set<std::string> others;
  std::int64_t weight = 0;
  for (const v1::Source& source : sources) {
    const auto lot = facts::find_stock_lot(state, source.number());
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

void add_stock_warnings(const StateReader& state, const v1::Event& event, const std::string& party,
                        std::vector<EventWarning>& warnings) {
  const v1::CertificateIssue& issue = event.certificate_issue();
  const auto draft = amendment_draft(state, event);
  if (issue.allocated()) warn_of_other_owners(state, issue.exporter_trader(), issue.sources(), warnings);
  if (draft && draft->after.allocated())
    warn_of_other_owners(state, draft->after.exporter_trader(), draft->after.sources(), warnings);
  const auto check_dates = [&](const auto& reexport) {
    if (!reexport.allocated())
      warn_of_later_sources(state, reexport.sources(), reexport.issue_day(), "reexported_before_receipt", "re-export",
                            warnings);
  };
  check_dates(issue);
  warn_of_later_supplements(state, issue.sources(), issue.issue_day(), issue.allocated(), warnings);
  if (draft && draws_earlier_or_differently(*draft))
    warn_of_later_supplements(state, draft->after.sources(), draft->after.issue_day(), false, warnings);
  if (v1::CorrectCertificate details; event.other().UnpackTo(&details)) check_dates(details);
  if (v1::CorrectReceipt receipt; event.other().UnpackTo(&receipt)) warn_of_later_receipt(state, receipt, warnings);
  if (event.has_receipt_supplement()) warn_of_earlier_supplement(state, event.receipt_supplement(), warnings);
  if (v1::StockWriteOff write_off; event.other().UnpackTo(&write_off))
    warn_before_write_off(state, write_off, party, warnings);
}

}  // namespace kimberlite::prepare
