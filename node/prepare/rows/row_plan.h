// Decides whether a row of a register agrees with the ledger, and what it needs before its event is sent. `kimberlite
// import` calls this code, and the web console gets its result from /v1/complete. Thread-safe if the state reader is.
#pragma once

#include <boost/json.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/prepare/reconcile/file_comparison.h"
#include "node/prepare/rows/comparison.h"
#include "node/prepare/warnings/warnings.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// What a row of a register of imports states about its printed certificate.
struct PrintedRow {
  Result<v1::Event> record;          ///< The cert.record event, or the reason why the row supplies none.
  bool has_declared_weight = false;  ///< True if the register lists the printed weight apart from the received one.
};

/// What a row states besides its event.
struct RowFacts {
  std::optional<PrintedRow> printed = {};            ///< Set only for the receipt.confirm of a register of imports.
  std::optional<v1::CertificateRecord> stated = {};  ///< Has only the fields that the row states about its certificate.
  RowMatch match = {};
  bool is_of_register = false;  ///< True for a row of a register, whose columns a clerk may fill down.
  bool follows = false;         ///< True for the shipment of a row that also issues the certificate.
  /// True once the row's own cert.record is accepted, so that there is nothing to compare.
  bool has_made_record = false;
  /// True if the journal of an earlier import has the event, and the ledger cannot overrule it (is_reconciled()).
  bool was_entered = false;
};

/// How a row compares with the ledger. A row with two events has the greater class.
enum class RowClass : std::uint8_t {
  kUnchanged,  ///< The ledger has it, so nothing is signed.
  kNew,        ///< The ledger lacks it.
  kChanged,    ///< The ledger has it otherwise, or a correction has undone it.
};
std::string_view name_of(RowClass row_class);

struct RowPlan {
  enum class Step {
    kSend,    ///< send only the row's own event, if the row is new
    kRecord,  ///< record the printed certificate first
    kHold,    ///< send nothing, because the recorded goods are on hold
    kReject,  ///< send nothing, because the row is incomplete or contradicts the ledger
    kAttest,  ///< send an attestation in place of the row's event
    kSkip,    ///< send nothing, because a partner has recorded or confirmed the row's event
  };
  /// How a row from before its signer connected compares with what partners recorded. Other rows have kNone.
  enum class History { kNone, kMatching, kDiffering, kOnlyInFile };
  Step step{};
  Error cause = {};  ///< Set if is_left_out().
  /// The stable name of a cause that involves a record: "held", "voided", "contradicts" for the signer's own record
  /// from paper, "contradicts_certificate", "no_sources", "no_allocation", EarlierEvent::why, or a name from
  /// row_planner.h, corrected_lines.h, write_off_rows.h or paper_history.cc. Otherwise it is empty.
  std::string_view why = {};
  /// The record's "id", the "cause" of a hold, the id of a "correction", and as "remedy" the event with which the
  /// signer can correct the ledger.
  boost::json::object values = {};
  Comparison comparison = {};
  History history = History::kNone;
  v1::Event event = {};  ///< The event to sign next. plan_row() sets it only for kAttest.
  // Only RowPlanner sets these.
  RowClass row_class = RowClass::kNew;
  bool is_late = false;         ///< True if the row needs a reason for late entry, and has none of its own.
  bool may_repeat = false;      ///< True if only the rules can tell whether the ledger has the event.
  std::string correction = {};  ///< The id of the correction that an unchanged row proposed or signed.
  std::optional<EventWarning> warning = {};  ///< About an unchanged row.

  /// Returns true if nothing is signed, for the reason in `cause`.
  [[nodiscard]] bool is_left_out() const {
    return step == Step::kHold || step == Step::kReject || row_class == RowClass::kChanged;
  }
};

/// Returns the next step for a row that `party` imports. `state` must show only what the signer may read, because the
/// plan quotes it. A register never releases a recorded certificate from hold, and never records one that its importer
/// has voided, because both are an officer's decision. REQUIRES: the genesis state is applied.
RowPlan plan_row(const StateReader& state, TimeMs ledger_time, const std::string& party, const v1::Event& event,
                 const RowFacts& row);

}  // namespace kimberlite::prepare
