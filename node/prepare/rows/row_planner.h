// Decides what becomes of each row of a file before its event is prepared: whether the ledger has it, contradicts it,
// or needs another event first. `kimberlite import` and /v1/complete both use this class. Not thread-safe.
#pragma once

#include <boost/json/object.hpp>
#include <set>
#include <span>
#include <string>

#include "kimberlite/v1/event.pb.h"
#include "node/prepare/ledger_view.h"
#include "node/prepare/rows/corrected_lines.h"
#include "node/prepare/rows/recorded_lines.h"
#include "node/prepare/rows/row_plan.h"
#include "node/prepare/rows/undrawn_exports.h"
#include "node/prepare/rows/write_off_lines.h"

namespace kimberlite::prepare {

/// A row's well-formed event, before its defaults are filled in.
struct ListedEvent {
  const std::string& party;  ///< Its signer.
  const v1::Event& event;
  const boost::json::object& typed;  ///< The JSON from which the event was parsed.
};

/// Use one object for a whole file, and pass the rows about one record in file order.
class RowPlanner {
 public:
  explicit RowPlanner(const Lookups& lookups)
      : undrawn_(lookups.records), write_offs_(lookups.records, lookups.stock, lookups.height) {}

  /// Call this for every event of the file, before the other methods.
  void announce(const v1::Event& event);
  /// Announces the write-offs of the file that are in other requests.
  void announce_write_offs(std::span<const std::string> ids) { write_offs_.announce_ids(ids); }
  /// Replaces a printed number with the id of the record that an earlier row made. Call it before plan().
  void bind_number(const std::string& party, v1::Event& event) const { recorded_.bind_number(party, event); }

  /// Returns the row's next step. `despite` has the codes of the findings about which the user has decided.
  RowPlan plan(const LedgerView& ledger, const ListedEvent& row, const RowFacts& stated,
               std::span<const std::string> despite = {});
  /// Looks for a row whose plan is to send it, because the rules would accept some events twice. Call it only once.
  LineMatch look_up(const LedgerView& ledger, const ListedEvent& row);
  /// Like look_up(), for a row that an earlier import has entered. Finds only what corrections have changed since.
  LineMatch look_up_accepted(const LedgerView& ledger, const ListedEvent& row);
  /// Takes note of a row that the ledger now has. Returns the id of the correction that it proposed or signed, or "".
  std::string note_accepted(const LedgerView& ledger, const ListedEvent& row);

 private:
  [[nodiscard]] LineMatch match_completed(const LedgerView& ledger, const ListedEvent& row) const;
  bool claim_recording(const LedgerView& ledger, const ListedEvent& row);

  RecordedLines recorded_;
  CorrectedLines corrected_;
  UndrawnExports undrawn_;
  WriteOffLines write_offs_;
  std::set<std::string> acknowledged_;  ///< the party and number of each accepted acknowledgement
};

}  // namespace kimberlite::prepare
