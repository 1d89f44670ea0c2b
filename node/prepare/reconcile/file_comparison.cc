#include "node/prepare/reconcile/file_comparison.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "node/facts/verdicts/certificate_ids.h"
#include "node/ledger/transaction.h"
#include "node/prepare/on_ledger.h"
#include "node/prepare/reconcile/withdrawn_rows.h"
#include "node/prepare/reconcile/write_off_matching.h"
#include "node/prepare/rows/references.h"
#include "proto/base/civil_time.h"
#include "proto/messages/row_id.h"

namespace kimberlite::prepare {
namespace {

constexpr std::int32_t kMonthDaysMax = 31;
constexpr std::size_t kSampledRowsMax = 64;

/// Returns what a row has in common with its own entry.
std::string name_of(const Entry& entry) {
  if (entry.action == kWriteOffAction) return entry.id;
  return entry.action == kDeliveryAction ? number_key(entry.id) + " " + entry.detail : number_key(entry.id);
}

/// The evidence that a row needs before it counts as a possible edit of an entry.
struct Suspicion {
  bool is_later_version{};
  bool is_missing{};   ///< True if the entry is missing, or for a row, which is compared with all entries.
  bool is_only_row{};  ///< True if the file has no other row that could show it to be a later version.
};

/// Returns the combinations of details, any of which makes a row a possible edit of an entry that has it too. The
/// closest resemblance comes first. Keys spare the comparison of each row with each entry.
std::vector<std::string> resemblance_keys(const Entry& one, const Suspicion& suspicion) {
  const std::string weight = absl::StrCat(" weight ", one.weight_centicarats);
  const std::string day = absl::StrCat(" day ", one.day);
  const std::string month = absl::StrCat(" month ", month_start_of(one.day));
  const std::string trader = " trader " + one.trader;
  const bool is_telling = !is_round_weight(one.weight_centicarats);
  const bool is_missing = suspicion.is_later_version && suspicion.is_missing;
  std::vector<std::string> keys;
  const auto add_if = [&](bool applies, std::string key) {
    if (applies) keys.push_back(std::move(key));
  };
  if (one.action == kDeliveryAction) {
    add_if(true, number_key(one.id) + day);
    add_if(suspicion.is_later_version, number_key(one.id));
  } else if (one.action == kWriteOffAction) {
    const std::string reference = absl::StrCat(" reference ", std::string(reference_of_row_id(one.id)));
    const bool has_reference = !reference_of_row_id(one.id).empty();
    add_if(is_telling || (suspicion.is_later_version && has_reference), trader + weight + reference);
    add_if(is_missing || (suspicion.is_later_version && is_telling), trader + weight);
    add_if(has_own_day(one) || suspicion.is_only_row, trader + day + reference + one.detail);
    add_if(is_missing, weight + day);
    add_if(is_missing && has_reference, trader + reference);
    add_if(is_missing, trader + day);
    add_if(is_missing && !has_reference && is_row_id(one.id), trader + month);
  } else if (one.weight_centicarats != 0) {
    add_if(is_telling, weight + day + trader);
    add_if(is_missing, weight + day);
    add_if(is_missing, weight + month + trader);
    add_if(suspicion.is_later_version && is_telling, weight);
  }
  return keys;
}

class EntriesByKey {
 public:
  /// REQUIRES: `entry` outlives this object.
  void add(const Entry& entry, const std::vector<std::string>& keys) {
    for (const std::string& key : keys) entries_[key].emplace(entry.weight_centicarats, &entry);
  }

  [[nodiscard]] bool empty() const { return entries_.empty(); }

  /// Returns the entry with the nearest weight among those that have the first possible key, or null.
  [[nodiscard]] const Entry* closest_to(const Entry& row, const std::vector<std::string>& keys) const {
    for (const std::string& key : keys) {
      const auto found = entries_.find(key);
      if (found == entries_.end()) continue;
      const auto above = found->second.lower_bound(row.weight_centicarats);
      if (above == found->second.begin()) return above->second;
      const auto below = std::prev(above);
      const bool is_below_nearer =
          above == found->second.end() || row.weight_centicarats - below->first < above->first - row.weight_centicarats;
      return (is_below_nearer ? below : above)->second;
    }
    return nullptr;
  }

 private:
  std::map<std::string, std::map<std::int64_t, const Entry*>> entries_;  ///< by key and weight
};

/// Compares the rows of one event with the ledger's entries of that kind.
class KindComparison {
 public:
  KindComparison(const LedgerView& ledger, const std::string& party, const std::set<std::string>& other_names,
                 const std::set<std::string>& cancelled)
      : ledger_(ledger), party_(party), other_names_(other_names), cancelled_(cancelled) {}

  void add(const FileRows::Row& row, const Entry& entry) {
    if (entry.day != 0) include(entry.day);
    names_.insert(name_of(entry));
    rows_.push_back(&row);
  }

  /// Reads the ledger's entries, and pairs them with the rows that stand for them. Returns false if that fails.
  bool pair_entries(const Lookups& lookups, FileComparison& result) {
    const std::string action = this->action();
    const auto visit = [&](Entry entry) {
      // The entries of undated rows show how far back the file goes.
      if (!entry.is_undone && is_named(entry)) include(entry.day);
      entries_.push_back(std::move(entry));
      return previous_month_start(std::min(first_day_, day_of(ledger_.now)));
    };
    if (action == kWriteOffAction)
      for (const std::string& name : other_names_)
        if (const auto day = day_of_row_id(name)) include(*day);
    if (action == kDeliveryAction) list_deliveries(visit);
    if (action != kDeliveryAction && !list_entries(lookups, party_, action, visit)) {
      // A client that is set up without tables has always imported registers without this check.
      if (action == kWriteOffAction || (lookups.stock && has_entered_row()))
        for (const FileRows::Row* row : rows_) result.matches[row->key].is_unchecked = true;
      return false;
    }
    if (action == kWriteOffAction) {
      const WriteOffPairs pairs =
          match_write_offs(ledger_.visible, party_, rows_, other_names_, cancelled_, entries_, result);
      names_.insert(pairs.ids.begin(), pairs.ids.end());
      is_later_version_ = pairs.is_later_version;
    }
    for (const Entry& entry : entries_) {
      if (!is_named(entry)) continue;
      is_later_version_ = is_later_version_ || !entry.is_undone;
      offices_.insert(entry.office);
      if (!entry.is_undone) on_ledger_.insert(name_of(entry));
    }
    return true;
  }

  [[nodiscard]] std::string action() const { return rows_.front()->entry().value().action; }
  [[nodiscard]] bool is_later_version() const { return is_later_version_; }

  /// Adds the missing entries and the possible edits to `result`.
  void find_differences(bool is_later_version, FileComparison& result) {
    const bool is_only_row = rows_.size() + other_names_.size() == 1;
    std::ranges::sort(entries_, {}, [](const Entry& entry) { return std::tie(entry.day, entry.id); });
    EntriesByKey by_key;
    for (const Entry& entry : entries_) {
      if (entry.is_undone) continue;
      if (cancelled_.contains(name_of(entry)) && !result.restated.contains(entry.id) &&
          withdrawn_row_warning(ledger_.visible, {party_, ledger_.now}, {entry.action, "cancelled", entry.id}))
        by_key.add(entry, resemblance_keys(entry, {is_later_version, true, is_only_row}));
      if (is_named(entry)) continue;
      const bool is_missing =
          is_later_version && (offices_.empty() || offices_.contains(entry.office)) && covers(entry.day);
      if (is_missing && result.missing) result.missing->push_back(entry);
      const Suspicion suspicion{is_later_version, is_missing, is_only_row};
      by_key.add(entry, resemblance_keys(entry, suspicion));
      // A row without a date can have that of any missing entry.
      Entry undated = entry;
      undated.day = 0;
      if (is_missing) by_key.add(entry, resemblance_keys(undated, suspicion));
    }
    if (by_key.empty()) return;
    for (const FileRows::Row* row : rows_) {
      const Entry stated = row->entry().value();
      if (on_ledger_.contains(name_of(stated)) || result.matches.contains(row->key)) continue;
      if (const Entry* found =
              by_key.closest_to(stated, resemblance_keys(stated, {is_later_version, true, is_only_row})))
        result.matches[row->key].resembles = *found;
    }
  }

 private:
  void include(std::int32_t day) {
    first_day_ = std::min(first_day_, day);
    last_day_ = std::max(last_day_, day);
  }

  /// Tells from a sample of the rows whether the file has been imported before, which needs no tables.
  [[nodiscard]] bool has_entered_row() const {
    for (std::size_t at = 0; at < rows_.size(); at += rows_.size() / kSampledRowsMax + 1)
      if (find_on_ledger(ledger_.visible, *rows_[at]->event, party_, {}).is_same()) return true;
    return false;
  }

  /// The last row of a growing file may have been the only one of its month.
  [[nodiscard]] bool covers(std::int32_t day) const {
    const bool is_growing = last_day_ - first_day_ >= kMonthDaysMax || day_of(ledger_.now) - last_day_ <= kMonthDaysMax;
    return day >= month_start_of(first_day_) &&
           (is_growing ? previous_month_start(day) : month_start_of(day)) <= last_day_;
  }

  [[nodiscard]] bool is_named(const Entry& entry) const {
    const std::string name = name_of(entry);
    return names_.contains(name) || other_names_.contains(name);
  }

  /// The tables have no list of later deliveries, so it reads those of the certificates in the file.
  template <typename Visit>
  void list_deliveries(const Visit& visit) const {
    std::set<std::string> numbers;
    for (const FileRows::Row* row : rows_)
      numbers.insert(
          facts::resolve_numbers_in(ledger_.visible, *row->event, party_).event.receipt_supplement().number());
    for (const std::string& number : numbers) {
      const auto certificate = ledger::Transaction(ledger_.visible).find<v1::CertificateRecord>(number);
      if (!certificate || certificate->importer() != party_) continue;
      for (const v1::Delivery& delivery : certificate->deliveries())
        visit({std::string(kDeliveryAction), number, delivery.receipt_day(), delivery.weight_centicarats(),
               certificate->importer_trader(), certificate->exporter(), delivery.id()});
    }
  }

  const LedgerView& ledger_;
  const std::string& party_;
  const std::set<std::string>& other_names_;
  const std::set<std::string>& cancelled_;
  std::vector<const FileRows::Row*> rows_;
  std::vector<Entry> entries_;
  std::set<std::string> names_;      ///< of the entries for which the rows stand
  std::set<std::string> on_ledger_;  ///< those of `names_` that the ledger has
  std::set<std::string> offices_;    ///< that made those entries
  std::int32_t first_day_ = INT32_MAX;
  std::int32_t last_day_ = 0;
  bool is_later_version_ = false;
};

}  // namespace

std::optional<Entry> FileRows::Row::entry() const {
  std::optional<Entry> stated = entry_of(*event);
  if (stated && stated->trader.empty()) stated->trader = trader;
  return stated;
}

void FileRows::add_skipped(std::string_view why, const std::string& entry) {
  if (entry.empty()) return;
  names.push_back(entry);
  if (why == "cancelled") cancelled.push_back(entry);
}

FileComparison compare_file(const LedgerView& ledger, const Lookups& lookups, const std::string& party,
                            const FileRows& file) {
  FileComparison result;
  // The file itself may admit the participant.
  if (!ledger::Transaction(ledger.visible).find<v1::ParticipantRecord>(party)) return result;
  std::set<std::string> other_names;
  for (const std::string& name : file.names) other_names.insert({name, number_key(name)});
  std::set<std::string> cancelled;
  for (const std::string& name : file.cancelled) cancelled.insert({name, number_key(name)});
  std::map<std::string, KindComparison> kinds;
  for (const FileRows::Row& row : file.rows) {
    if (v1::CorrectWriteOff undo; row.event->other().UnpackTo(&undo)) other_names.insert(undo.id());
    if (auto entry = row.entry())
      kinds.try_emplace(entry->action, ledger, party, other_names, cancelled).first->second.add(row, *entry);
  }
  std::vector<KindComparison*> listed;
  for (auto& [action, kind] : kinds)
    if (kind.pair_entries(lookups, result)) listed.push_back(&kind);
  if (listed.size() < kinds.size()) result.missing.reset();
  // A certificate has few deliveries, so the file's other rows must tell whether it is a later version.
  const bool has_old_rows = std::ranges::any_of(listed, &KindComparison::is_later_version);
  for (KindComparison* kind : listed)
    kind->find_differences(kind->action() == kDeliveryAction ? has_old_rows : kind->is_later_version(), result);
  return result;
}

}  // namespace kimberlite::prepare
