// Compares a whole file with the entries that its office has on the ledger, before anything is signed. It finds the
// entries that the file lacks, and the rows that may be edits of them. The result depends only on the file and the
// ledger, so it is the same on every computer. Not thread-safe.
//
// A file that names some of the office's entries is a later version of an imported one. Only then is an entry
// *missing*: the file lacks it, although it is of the same kind and office, and lies within the file's months. A file
// that spans more than a month, or has a row from the last month, may be growing, so the next month counts too. In a
// later version, little resemblance suffices for a possible edit. In any other file, it takes more than chance can
// explain.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "node/prepare/ledger_view.h"
#include "node/prepare/reconcile/entries.h"

namespace kimberlite::prepare {

/// What the whole file shows about one row. Its plan (rows/row_planner.h) needs it.
struct RowMatch {
  std::string same = {};                ///< The id of the write-off that the row stands for, if that is not its own.
  std::optional<Entry> resembles = {};  ///< An entry that the file lacks, and of which the row may be an edit.
  bool is_unchecked = false;            ///< True if it may be an edit of an entry that could not be listed.
};

/// The rows of one party.
struct FileRows {
  struct Row {
    std::size_t key;          ///< Identifies the row in the result.
    const v1::Event* event;   ///< Well-formed, and with its assigned id.
    std::string trader = {};  ///< The importing trader, if only the row's printed certificate names one.

    /// Returns nullopt unless the row moves carats.
    [[nodiscard]] std::optional<Entry> entry() const;
  };
  std::vector<Row> rows = {};
  /// The numbers and ids in rows that are faulty or skipped. Their entries are not missing.
  std::vector<std::string> names = {};
  /// Those of `names` whose rows are cancelled. A new row may be such a row, typed again.
  std::vector<std::string> cancelled = {};

  /// Adds a row that the reader has skipped. The arguments are those of registers::SkippedRow.
  void add_skipped(std::string_view why, const std::string& entry);
};

struct FileComparison {
  std::map<std::size_t, RowMatch> matches = {};  ///< By the row's key. Most rows have none.
  std::set<std::string> restated = {};           ///< The ids of cancelled rows for whose entries other rows stand.
  /// Ordered by kind and date. It is nullopt if the tables could not list all entries.
  std::optional<std::vector<Entry>> missing = std::vector<Entry>();
};

/// `ledger.visible` is read only for write-offs, later deliveries and cancelled rows.
FileComparison compare_file(const LedgerView& ledger, const Lookups& lookups, const std::string& party,
                            const FileRows& file);

}  // namespace kimberlite::prepare
