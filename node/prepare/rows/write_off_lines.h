// Matches the write-offs of an import file with those on the ledger.
//
// A row's id derives from its content, so the rules would accept an edited row on top of its earlier version. A new row
// is therefore compared with the write-offs that no row of the file stands for. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "node/prepare/rows/corrected_lines.h"
#include "node/prepare/warnings/repeat_finder.h"
#include "node/prepare/warnings/trader_directory.h"
#include "node/prepare/warnings/warnings.h"
#include "proto/base/error.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// The most write-offs that are read from the ledger for one file.
inline constexpr std::size_t kListedWriteOffsMax = 200'000;

inline bool is_write_off_line(const v1::Event& event) {
  return event.other().Is<v1::StockWriteOff>();
}

class WriteOffLines {
 public:
  /// `tables` must include the block at `height`. If a callback is empty or fails, every new row without an id of its
  /// own is rejected.
  WriteOffLines(RecordLister list, TableLookup tables, std::uint64_t height)
      : list_(std::move(list)), tables_(std::move(tables)), height_(height) {}

  /// Call this for every event of the file, before match().
  void announce(const v1::Event& event);
  /// Announces the write-offs of the file that are in other requests.
  void announce_ids(std::span<const std::string> ids);

  /// Looks up a line that `signer` signs, which must happen once. RowPlan::why of a rejection is "write_off_undone",
  /// "write_off_edited", "write_off_undo_pending" or empty. REQUIRES: is_write_off_line(event).
  LineMatch match(const StateReader& state, const SigningParty& signer, const v1::Event& event);

  /// Returns "write_off_similar" if a completed event that is no row resembles a write-off on the ledger, and
  /// "write_off_unchecked" if the write-offs cannot be listed.
  std::optional<EventWarning> check_single(const SigningParty& signer, const v1::Event& event);

 private:
  /// The ledger's write-offs of one month, before the file added any.
  struct Month {
    std::vector<v1::WriteOffRecord> others = {};  ///< those whose ids the file lacks
    bool has_row_of_file = false;                 ///< if true, the file is a later version of an imported one
  };

  /// The first days of the months that have a write-off which the file lacks, by its trader and weight.
  using MonthsByWeight = std::map<std::pair<std::string, std::int64_t>, std::set<std::int32_t>>;

  /// Returns the entry's month, the adjacent ones, and those in which its trader wrote off the same weight. Fails with
  /// UNAVAILABLE.
  Result<std::vector<const Month*>> months_to_compare(const std::string& party, const v1::StockWriteOff& entry);
  [[nodiscard]] Result<MonthsByWeight> list_weights(const std::string& party) const;
  Result<const Month*> month(const std::string& party, std::int32_t first_day);
  /// Calls `add` for the month's write-offs whose ids do not begin with `prefix`. Returns false if some may be missing.
  bool list_chosen_ids(const std::string& party, std::int32_t first_day, const std::string& prefix,
                       const RecordVisitor& add);
  LineMatch match_content(const StateReader& state, const SigningParty& signer, const v1::StockWriteOff& row);

  RecordLister list_;
  TableLookup tables_;
  std::uint64_t height_;
  std::map<std::string, Result<Month>> months_;
  std::map<std::string, Result<MonthsByWeight>> weights_;  ///< by party
  std::size_t listed_ = 0;
  // Each set has at most two ids for each line of the file.
  std::set<std::string> in_file_;
  std::set<std::string> undone_in_file_;
  std::set<std::string> claimed_;
  std::set<std::string> warned_of_;
};

}  // namespace kimberlite::prepare
