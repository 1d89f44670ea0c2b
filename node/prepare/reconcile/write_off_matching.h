// Pairs the write-offs of a file with those on the ledger. A row's id derives from its content and its reference, so an
// equal write-off has another id if it was entered by hand, or if a clerk has renumbered the rows. Thread-safe if the
// state reader is.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "node/prepare/reconcile/entries.h"
#include "node/prepare/reconcile/file_comparison.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// All rows of a monthly return have the month's last day, so that day tells no two write-offs apart.
inline bool has_own_day(const Entry& write_off) {
  return month_start_of(write_off.day + 1) != write_off.day + 1;
}

struct WriteOffPairs {
  std::set<std::string> ids;  ///< Of the entries for which the file has a row.
  bool is_later_version{};    ///< True if equal rows with other references show that.
};

/// Adds a match to `result` for each row that stands, or may stand, for an entry with another id. `other_ids` are those
/// of the file's skipped rows, and `cancelled` is a part of them.
WriteOffPairs match_write_offs(const StateReader& state, const std::string& party,
                               const std::vector<const FileRows::Row*>& rows, const std::set<std::string>& other_ids,
                               const std::set<std::string>& cancelled, const std::vector<Entry>& entries,
                               FileComparison& result);

}  // namespace kimberlite::prepare
