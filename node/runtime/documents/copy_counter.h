// Remembers which peers have said that they have a file, for the documents that clients have recently asked about. The
// count is only as true as the peers' statements. Thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <mutex>
#include <optional>
#include <set>

#include "proto/base/types.h"
#include "proto/messages/document.h"

namespace kimberlite::runtime::documents {

/// The number of documents whose holders are remembered. A new document replaces the oldest.
inline constexpr std::size_t kCountedDocumentsMax = 1'024;
/// The peers are asked about one document at most once in this time.
inline constexpr std::int64_t kCountRefreshMs = 2'000;

class CopyCounter {
 public:
  /// Returns the number of connected peers that are known to have the file, and queues a query unless one was queued
  /// recently. `now` is the steady clock's time.
  std::size_t count(const DocumentId& id, TimeMs now);
  [[nodiscard]] bool has_query() const;
  /// Removes and returns a document about which the peers should be asked.
  std::optional<DocumentId> next_query();

  void on_holding(std::size_t peer, const DocumentId& id, bool has_file);
  void disconnected(std::size_t peer);

 private:
  struct Entry {
    std::set<std::size_t> holders;
    std::optional<TimeMs> asked;
    bool is_queued{};
  };

  mutable std::mutex mutex_;
  std::map<DocumentId, Entry> entries_;
  std::deque<DocumentId> by_age_;   // the keys of `entries_`, oldest first
  std::deque<DocumentId> queries_;  // the entries with `is_queued`
};

}  // namespace kimberlite::runtime::documents
