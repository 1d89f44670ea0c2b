#include "node/api/state_page.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace kimberlite::api {
namespace {

TEST(StatePage, EndsBeforeItIsTooLargeForAClient) {
  constexpr std::size_t kRecord = kPageBytesMax / 4;
  std::vector<storage::StateItem> items(10, {"k", std::string(kRecord, 'x')});
  EXPECT_EQ(next_page(items, 2).size(), 2U);
  EXPECT_EQ(next_page(items, 10).size(), 3U) << "four items and their keys exceed the page size";
  items.front().value = std::string(2 * kPageBytesMax, 'x');
  EXPECT_EQ(next_page(items, 10).size(), 1U) << "a page always has at least one item";
  EXPECT_TRUE(next_page({}, 10).empty());
}

}  // namespace
}  // namespace kimberlite::api
