#include "node/prepare/rows/row_planner.h"

#include <algorithm>
#include <optional>

#include "node/facts/rules_view.h"
#include "node/ledger/transaction.h"
#include "node/prepare/completion.h"
#include "node/prepare/on_ledger.h"
#include "node/prepare/rows/acknowledged_rows.h"

namespace kimberlite::prepare {
namespace {

/// Returns a rejection if a correction has changed the row's entry. The row is not sent again, so no refusal would
/// reveal that.
std::optional<RowPlan> amended_since_sent(const StateReader& state, const ListedEvent& row) {
  const EarlierEvent earlier = find_on_ledger(state, row.event, row.party, row.typed);
  if (earlier.remedy.empty()) return std::nullopt;
  const auto certificate = ledger::Transaction(state).find<v1::CertificateRecord>(earlier.id);
  if (!certificate || certificate->last_correction().empty()) return std::nullopt;
  // The certificate has only the sums of a receipt and its supplements.
  if (row.event.has_receipt_confirm() && !certificate->supplements().empty()) return std::nullopt;
  return RowPlan{RowPlan::Step::kReject, {Reason::WRONG_STATE, "", earlier.explain("")}};
}

std::string acknowledgement_key(const ListedEvent& row) {
  return row.party + " " + row.event.receipt_acknowledge().number();
}

}  // namespace

void RowPlanner::announce(const v1::Event& event) {
  recorded_.announce(event);
  corrected_.announce(event);
  write_offs_.announce(event);
}

RowPlan RowPlanner::plan(const LedgerView& ledger, const ListedEvent& row, const RowFacts& stated,
                         std::span<const std::string> despite) {
  RowPlan result = plan_row(ledger.revealed, ledger.now, row.party, row.event, stated);
  undrawn_.mark(ledger.visible, row.party, row.event, result);
  if (result.step == RowPlan::Step::kHold && std::ranges::count(despite, result.why) > 0) return {};
  return result;
}

LineMatch RowPlanner::look_up(const LedgerView& ledger, const ListedEvent& row) {
  LineMatch match;
  if (is_write_off_line(row.event))
    match = write_offs_.match(ledger.revealed, {row.party, ledger.now}, row.event);
  else if (concerns_corrections(ledger.visible, row.party, row.event))
    match = corrected_.match(ledger.revealed, row.party, row.event, row.typed);
  if (!match.rejection && claim_recording(ledger, row)) match.is_on_ledger = true;
  const bool can_restate = row.event.has_receipt_acknowledge() || row.event.has_certificate_correct();
  return can_restate && !match.rejection && !match.is_on_ledger ? match_completed(ledger, row) : match;
}

LineMatch RowPlanner::match_completed(const LedgerView& ledger, const ListedEvent& row) const {
  const v1::Event event = complete(ledger.revealed, ledger.now, {.party = row.party}, row.event, row.typed).event;
  if (!event.has_receipt_acknowledge()) return {.is_on_ledger = repeats_correction(ledger.revealed, event)};
  LineMatch match = match_acknowledgement(ledger.visible, event, row.typed);
  // A row that repeats an accepted row of the same file is a mistake.
  if (match.is_on_ledger && acknowledged_.contains(acknowledgement_key(row)))
    return {.rejection = second_acknowledgement()};
  return match;
}

LineMatch RowPlanner::look_up_accepted(const LedgerView& ledger, const ListedEvent& row) {
  if (is_write_off_line(row.event)) return look_up(ledger, row);
  if (!concerns_corrections(ledger.visible, row.party, row.event)) return {};
  LineMatch match = corrected_.match(ledger.revealed, row.party, row.event, row.typed);
  if (match.is_on_ledger)
    claim_recording(ledger, row);
  else if (!match.rejection)
    match.rejection = amended_since_sent(ledger.revealed, row);
  return match;
}

std::string RowPlanner::note_accepted(const LedgerView& ledger, const ListedEvent& row) {
  claim_recording(ledger, row);
  if (row.event.has_receipt_acknowledge()) acknowledged_.insert(acknowledgement_key(row));
  return corrected_.claim_accepted(ledger.visible, row.party, row.event);
}

bool RowPlanner::claim_recording(const LedgerView& ledger, const ListedEvent& row) {
  return changes_recording(row.event) && facts::is_in_force(ledger.stored, RulesFeature::kUnconnectedParticipants) &&
         recorded_.claim(ledger.revealed, row.party, row.event, row.typed);
}

}  // namespace kimberlite::prepare
