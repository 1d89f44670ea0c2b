// Tests the table that keeps the memory of a long audit constant.
#include "cli/audit/disk_index.h"

#include <gtest/gtest.h>

#include <string>

namespace kimberlite::cli {
namespace {

TEST(DiskIndex, HoldsMoreThanFitsInItsMemory) {
  constexpr std::uint64_t kEntries = kDiskArrayMemoryBytesMax / 24;
  const auto digest = [](std::uint64_t number) { return sha256("key", std::to_string(number)); };
  DiskIndex index;
  for (std::uint64_t at = 0; at < kEntries; ++at) ASSERT_EQ(index.exchange(digest(at), at).value(), std::nullopt);
  for (std::uint64_t at = 0; at < kEntries; at += 7) ASSERT_EQ(index.exchange(digest(at), 0).value(), at);
  for (std::uint64_t at = 0; at < kEntries; ++at) ASSERT_EQ(index.find(digest(at)), at % 7 == 0 ? 0 : at);
  EXPECT_EQ(index.find(digest(kEntries)), std::nullopt);
}

}  // namespace
}  // namespace kimberlite::cli
