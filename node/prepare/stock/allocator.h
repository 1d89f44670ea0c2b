// Chooses the sources of a re-export or a write-off that is marked as allocated. Every client uses this class.
//
// It takes the trader's own imports, then declared stock, and then all other imports. Imports go by their date of
// receipt, and ties by id. A lot fits if all its origins were declared, or if none were, and if it was not received
// after the event's date (but see later_draws.h). Lots with a stop and frozen carats are left out. A correction keeps
// the sources that still fit. If it lists sources that do not cover its weight, it takes exactly those carats from
// them, which can be none.
//
// The tables only suggest lots, and their records in the state decide. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>

#include "kimberlite/v1/event.pb.h"
#include "node/prepare/stock/allocation.h"
#include "node/prepare/stock/candidates.h"
#include "node/prepare/stock/lot_choice.h"
#include "node/prepare/warnings/repeat_finder.h"
#include "node/prepare/warnings/warnings.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// Returns true for a re-export, a write-off or a correct.certificate that is marked as allocated and has no sources.
/// A correction also asks if its sources do not cover its weight.
bool asks_for_allocation(const v1::Event& event);

/// Returns what a re-export, a write-off or a correct.certificate needs. The sources that it names are `fixed`. For
/// other events the weight is 0.
StockDemand demand_of(const StateReader& state, const v1::Event& event);

class Allocator {
 public:
  /// Use one object for all events of a request or a file. Without `tables`, every allocation is refused.
  explicit Allocator(TableLookup tables = {}) : candidates_(std::move(tables)) {}

  /// Makes allocations wait for tables that include this block. Pass the height of the state, and then that of every
  /// accepted event.
  void require_height(std::uint64_t height) { candidates_.require_height(height); }
  /// Takes note of the changes of a dry run, which the tables will never have.
  void note_changes(const StateChanges& changes) { candidates_.note_changes(changes); }

  /// Gives a completed event its sources, unless the result has a refusal. A certificate that declares no origin also
  /// gets those of the lots, and an unknown one. It counts up to `further_lots` more lots as matching stock.
  /// `today` is the office's date, in days since 1970-01-01.
  ///
  /// Returns nullopt if the event asks for nothing, or if the rules refuse it whatever its sources. An event whose
  /// number or id is on the ledger then gets the sources of that entry, so that it is recognized as a repeat.
  /// REQUIRES: `state` has the effects of all earlier events, and only records that the user may read. It needs no
  /// prices.
  std::optional<Allocation> allocate(const StateReader& state, const SigningParty& signer, v1::Event& event,
                                     std::size_t further_lots = 0, std::optional<std::int32_t> today = {});
  StockCandidates& candidates() { return candidates_; }

 private:
  StockCandidates candidates_;
};

}  // namespace kimberlite::prepare
