#include "node/prepare/rows/row_planner.h"

#include <algorithm>

#include "node/facts/rules_view.h"

namespace kimberlite::prepare {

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
  return match;
}

std::string RowPlanner::note_accepted(const LedgerView& ledger, const ListedEvent& row) {
  claim_recording(ledger, row);
  return corrected_.claim_accepted(ledger.visible, row.party, row.event);
}

bool RowPlanner::claim_recording(const LedgerView& ledger, const ListedEvent& row) {
  return changes_recording(row.event) && facts::is_in_force(ledger.stored, RulesFeature::kUnconnectedParticipants) &&
         recorded_.claim(ledger.revealed, row.party, row.event, row.typed);
}

}  // namespace kimberlite::prepare
