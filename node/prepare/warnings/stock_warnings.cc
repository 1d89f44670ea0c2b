#include "node/prepare/warnings/stock_warnings.h"

#include <absl/strings/str_join.h>
#include <google/protobuf/util/message_differencer.h>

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
#include "node/prepare/stock/write_offs.h"
#include "node/prepare/warnings/amendment_draft.h"
#include "node/prepare/warnings/event_check.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/base/formats.h"

namespace kimberlite::prepare {
namespace {

/// Returns true if a correction only repeats a lot that an earlier allocation chose for the same or an earlier date.
bool keeps_allocated_lot(const EventCheck& check, const std::string& lot) {
  const auto& draft = check.draft;
  return draft && draft->before.allocated() && draft->after.allocated() &&
         draft->after.issue_day() >= draft->before.issue_day() &&
         std::ranges::count(draft->before.sources(), lot, &v1::Source::number) > 0;
}

/// `entry` is the English name of what draws from the sources on `day`.
void warn_of_later_sources(const EventCheck& check, const ledger::Sources& sources, std::int32_t day,
                           std::string_view name, std::string_view entry) {
  for (const v1::Source& source : sources) {
    const auto lot = facts::find_stock_lot(check.state, source.number());
    if (day == 0 || !lot || !lot->day || *lot->day <= day || source.weight_centicarats() == 0 ||
        keeps_allocated_lot(check, lot->id))
      continue;
    check.warn(name,
               ledger::concat({"The source {source} was received on {date}, after the date of this ", entry,
                               ". Check the date and the source."}),
               {{"source", lot->id}, {"date", format_date(*lot->day)}});
  }
}

/// An allocation has left later supplements out, unless it empties the lot.
void warn_of_later_supplements(const EventCheck& check, const ledger::Sources& sources, std::int32_t day,
                               bool is_allocated) {
  for (const v1::Source& source : sources) {
    if (day == 0 || !is_certificate_id(source.number())) continue;
    const auto import = check.records.find<v1::CertificateRecord>(source.number());
    if (!import) continue;
    const facts::StockLot lot = facts::stock_lot(*import);
    std::vector<std::int32_t> later;
    for (const TimeMs time : facts::undated_supplements_after(*import, day)) later.push_back(day_of(time));
    for (const v1::Delivery& delivery : import->deliveries())
      if (delivery.receipt_day() > day) later.push_back(delivery.receipt_day());
    if (later.empty() || lot.day > day || (is_allocated && source.weight_centicarats() < lot.remaining)) continue;
    check.warn(
        "used_before_supplement",
        "Part of {source} was added on {date}, after the date of this entry. Check that enough had arrived before.",
        {{"source", lot.id}, {"date", format_date(std::ranges::min(later))}});
  }
}

bool draws_earlier_or_differently(const AmendmentDraft& draft) {
  return draft.after.issue_day() < draft.before.issue_day() ||
         !std::ranges::equal(draft.before.sources(), draft.after.sources(),
                             google::protobuf::util::MessageDifferencer::Equals);
}

void warn_before_write_off(const EventCheck& check, const v1::StockWriteOff& event) {
  const std::string first = content_id(check.party, event);
  if (event.id().starts_with(first + "-") && !check.records.find<v1::WriteOffRecord>(event.id()))
    check.warn("write_off_undone",
               "The same write-off was entered as {id} and then undone. Enter it again only if it was right after all.",
               {{"id", first}});
  warn_of_other_owners(check.state, event.trader(), event.sources(), check.warnings);
  warn_of_later_supplements(check, event.sources(), event.write_off_day(), event.allocated());
}

/// The state does not list the entries that draw from an import, so their dates cannot be compared.
void warn_of_later_receipt(const EventCheck& check, const v1::CorrectReceipt& event) {
  const auto certificate = check.certificate();
  if (!certificate) return;
  const v1::Delivery* delivery = ledger::find_delivery(*certificate, event.supplement());
  if (event.receipt_day() <= (delivery != nullptr ? delivery->receipt_day() : facts::stock_lot(*certificate).day))
    return;
  const std::int64_t used = ledger::used_centicarats(*certificate);
  if (used == 0) return;
  check.warn("used_receipt_redated",
             "{carats} ct of this import are already re-exported or written off. Check that none of those entries is "
             "dated before {date}.",
             {{"carats", format_hundredths(used)}, {"date", format_date(event.receipt_day())}});
}

/// The id of an imported supplement derives from its content, so the rules accept an edited row as another delivery.
void warn_of_earlier_supplement(const EventCheck& check, const v1::ReceiptSupplement& event) {
  const auto certificate = check.certificate();
  if (!certificate || certificate->supplements().empty() ||
      std::ranges::count(certificate->supplements(), event.id()) > 0)
    return;
  check.warn("further_supplement",
             "The {carats} ct received so far already include an additional delivery. Check that this is another one, "
             "because both will count.",
             {{"carats", format_hundredths(certificate->received_centicarats())}});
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
  warnings.push_back(make_warning(
      "other_traders_lots",
      "{carats} ct are taken from lots that other traders imported ({owners}). Check that {trader} bought such goods, "
      "because the ledger does not record domestic sales.",
      {{"trader", trader}, {"carats", format_hundredths(weight)}, {"owners", absl::StrJoin(others, ", ")}}));
}

void add_named_source_warnings(const EventCheck& check) {
  const auto check_dates = [&](const auto& reexport) {
    warn_of_later_sources(check, reexport.sources(), reexport.issue_day(), "reexported_before_receipt", "re-export");
  };
  check_dates(check.event.certificate_issue());
  if (v1::CorrectCertificate details; check.unpack(details)) check_dates(details);
  if (v1::StockWriteOff entry; check.unpack(entry))
    warn_of_later_sources(check, entry.sources(), entry.write_off_day(), "written_off_before_receipt", "write-off");
}

void add_stock_warnings(const EventCheck& check) {
  const v1::CertificateIssue& issue = check.event.certificate_issue();
  const auto& draft = check.draft;
  if (issue.allocated()) warn_of_other_owners(check.state, issue.exporter_trader(), issue.sources(), check.warnings);
  if (draft && draft->after.allocated())
    warn_of_other_owners(check.state, draft->after.exporter_trader(), draft->after.sources(), check.warnings);
  warn_of_later_supplements(check, issue.sources(), issue.issue_day(), issue.allocated());
  if (draft && draws_earlier_or_differently(*draft))
    warn_of_later_supplements(check, draft->after.sources(), draft->after.issue_day(), false);
  if (v1::CorrectReceipt receipt; check.unpack(receipt)) warn_of_later_receipt(check, receipt);
  if (check.event.has_receipt_supplement()) warn_of_earlier_supplement(check, check.event.receipt_supplement());
  if (v1::StockWriteOff write_off; check.unpack(write_off)) warn_before_write_off(check, write_off);
}

}  // namespace kimberlite::prepare
