#include "node/prepare/stock/write_off_move.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <boost/json.hpp>
#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string_view>
#include <utility>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "node/facts/state_view.h"
#include "node/ledger/corrections/draws.h"
#include "node/ledger/state_key.h"
#include "node/ledger/transaction.h"
#include "node/prepare/corrections/review.h"
#include "node/prepare/dry_run.h"
#include "node/prepare/stock/allocator.h"
#include "node/prepare/stock/lot_choice.h"
#include "node/prepare/stock/write_offs.h"
#include "node/prepare/warnings/stock_warnings.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/base/formats.h"
#include "proto/messages/event.h"
#include "proto/text/event_json.h"
#include "proto/text/message_json.h"

namespace kimberlite::prepare {
namespace {

/// A move considers this many of the latest write-offs, for each lot or origin.
constexpr std::size_t kMovedWriteOffsMax = 50;
constexpr std::size_t kNamedEntriesMax = 10;

/// Returns true for the refusals with which the rules keep a used receipt from being lowered, replaced or removed.
bool is_about_used_receipt(std::string_view event, const Error& refusal) {
  if (refusal.reason == Reason::SOURCE_OVERDRAWN) return refusal.field == "carats";
  if (refusal.reason != Reason::WRONG_STATE) return false;
  if (event == "receipt.confirm") return refusal.field == "carats";
  return refusal.field == "number" &&
         (event == "correct.undo" || event == "correct.cancel" || event == "receipt.withdraw");
}

void name_entries(const char* kind, std::vector<std::string> names, Explanation& message) {
  if (names.empty()) return;
  names.resize(std::min(names.size(), kNamedEntriesMax));
  message.add_remedy(absl::StrCat("The ", kind, names.size() < kNamedEntriesMax ? ": " : " include ",
                                  absl::StrJoin(names, ", "), "."));
}

/// Explains one refusal. The rules cannot, because the state does not list the entries that draw on a lot.
class MovePlanner {
 public:
  MovePlanner(const LedgerView& ledger, StockCandidates& candidates, const RefusedEvent& refused, Error& refusal)
      : ledger_(ledger), candidates_(candidates), refused_(refused), refusal_(refusal) {}

  std::optional<WriteOffMove> plan() && {
    const StockDemand demand = demand_of(ledger_.visible, refused_.event);
    const bool is_freed = asks_for_allocation(refused_.event) ? free_matching_lots(demand)
                          : refusal_.field.starts_with("sources")
                              ? free_sources(demand)
                              : free_receipt(event_certificate_number(refused_.event));
    std::vector<std::string> names;
    for (const auto& [id, one] : blockers_)
      if (is_freed ? one.moved > 0 : one.is_named)
        names.push_back(absl::StrCat(id, " (", format_date(one.record.write_off_day()), ", ",
                                     format_hundredths(one.record.weight_centicarats()), " ct", one.obstacle, ")"));
    if (names.empty()) return std::nullopt;
    auto move = is_freed ? make_move() : std::nullopt;
    // The usual advice, to undo the write-offs or to look for missing imports, would mislead.
    if (move) refusal_.message = Explanation(refusal_.message.cause());
    name_entries("write-offs that took these carats", std::move(names), refusal_.message);
    refusal_.message.add_remedy(
        move ? Remedy("They can be moved to other lots.", {"correct.write_off"}, "")
             : "If one took the wrong lot, undo it" + by_correction("correct.write_off") +
                   ". Once that has taken effect, repeat this entry, and get any further signatures that it needs. "
                   "Only then enter the write-off again, with its original date and trader.");
    return move;
  }

 private:
  using Weights = std::map<std::string, std::int64_t>;  ///< in hundredths of a carat, by lot
  struct Blocker {
    v1::WriteOffRecord record;
    Weights sources;  ///< after the move
    v1::StockWriteOff entry;
    const char* obstacle = "";
    bool is_named = false;
    std::int64_t moved = 0;
    std::set<std::string> from;
    std::set<std::string> to;
  };

  // Each of these three returns true if the planned move lets the event pass.

  bool free_receipt(const std::string& number) {
    auto import = is_certificate_id(number) ? ledger::Transaction(ledger_.stored).find<v1::CertificateRecord>(number)
                                            : std::nullopt;
    if (!import) return false;
    const std::int64_t written_off = import->written_off_centicarats();
    reserved_[number] = import->received_centicarats();
    // The rules say how much the event would leave if nothing were written off.
    import->clear_written_off_centicarats();
    const StateChanges unused{{ledger::key_of<v1::CertificateRecord>(number), import->SerializeAsString()}};
    const auto changes = try_event(unused, refused_.event);
    if (!changes) {
      name_reexports(number);
      for (Blocker* one : write_offs_of(number)) one->is_named = true;
      return false;
    }
    const facts::StateView after = facts::state_with(ledger_.stored, *changes);
    const auto correction = CorrectionReader{after, after, ledger_.now}.result_of(refused_.event, Digest{}.view());
    return free_lot(number,
                    written_off - (correction ? facts::stock_lot(correction->after().certificate()).remaining : 0));
  }

  bool free_sources(const StockDemand& demand) {
    Weights needed = demand.fixed;
    if (demand.corrected && ledger::holds_its_sources(*demand.corrected))
      for (const v1::Source& source : demand.corrected->sources())
        needed[source.number()] = std::max<std::int64_t>(needed[source.number()] - source.weight_centicarats(), 0);
    reserved_ = needed;
    return std::ranges::all_of(needed, [&](const auto& source) {
      const auto lot = facts::find_stock_lot(ledger_.visible, source.first);
      return lot && (source.second <= lot->remaining || free_lot(lot->id, source.second - lot->remaining));
    });
  }

  bool free_matching_lots(const StockDemand& demand) {
    const Allocation allocation = choose_lots(ledger_.visible, signer_, demand, candidates_);
    reserve(allocation, demand.day);
    const std::string query = "written_off?allocated=1&cancelled=0&order=-write_off_date&participant=" + signer_.party;
    std::int64_t missing = allocation.shortfall;
    // The trader's own write-offs come first, because they took its own lots.
    for (const std::string& trader : {"&trader=" + demand.trader, std::string()})
      for (const std::string& origin :
           demand.origins.known.empty() ? std::set<std::string>{""} : demand.origins.known) {
        if (missing == 0) break;
        for (Blocker* one : listed_by(absl::StrCat(query, trader, origin.empty() ? "" : "&mined_in=", origin), "id"))
          missing -= move_for(demand, *one, missing);
      }
    return missing == 0;
  }

  bool free_lot(const std::string& lot, std::int64_t missing) {
    for (Blocker* one : write_offs_of(lot)) {
      one->is_named = true;
      missing -= move_from(lot, *one, missing);
    }
    return missing <= 0;
  }

  std::int64_t move_for(const StockDemand& demand, Blocker& one, std::int64_t wanted) {
    std::int64_t moved = 0;
    for (const v1::Source& source : one.record.sources()) {
      const auto lot = moved < wanted ? facts::find_stock_lot(ledger_.visible, source.number()) : std::nullopt;
      if (lot && !demand.fixed.contains(lot->id) && would_take(ledger_.visible, signer_, demand, *lot))
        moved += move_from(lot->id, one, wanted - moved);
    }
    return moved;
  }

  /// Moves up to `wanted` of the write-off from `lot` to others, and returns that weight.
  std::int64_t move_from(const std::string& lot, Blocker& one, std::int64_t wanted) {
    wanted = std::min(wanted, one.sources[lot]);
    if (wanted <= 0 || *one.obstacle != '\0') return 0;
    if (!one.entry.allocated()) one.entry = entry_of(one.record);
    StockDemand demand = demand_of(ledger_.visible, make_event(one.entry));
    demand.weight = wanted;
    demand.reserved = reserved_;
    demand.taken_later = taken_later_;
    const Allocation others = choose_lots(ledger_.visible, signer_, demand, candidates_);
    if (others.taken == 0) {
      if (one.moved == 0 && others.shortfall > 0) one.obstacle = ", no other lot fits";
      return 0;
    }
    one.is_named = true;
    const auto undone = try_event({}, undoing_of(one.record));
    if (!undone) return 0;
    if (!ledger::Transaction(facts::state_with(ledger_.stored, *undone))
             .find<v1::WriteOffRecord>(one.record.id())
             .value()
             .cancelled()) {
      // A user who undid it without enough other stock could not enter it again.
      one.obstacle = others.shortfall > 0 ? ", too little other stock fits" : ", undoing it needs a second key";
      return 0;
    }
    one.moved += others.taken;
    one.from.insert(lot);
    one.sources[lot] -= others.taken;
    for (const AllocatedLot& other : others.lots) {
      one.sources[other.lot.id] += other.taken;
      if (other.taken > 0) one.to.insert(other.lot.id);
    }
    reserve(others, demand.day);
    return others.taken;
  }

  void reserve(const Allocation& allocation, std::int32_t day) {
    for (const AllocatedLot& one : allocation.lots) {
      reserved_[one.lot.id] += one.taken;
      if (const std::int32_t received = one.lot.day.value_or(0); received > day) taken_later_[received] += one.taken;
    }
  }

  /// The view `moved_write_offs` recognizes a move by each undoing being followed by its new entry.
  std::optional<WriteOffMove> make_move() {
    WriteOffMove move;
    const auto add = [&](const v1::Event& event) {
      auto changes = try_event(move.changes, event);
      if (!changes) return false;
      move.changes = *std::move(changes);
      move.events.push_back(event);
      return true;
    };
    for (auto& [id, one] : blockers_) {
      if (one.moved == 0) continue;
      if (!add(undoing_of(one.record))) return std::nullopt;
      v1::StockWriteOff& entry = one.entry;
      // The ledger then still refuses the original command as a repeat.
      entry.set_id(id == default_write_off_id(ledger_.stored, signer_.party, entry)
                       ? default_write_off_id(facts::state_with(ledger_.stored, move.changes), signer_.party, entry)
                       : id_after_move(one.record));
      for (const auto& [lot, weight] : one.sources) {
        if (weight == 0) continue;
        v1::Source& source = *entry.add_sources();
        source.set_number(lot);
        source.set_weight_centicarats(weight);
      }
      if (!add(make_event(entry))) return std::nullopt;
      move.warnings.push_back(make_warning("write_off_moved",
                                           "Signing also moves {carats} ct of the write-off {id} ({date}) from {from} "
                                           "to {to}. Its weight, date and trader stay the same.",
                                           {{"id", id},
                                            {"carats", format_hundredths(one.moved)},
                                            {"date", format_date(entry.write_off_day())},
                                            {"from", absl::StrJoin(one.from, ", ")},
                                            {"to", absl::StrJoin(one.to, ", ")}}));
      warn_of_other_owners(ledger_.visible, entry.trader(), entry.sources(), move.warnings);
    }
    return move;
  }

  static v1::Event undoing_of(const v1::WriteOffRecord& record) {
    v1::CorrectWriteOff undo;
    undo.set_id(record.id());
    undo.set_cause("moved to other lots");
    return make_event(undo);
  }

  /// Returns the write-off as its user gave it. Only its event shows whether the record's origins were declared.
  [[nodiscard]] v1::StockWriteOff entry_of(const v1::WriteOffRecord& record) const {
    v1::StockWriteOff entry;
    entry.set_kind(record.kind());
    entry.set_weight_centicarats(record.weight_centicarats());
    entry.set_write_off_day(record.write_off_day());
    entry.set_trader(record.trader());
    entry.set_cause(record.cause());
    entry.set_allocated(true);
    for (const auto& event : rows(absl::StrCat("event_stock_write_off?unknown_origin=0&id=", record.id(),
                                               record.trader().empty() ? "" : "&trader=", record.trader()))) {
      const auto declared =
          candidates_.rows(absl::StrCat("event_stock_write_off_origins?log_index=", figure_in(event, "log_index"),
                                        "&position=", figure_in(event, "position")));
      if (declared && declared->empty()) return entry;
    }
    *entry.mutable_origins() = record.origins();
    entry.set_unknown_origin(record.unknown_origin());
    return entry;
  }

  std::vector<Blocker*> write_offs_of(const std::string& lot) {
    return listed_by("write_offs_sources?order=-key&number=" + lot, "key");
  }

  std::vector<Blocker*> listed_by(const std::string& query, const char* id_column) {
    std::vector<Blocker*> listed;
    for (const auto& row : rows(query)) {
      const auto record = ledger::Transaction(ledger_.visible).find<v1::WriteOffRecord>(text_at(row, id_column));
      if (!record || record->cancelled()) continue;
      Blocker& one = *listed.emplace_back(&blockers_[record->id()]);
      if (!one.sources.empty()) continue;
      one.record = *record;
      for (const v1::Source& source : record->sources()) one.sources[source.number()] += source.weight_centicarats();
      // Goods that were never there correct one lot, and notes refer to such a write-off by its id.
      if (!record->allocated() || record->kind() == v1::WRITE_OFF_KIND_NEVER_THERE) one.obstacle = ", tied to its lots";
      if (record->participant() != signer_.party) one.obstacle = ", entered by another participant";
    }
    return listed;
  }

  void name_reexports(const std::string& source) {
    std::vector<std::string> names;
    bool has_allocated = false;
    for (const auto& row : rows("draws?source=" + source)) {
      const bool is_allocated = figure_in(row, "allocated") == 1;
      has_allocated = has_allocated || is_allocated;
      names.push_back(absl::StrCat(text_at(row, "number"), " (", format_hundredths(figure_in(row, "centicarats")),
                                   is_allocated ? " ct, allocated)" : " ct)"));
    }
    name_entries("re-exports", std::move(names), refusal_.message);
    if (has_allocated)
      refusal_.message.add_remedy(absl::StrCat("For an allocated one, state only the carats that it still takes from ",
                                               source,
                                               ", which can be 0, and have the rest allocated again (allocated)."));
  }

  [[nodiscard]] std::vector<boost::json::object> rows(const std::string& query) const {
    return candidates_.rows(absl::StrCat(query, "&limit=", kMovedWriteOffsMax))
        .value_or(std::vector<boost::json::object>());
  }

  /// Returns the `earlier` changes together with the event's, or nullopt if the rules refuse it.
  [[nodiscard]] std::optional<StateChanges> try_event(StateChanges earlier, const v1::Event& event) const {
    if (!refused_.key) return std::nullopt;
    auto changes = dry_run_unsigned(facts::state_with(ledger_.stored, earlier),
                                    {refused_.party, *refused_.key, refused_.block, refused_.chain_id}, event);
    if (!changes) return std::nullopt;
    changes->merge(earlier);
    return *std::move(changes);
  }

  const LedgerView& ledger_;
  StockCandidates& candidates_;
  const RefusedEvent& refused_;
  Error& refusal_;
  const SigningParty signer_{refused_.party, ledger_.now};
  Weights reserved_;  ///< What the event and the moved write-offs will take of today's stock.
  std::map<std::int32_t, std::int64_t> taken_later_;  ///< As in StockDemand.
  std::map<std::string, Blocker> blockers_;           ///< by id
};

}  // namespace

std::optional<WriteOffMove> explain_stock_refusal(const LedgerView& ledger, StockCandidates& candidates,
                                                  const RefusedEvent& refused, Error& refusal, int& searches_left) {
  const auto is_note = [&](const auto& source) {
    return is_record_id(source.first) && ledger.visible.get(ledger::key_of<v1::TradeNoteRecord>(source.first));
  };
  if (refusal.reason == Reason::SOURCE_UNKNOWN &&
      std::ranges::any_of(demand_of(ledger.visible, refused.event).fixed, is_note))
    refusal.message =
        Explanation("a production or purchase note cannot be a source", own_production_advice(refused.party));
  const bool is_about_stock = is_about_used_receipt(event_name(refused.event), refusal) ||
                              (refusal.reason == Reason::SOURCE_OVERDRAWN && refusal.field.starts_with("sources"));
  if (!is_about_stock || searches_left == 0) return std::nullopt;
  --searches_left;
  return MovePlanner(ledger, candidates, refused, refusal).plan();
}

boost::json::object to_json(const WriteOffMove& move) {
  boost::json::array events;
  for (const v1::Event& event : move.events) events.emplace_back(event_to_json(event));
  return {{"events", std::move(events)}, {"doubts", warnings_to_json(move.warnings)}};
}

}  // namespace kimberlite::prepare
