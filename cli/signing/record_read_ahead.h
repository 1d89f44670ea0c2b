// Fetches a record together with those that will probably be read next, so that an import does not wait for a round
// trip in each line. It is the source of a RemoteState, which caches what has been read. Not thread-safe.
//
// A record that is stored under a line's number or id comes with the same kind of record for the upcoming lines. Any
// other record comes with those that were in use when all were last invalidated.
#pragma once

#include <array>
#include <cstddef>
#include <functional>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cli/nodes/record_batch.h"
#include "cli/nodes/remote_state.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

/// The prefixes of the state keys that end with a certificate number or a lot id.
inline constexpr auto kNumberedKeyPrefixes =
    std::to_array<std::string_view>({"certificate/", "recordings/", "incident/", "export-note/", "notes/", "lot/"});
/// The number of upcoming ids that are worth announcing.
inline constexpr std::size_t kUpcomingIdsMax = 256;

class RecordReadAhead {
 public:
  /// Has the contract of LedgerBackend::record_batch().
  using FetchBatch = std::function<Result<RecordBatch>(std::span<const std::string> keys)>;

  /// `list` is not used for reading ahead once it has failed, as it does for a trader.
  RecordReadAhead(FetchBatch fetch, RemoteState::List list) : fetch_(std::move(fetch)), list_(std::move(list)) {}
  /// Reads from one node. REQUIRES: `node` outlives this object.
  explicit RecordReadAhead(NodeClient& node);

  /// `upcoming` may be empty.
  void set_upcoming(UpcomingIds upcoming) { upcoming_ = std::move(upcoming); }
  /// Returns the record, or nullopt if there is none. Fails with the errors of the nodes.
  Result<std::optional<std::string>> fetch(const std::string& key);
  /// Returns the records whose keys start with `prefix`, or nullopt if they cannot be listed. It caches nothing.
  [[nodiscard]] std::optional<StateChanges> list(const std::string& prefix) const { return list_(prefix); }
  /// Drops the records whose keys start with `prefix`.
  void invalidate(std::string_view prefix);

 private:
  /// Returns `key`, and then the keys of the same kind for the upcoming lines that are not fetched yet.
  [[nodiscard]] std::vector<std::string> with_upcoming(const std::string& key, std::string_view prefix) const;
  /// Fetches the keys in the block of the first one with a listing, if they are many. Returns whether it did.
  bool list_block(std::span<const std::string> keys);

  FetchBatch fetch_;
  RemoteState::List list_;
  bool can_list_blocks_ = true;
  UpcomingIds upcoming_;
  RecordBatch fetched_;                 ///< cleared when it reaches kCachedRecordsMax
  std::set<std::string> in_use_;        ///< the keys without a number that were read since all were last invalidated
  std::set<std::string> used_earlier_;  ///< those of the period before, until they are requested again
};

}  // namespace kimberlite::cli
