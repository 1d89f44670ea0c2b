// Tests each rule of the soak checker on synthetic samples. Does not cover how the samples are measured.
#include "tests/bench/soak_checker.h"

#include <gtest/gtest.h>

namespace kimberlite::bench {
namespace {

constexpr double kRunMinutes = 24 * 60;

/// Returns one row per minute. Memory rises to 160 MiB in an hour, then fluctuates by 10 MiB like write buffers do.
std::vector<ResourceUsage> rows(double minutes) {
  std::vector<ResourceUsage> made;
  for (double minute = 1; minute <= minutes; ++minute) {
    const double filling = minute < 60 ? minute : 60;
    const int swing = static_cast<int>(minute) * 7 % 11 - 5;
    made.push_back({.minute = minute, .resident_mib = 100 + filling + swing, .folder_mib = minute, .descriptors = 40});
  }
  return made;
}

TEST(SoakChecker, AcceptsFullCachesThatFluctuate) {
  EXPECT_TRUE(find_resource_growth(rows(kRunMinutes)).empty());
  EXPECT_TRUE(find_resource_growth(rows(kCheckedMinutesMin)).empty());
}

TEST(SoakChecker, DetectsMemoryLeak) {
  auto leaking = rows(kRunMinutes);
  for (auto& row : leaking) row.resident_mib += 10 * row.minute / kRunMinutes;
  const auto found = find_resource_growth(leaking);
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found.front(), "memory grows");
}

TEST(SoakChecker, DetectsDescriptorLeak) {
  auto leaking = rows(kRunMinutes);
  for (auto& row : leaking) row.descriptors += static_cast<std::uint64_t>(row.minute) / 60;
  const auto found = find_resource_growth(leaking);
  ASSERT_EQ(found.size(), 1U);
  EXPECT_NE(found.front().find("descriptors grow: 52 in the first half, 64"), std::string::npos) << found.front();
}

TEST(SoakChecker, IgnoresShortRun) {
  auto filling = rows(kCheckedMinutesMin - 1);
  for (auto& row : filling) row.resident_mib += row.minute;
  EXPECT_TRUE(find_resource_growth(filling).empty());
}

}  // namespace
}  // namespace kimberlite::bench
