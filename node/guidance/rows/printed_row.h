// Decides what a row of a register of imports needs before its receipt is confirmed. `kimberlite import` calls this
// code, and the web console gets its result from /v1/complete. Thread-safe if the state reader is.
#pragma once

#include <boost/json.hpp>
#include <string>
#include <string_view>

#include "kimberlite/v1/event.pb.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/state/state_reader.h"

namespace kimberlite::guidance {

/// What a row of a register of imports states about its printed certificate.
struct PrintedRow {
  Result<v1::Event> record;          ///< The cert.record event, or the reason why the row supplies none.
  bool has_declared_weight = false;  ///< True if the register lists the printed weight apart from the received one.
};

struct PrintedRowPlan {
  enum class Step {
    kConfirm,  ///< only confirm the receipt
    kRecord,   ///< record the printed certificate first
    kHold,     ///< send nothing, because the recorded goods are on hold
    kReject,   ///< send nothing, because the row is incomplete or contradicts the ledger
  };
  Step step{};
  Error cause = {};  ///< Set for kHold and kReject.
  /// The stable name of a cause that involves a record: "held", "contradicts" or "voided". Otherwise it is empty.
  std::string_view why = {};
  boost::json::object values = {};  ///< The record's "id", and the "cause" of a hold.
};

/// Returns the next step for a row that `party` imports. A register never releases a recorded certificate from hold,
/// and never records one that its importer has voided, because both are an officer's decision. REQUIRES: the genesis
/// state is applied.
PrintedRowPlan plan_printed_row(const StateReader& state, TimeMs ledger_time, const std::string& party,
                                const v1::ReceiptConfirm& receipt, const PrintedRow& row);

}  // namespace kimberlite::guidance
