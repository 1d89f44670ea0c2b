// Decides what a row of a register of imports needs before its receipt is confirmed. Thread-safe if the state reader
// is.
#pragma once

#include <string>

#include "node/registers/import_line.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/state_reader.h"

namespace kimberlite::cli {

struct PrintedRowPlan {
  enum class Step {
    kConfirm,  ///< only confirm the receipt
    kRecord,   ///< record the printed certificate first
    kHold,     ///< send nothing, because the recorded goods are on hold
    kReject,   ///< send nothing, because the row is incomplete or contradicts the ledger
  };
  Step step{};
  Error cause = {};  ///< set for kHold and kReject
};

/// Returns the next step for a row that `party` imports. A register never releases a recorded certificate from hold,
/// and never records one that its importer has voided, because both are an officer's decision. `has_declared_weight`
/// tells whether the register states the printed weight apart from the received one. REQUIRES: `line.event` is a
/// receipt.confirm, and `line.printed` is set.
PrintedRowPlan plan_printed_row(const StateReader& state, TimeMs ledger_time, const std::string& party,
                                const registers::ImportLine& line, bool has_declared_weight);

}  // namespace kimberlite::cli
