// Compares rows with the importing trader's acknowledgement. Thread-safe if the state readers are.
#pragma once

#include <boost/json/object.hpp>
#include <string>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/prepare/ledger_view.h"
#include "node/prepare/rows/corrected_lines.h"
#include "node/prepare/rows/row_plan.h"

namespace kimberlite::prepare {

/// Looks up a completed acknowledgement, because the rules would take a second one for a correction of the first.
LineMatch match_acknowledgement(const StateReader& state, v1::Event event, const boost::json::object& typed);
/// Returns the rejection of a row that acknowledges goods again.
RowPlan second_acknowledgement();

/// For a receipt.confirm of held goods, returns every step that may have caused the hold, newest first. Otherwise
/// returns none. A batch may end a hold only if all of these steps are its own.
std::vector<v1::HistoryLine> steps_behind_hold(const LedgerView& ledger, const std::string& party,
                                               const v1::Event& event);

}  // namespace kimberlite::prepare
