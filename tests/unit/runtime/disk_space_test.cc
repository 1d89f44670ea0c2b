// Tests of the low disk space warning.
#include "node/runtime/daemon/disk_space.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "proto/base/civil_time.h"

namespace kimberlite::runtime {
namespace {

using ::testing::HasSubstr;
using ::testing::IsEmpty;

constexpr std::uint64_t kGibibyte = 1024UL * 1024 * 1024;
constexpr TimeMs kBegan{1'767'225'600'000};

std::string after_days(std::int64_t days, std::uint64_t free, std::uint64_t used) {
  return disk_warning(DiskSpace{free, kDiskReserveBytesMin}, used, kBegan, TimeMs{kBegan.value + days * kDayMs});
}

TEST(DiskSpace, ProjectsDaysLeftFromTheGrowthRate) {
  EXPECT_THAT(after_days(100, 50 * kGibibyte, 100 * kGibibyte), HasSubstr("full in 49 days"));
  EXPECT_THAT(after_days(100, 100 * kGibibyte, 100 * kGibibyte), IsEmpty())
      << "the disk is full in 99 days, which needs no warning";
}

TEST(DiskSpace, IgnoresTheGrowthRateOfANewLog) {
  EXPECT_THAT(after_days(1, 2 * kGibibyte, kGibibyte), IsEmpty());
  EXPECT_THAT(after_days(1, kGibibyte / 2, kGibibyte), HasSubstr("512 MiB free"));
}

TEST(DiskSpace, WarnsOfLowSpaceEvenWithSlowGrowth) {
  EXPECT_THAT(after_days(4'000, kGibibyte / 2, 4'000), HasSubstr("512 MiB free"));
  EXPECT_THAT(after_days(4'000, 2 * kGibibyte, 4'000), IsEmpty());
}

TEST(DiskSpace, DistinguishesAFullDiskFromAnUnknownOne) {
  EXPECT_THAT(after_days(1, 0, 0), HasSubstr("0 MiB free"));
  EXPECT_THAT(disk_warning(std::nullopt, 0, kBegan, kBegan), IsEmpty());
}

TEST(DiskSpace, WarnsBeforeTheReserveOfALargeDiskRefusesAnUpload) {
  constexpr std::uint64_t kUploadBytes = 20UL * 1024 * 1024;
  EXPECT_THAT(disk_warning(DiskSpace{2 * kGibibyte + kUploadBytes, 2 * kGibibyte}, 0, kBegan, kBegan),
              HasSubstr("2048 MiB for the ledger"));
}

TEST(DiskSpace, ReservesTwoPercentWithinItsLimits) {
  EXPECT_EQ(disk_reserve_bytes(kGibibyte), kGibibyte / 4);
  EXPECT_EQ(disk_reserve_bytes(50 * kGibibyte), kGibibyte);
  EXPECT_EQ(disk_reserve_bytes(4'000 * kGibibyte), 2 * kGibibyte);
}

}  // namespace
}  // namespace kimberlite::runtime
