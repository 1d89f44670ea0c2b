// Compares the row of a write-off with the entry for which it stands. Thread-safe if the state reader is.
#pragma once

#include <optional>
#include <string>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "node/prepare/rows/corrected_lines.h"
#include "node/prepare/warnings/warnings.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// Returns the write-off with this id or, if it was moved to other lots, the entry that replaced it.
std::optional<v1::WriteOffRecord> current_write_off(const StateReader& state, const std::string& id);

/// The remark tells no two write-offs apart, and neither does a list that the row leaves to the allocation.
Comparison compare_write_off_row(const StateReader& state, const std::string& party, const v1::Event& event,
                                 const v1::WriteOffRecord& record);

/// Returns the advice on removing the write-off from the stock, which may only lack a signature.
std::string advice_to_undo(const v1::WriteOffRecord& record, TimeMs ledger_time);

/// Looks up a row. RowPlan::why of a rejection is "write_off_undone", "write_off_edited", "write_off_undo_pending" or
/// empty. `is_undone_in_file` says that another row undoes this one. REQUIRES: the event is a stock.write_off.
LineMatch match_write_off_row(const StateReader& state, const SigningParty& signer, const v1::Event& event,
                              const RowMatch& match, bool is_undone_in_file);

}  // namespace kimberlite::prepare
