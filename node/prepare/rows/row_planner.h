// Decides what becomes of each row of a file before its event is prepared: whether the ledger has it, contradicts it,
// or needs another event first. `kimberlite import` and /v1/complete both use this class. Not thread-safe.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "kimberlite/v1/event.pb.h"
#include "node/prepare/ledger_view.h"
#include "node/prepare/on_ledger.h"
#include "node/prepare/rows/corrected_lines.h"
#include "node/prepare/rows/recorded_lines.h"
#include "node/prepare/rows/row_plan.h"
#include "node/prepare/rows/undrawn_exports.h"

namespace kimberlite::prepare {

/// RowPlan::why for a new row that may be an edit of an entry which the file lacks.
inline constexpr std::string_view kPossibleEdit = "possible_edit";
/// RowPlan::why for the shipment of a row whose certificate is left out. It needs no message of its own.
inline constexpr std::string_view kFollows = "follows";

/// Returns true if the ledger alone tells whether it has the event, so that it overrules an import's journal. The rules
/// versions without corrections keep too little of a receipt for that.
bool is_reconciled(const v1::Event& event, std::uint32_t rules_version);

/// A row's well-formed event, before its defaults are filled in.
struct ListedEvent {
  const std::string& party;  ///< Its signer.
  const v1::Event& event;
  const boost::json::object& typed;  ///< The JSON from which the event was parsed.
};

/// Use one object for a whole file, and pass the rows about one record in file order.
class RowPlanner {
 public:
  /// `late_cause` returns the file's reason for late entry, or "". It is called only for late rows, and may be empty.
  RowPlanner(const Lookups& lookups, std::function<std::string()> late_cause)
      : undrawn_(lookups.records), late_cause_(std::move(late_cause)) {}

  /// Call this for every event of the file, before the other methods.
  void announce(const v1::Event& event);
  /// Replaces a printed number with the id of the record that an earlier row made. Call it before plan().
  void bind_number(const std::string& party, v1::Event& event) const { recorded_.bind_number(party, event); }

  /// Returns the row's class and its next step. Call it once, and again only after the step kRecord. `despite` has the
  /// codes of the findings about which the user has decided.
  RowPlan plan(const LedgerView& ledger, const ListedEvent& row, const RowFacts& stated,
               std::span<const std::string> despite = {});
  /// Returns the plan of an unchanged or changed row if that is why the rules have refused its event.
  std::optional<RowPlan> explain_refusal(const LedgerView& ledger, const ListedEvent& row, const Error& refusal);
  /// Takes note of a row that was accepted. Returns the id of the correction that it proposed or signed, or "".
  std::string note_accepted(const LedgerView& ledger, const ListedEvent& row);

 private:
  void compare_with_entry(const LedgerView& ledger, const ListedEvent& row, const RowFacts& stated, RowPlan& plan);
  /// Looks for the events that the rules would accept twice.
  LineMatch look_up(const LedgerView& ledger, const ListedEvent& row, const RowFacts& stated);
  /// Returns true if another row of the file has changed the certificate without leaving its earlier figures.
  [[nodiscard]] bool is_restated_by_file(const StateReader& state, const std::string& id) const;
  bool claim_recording(const LedgerView& ledger, const ListedEvent& row);
  void set_next_event(const LedgerView& ledger, const ListedEvent& row, const RowFacts& stated, RowPlan& plan) const;

  RecordedLines recorded_;
  CorrectedLines corrected_;
  UndrawnExports undrawn_;
  std::function<std::string()> late_cause_;
  // Each set has at most one entry for each row of the file.
  std::set<std::string> restating_;       ///< the event and number of each row that restates or undoes an entry
  std::set<std::string> write_off_ids_;   ///< of the rows so far
  std::set<std::size_t> accepted_;        ///< a hash of the party, event and number of each row that is entered
  std::set<std::string> unsettled_rows_;  ///< the number of each cert.issue that is neither unchanged nor accepted
};

}  // namespace kimberlite::prepare
