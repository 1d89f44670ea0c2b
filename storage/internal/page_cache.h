// A bounded cache of decoded pages of the latest committed Merkle map, so that the top of the tree is not read and
// parsed for every block. Each entry records a height since which the page has not changed. A snapshot from before that
// height reads the page from the database instead. Thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <mutex>
#include <optional>
#include <unordered_map>

#include "proto/base/types.h"
#include "storage/map_page.h"
#include "storage/state_overlay.h"

namespace kimberlite::storage {

/// Maximum number of cached pages, of 1 to 3 KiB each.
inline constexpr std::size_t kCachedPagesMax = 16 * 1024;
/// Pages below the top levels are cached only if they have this many occupied slots. Most pages of a map hold two or
/// three leaves, and are rarely read twice.
inline constexpr int kCachedPageSlotsMin = 8;
/// Pages with at most this many steps from the root are always cached. There are at most 273 of them.
inline constexpr unsigned kAlwaysCachedNibblesMax = 2;

class PageCache {
 public:
  explicit PageCache(Height committed) : committed_(committed) {}

  /// Returns the page as of `height`, or nullopt on a cache miss. A null pointer is a hit and means that the page does
  /// not exist.
  [[nodiscard]] std::optional<MapPagePtr> find(const MapPageId& id, Height height);
  /// Caches a page read from the state at `height`. Does nothing unless that is still the latest committed height.
  void put(const MapPageId& id, Height height, const MapPagePtr& page);
  /// Makes `height` the latest committed height and caches the pages that changed.
  void advance(Height height, const MapPages& changes);

 private:
  struct Entry {
    MapPagePtr page;
    Height unchanged_since;
  };
  // The cache approximates LRU with two generations of entries: when `young_` is full, it replaces `old_`. The maps are
  // never iterated, so their nondeterministic order is harmless.
  using Pages = std::unordered_map<MapPageId, Entry, MapPageIdHash>;

  void insert(const MapPageId& id, const Entry& entry);

  std::mutex mutex_;
  Height committed_;
  Pages young_;
  Pages old_;
};

}  // namespace kimberlite::storage
