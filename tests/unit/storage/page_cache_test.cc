// Tests that the page cache returns either the page for the requested height or a miss, and that its size is bounded.
#include "storage/internal/page_cache.h"

#include <gtest/gtest.h>

#include "proto/state/state_map.h"

namespace kimberlite::storage {
namespace {

MapPagePtr page_numbered(int number, int slots = kCachedPageSlotsMin) {
  MapPage page;
  for (int slot = 0; slot < slots; ++slot) page.set_node(slot, sha256(std::to_string(number)));
  return std::make_shared<const MapPage>(page);
}

MapPageId id_numbered(int number) {
  return {63, map_path(std::to_string(number))};
}

TEST(PageCache, HitsOnlyForHeightsSinceLastChange) {
  PageCache cache(Height{5});
  const MapPageId id;
  EXPECT_EQ(cache.find(id, Height{5}), std::nullopt);
  const MapPagePtr old = page_numbered(1);
  cache.put(id, Height{5}, old);
  EXPECT_EQ(cache.find(id, Height{5}), old);
  EXPECT_EQ(cache.find(id, Height{4}), std::nullopt) << "it may have changed at height 5";

  cache.advance(Height{6}, {});
  EXPECT_EQ(cache.find(id, Height{6}), old) << "unchanged by block 6";
  const MapPagePtr young = page_numbered(2);
  cache.advance(Height{7}, {{id, {young, 1}}});
  EXPECT_EQ(cache.find(id, Height{7}), young);
  EXPECT_EQ(cache.find(id, Height{6}), std::nullopt) << "an old snapshot reads from the database";
}

TEST(PageCache, IgnoresPagesReadByOldSnapshots) {
  PageCache cache(Height{5});
  cache.advance(Height{6}, {});
  cache.put(MapPageId{}, Height{5}, page_numbered(1));
  EXPECT_EQ(cache.find(MapPageId{}, Height{6}), std::nullopt);
}

TEST(PageCache, CachesAbsentPages) {
  PageCache cache(Height{5});
  cache.put(MapPageId{}, Height{5}, nullptr);
  ASSERT_TRUE(cache.find(MapPageId{}, Height{5}));
  EXPECT_EQ(*cache.find(MapPageId{}, Height{5}), nullptr);
}

TEST(PageCache, KeepsSparsePagesOnlyNearTheRoot) {
  PageCache cache(Height{1});
  const MapPagePtr sparse = page_numbered(1, kCachedPageSlotsMin - 1);
  cache.put(MapPageId{}, Height{1}, sparse);
  EXPECT_EQ(cache.find(MapPageId{}, Height{1}), sparse);
  cache.put(id_numbered(1), Height{1}, nullptr);
  cache.advance(Height{2}, {{id_numbered(1), {sparse, 1}}});
  EXPECT_EQ(cache.find(id_numbered(1), Height{2}), std::nullopt) << "the entry for the absent page is stale";
}

TEST(PageCache, EvictsUnusedPages) {
  PageCache cache(Height{1});
  const MapPagePtr page = page_numbered(1);
  const auto count = static_cast<int>(kCachedPagesMax);
  for (int number = 0; number < count; ++number) {
    cache.put(id_numbered(number), Height{1}, page);
    EXPECT_TRUE(cache.find(id_numbered(0), Height{1})) << "the frequently used page was evicted at " << number;
  }
  EXPECT_FALSE(cache.find(id_numbered(1), Height{1}));
  EXPECT_TRUE(cache.find(id_numbered(count - 1), Height{1}));
  EXPECT_LE(page.use_count(), static_cast<long>(kCachedPagesMax) + 1);
}

}  // namespace
}  // namespace kimberlite::storage
