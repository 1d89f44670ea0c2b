#include "node/prepare/reconcile/write_off_matching.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <string_view>
#include <tuple>
#include <utility>

#include "kimberlite/v1/stock.pb.h"
#include "node/ledger/transaction.h"
#include "node/prepare/rows/write_off_rows.h"
#include "proto/messages/row_id.h"

namespace kimberlite::prepare {
namespace {

/// This many equal rows with shifted references mark a later version of a file, if chance can hardly explain them.
constexpr std::ptrdiff_t kUnlikelyPairsMin = 2;
/// So do this many that have either shifted references or weights that are not round.
constexpr std::ptrdiff_t kWeakPairsMin = 4;

struct ComparedRow : FileRows::Row {
  Entry stated;
};

auto content_of(const Entry& entry) {
  return std::tuple(entry.day, entry.weight_centicarats, entry.trader, entry.detail);
}

/// Returns true if the ids leave open whether the two are the same write-off.
bool may_share_reference(const Entry& row, const Entry& entry) {
  const std::string_view own = reference_of_row_id(row.id);
  const std::string_view other = reference_of_row_id(entry.id);
  return own.empty() || other.empty() || own == other;
}

class WriteOffMatcher {
 public:
  WriteOffMatcher(const StateReader& state, const std::string& party, const std::vector<Entry>& entries,
                  FileComparison& result)
      : state_(state), party_(party), result_(result) {
    for (const Entry& entry : entries) {
      by_id_.emplace(entry.id, &entry);
      // An undone entry answers for a row only if no other one does.
      (entry.is_undone ? undone_ : standing_).emplace(content_of(entry), &entry);
      by_reference_.emplace(reference_part(entry.id), &entry);
    }
  }

  WriteOffPairs run(const std::vector<ComparedRow>& rows, const std::set<std::string>& other_ids,
                    const std::set<std::string>& cancelled) {
    for (const std::string& id : other_ids) {
      file_references_.emplace(reference_of_row_id(id));
      claim_id(id);
    }
    // An office may restart its numbering each year, so only the references within the file's dates count.
    const auto [first, last] = std::ranges::minmax(rows, {}, [](const ComparedRow& row) { return row.stated.day; });
    for (const auto& [id, entry] : by_id_)
      if (entry->day >= month_start_of(first.stated.day) && entry->day <= last.stated.day)
        ledger_references_.emplace(reference_of_row_id(id));
    std::vector<const ComparedRow*> open;
    for (const ComparedRow& row : rows) {
      file_references_.emplace(reference_of_row_id(row.stated.id));
      // An id that the user chose says that the row is no other entry.
      if (!claim_id(row.stated.id) && is_row_id(row.stated.id)) open.push_back(&row);
    }
    std::erase_if(open, [&](const ComparedRow* row) { return pair(*row, cancelled_twin(*row, cancelled)); });
    std::erase_if(open, [&](const ComparedRow* row) { return pair(*row, entry_named_by(*row)); });
    std::erase_if(open, [&](const ComparedRow* row) { return pair(*row, equal_entry(*row, standing_, true)); });
    pair_renumbered(open);
    return std::move(pairs_);
  }

 private:
  using ByContent = std::multimap<decltype(content_of(Entry())), const Entry*>;

  /// Returns true if the write-off with this id stands, possibly after a move to other lots.
  bool claim_id(const std::string& id) {
    const auto found = by_id_.find(id);
    if (found == by_id_.end()) return false;
    const auto moved = found->second->is_undone ? current_write_off(state_, id) : std::nullopt;
    pairs_.ids.insert(moved ? moved->id() : id);
    const bool stands = !moved || !moved->cancelled();
    has_matches_ = has_matches_ || stands;
    return stands;
  }

  bool pair(const ComparedRow& row, const Entry* entry) {
    if (entry == nullptr) return false;
    pairs_.ids.insert(entry->id);
    result_.matches[row.key].same = entry->id;
    has_matches_ = has_matches_ || !entry->is_undone;
    return true;
  }

  [[nodiscard]] bool is_equal(const ComparedRow& row, const Entry& entry) const {
    const auto record = ledger::Transaction(state_).find<v1::WriteOffRecord>(entry.id);
    return record && compare_write_off_row(state_, party_, *row.event, *record).differences.empty();
  }

  /// If one of two equal rows is cancelled and only one entry stands, it does not matter for which row it was made.
  const Entry* cancelled_twin(const ComparedRow& row, const std::set<std::string>& cancelled) {
    const Entry* twin = nullptr;
    for (auto [next, last] = standing_.equal_range(content_of(row.stated)); next != last; ++next) {
      const Entry& entry = *next->second;
      if (!pairs_.ids.contains(entry.id)) return nullptr;
      if (cancelled.contains(entry.id) && !result_.restated.contains(entry.id) && is_equal(row, entry)) twin = &entry;
    }
    if (twin != nullptr) result_.restated.insert(twin->id);
    return twin;
  }

  /// A row's reference can be the id of an entry, such as one that was made by hand.
  [[nodiscard]] const Entry* entry_named_by(const ComparedRow& row) const {
    const auto found = by_reference_.find(reference_of_row_id(row.stated.id));
    if (found == by_reference_.end()) return nullptr;
    const Entry* entry = found->second;
    return entry->trader == row.stated.trader && !entry->is_undone && !pairs_.ids.contains(entry->id) ? entry : nullptr;
  }

  /// Returns an entry that no row has claimed and that equals the row, or null. Removes it from `entries`.
  const Entry* equal_entry(const ComparedRow& row, ByContent& entries, bool needs_reference) {
    for (auto [next, last] = entries.equal_range(content_of(row.stated)); next != last; ++next) {
      const Entry* entry = next->second;
      if (pairs_.ids.contains(entry->id) || (needs_reference && !may_share_reference(row.stated, *entry))) continue;
      if (!is_equal(row, *entry)) continue;
      entries.erase(next);
      return entry;
    }
    return nullptr;
  }

  /// Equal rows in separate files both count if their references differ. In a later version of a file, they are the
  /// same write-off if the clerk has shifted running numbers. Anything between the two is for the officer to decide.
  void pair_renumbered(const std::vector<const ComparedRow*>& open) {
    struct Pair {
      const ComparedRow* row;
      const Entry* entry;
      bool is_shifted;  ///< True if one of the two references now belongs to another write-off.
      bool is_telling;
    };
    std::vector<Pair> found;
    for (const ComparedRow* row : open) {
      const Entry* entry = equal_entry(*row, standing_, false);
      if (entry == nullptr && pair(*row, equal_entry(*row, undone_, true))) continue;
      if (entry == nullptr) entry = equal_entry(*row, undone_, false);
      if (entry == nullptr) continue;
      found.push_back({row, entry,
                       file_references_.contains(reference_of_row_id(entry->id)) ||
                           ledger_references_.contains(reference_of_row_id(row->stated.id)),
                       !is_round_weight(entry->weight_centicarats)});
    }
    const auto is_unlikely = [](const Pair& one) {
      return one.is_shifted && (one.is_telling || has_own_day(*one.entry));
    };
    const auto is_weak = [](const Pair& one) { return one.is_shifted || one.is_telling; };
    pairs_.is_later_version = has_matches_ || std::ranges::count_if(found, is_unlikely) >= kUnlikelyPairsMin ||
                              std::ranges::count_if(found, is_weak) >= kWeakPairsMin;
    const bool is_renumbered = pairs_.is_later_version && std::ranges::any_of(found, [](const Pair& one) {
                                 return one.is_shifted && one.is_telling;
                               });
    for (const auto& [row, entry, is_shifted, is_telling] : found)
      if (is_renumbered && (is_shifted || is_telling))
        pair(*row, entry);
      else if (!entry->is_undone && (pairs_.is_later_version || (is_shifted && is_telling)))
        result_.matches[row->key].resembles = *entry;
  }

  const StateReader& state_;
  const std::string& party_;
  FileComparison& result_;
  std::map<std::string_view, const Entry*> by_id_;
  std::map<std::string, const Entry*, std::less<>> by_reference_;
  ByContent standing_;
  ByContent undone_;
  std::set<std::string_view> ledger_references_;
  std::set<std::string_view> file_references_;
  WriteOffPairs pairs_;
  bool has_matches_ = false;
};

}  // namespace

WriteOffPairs match_write_offs(const StateReader& state, const std::string& party,
                               const std::vector<const FileRows::Row*>& rows, const std::set<std::string>& other_ids,
                               const std::set<std::string>& cancelled, const std::vector<Entry>& entries,
                               FileComparison& result) {
  std::vector<ComparedRow> compared;
  compared.reserve(rows.size());
  for (const FileRows::Row* row : rows) compared.push_back({*row, row->entry().value()});
  return WriteOffMatcher(state, party, entries, result).run(compared, other_ids, cancelled);
}

}  // namespace kimberlite::prepare
