// Tests the slot pool: which requests get a slot, and which slots are evicted.
#include "node/api/seats.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <thread>
#include <vector>

namespace kimberlite::api {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

constexpr std::chrono::milliseconds kMoment{1};

class SeatsTest : public testing::Test {
 protected:
  std::optional<Seats::Id> take(const std::string& address, const std::string& name, std::size_t size = 1) {
    wait(kMoment);
    return seats_.take(boost::asio::ip::make_address(address), size, [this, name] { told_.push_back(name); });
  }

  void wait(std::chrono::milliseconds time) { now_ += time; }

  Seats::Time now_;
  Seats seats_{4, [this] { return now_; }};
  std::vector<std::string> told_;  ///< names of the evicted slots, in order of eviction
};

TEST_F(SeatsTest, EvictsNothingWhileCapacityIsFree) {
  for (const char* name : {"a", "b", "c", "d"}) ASSERT_TRUE(take("192.0.2.1", name)) << name;
  EXPECT_THAT(told_, IsEmpty());
}

TEST_F(SeatsTest, EvictsFromTheLargestHolder) {
  const auto first = take("192.0.2.9", "old and alone");
  for (const char* name : {"a", "b", "c"}) ASSERT_TRUE(take("192.0.2.1", name));
  EXPECT_TRUE(take("192.0.2.2", "new"));
  EXPECT_THAT(told_, ElementsAre("a"));
  ASSERT_TRUE(first);
  seats_.leave(*first);
}

TEST_F(SeatsTest, LargestHolderReplacesOnlyItsOwnStalledSlots) {
  ASSERT_TRUE(take("192.0.2.9", "x"));
  ASSERT_TRUE(take("192.0.2.9", "y"));
  ASSERT_TRUE(take("192.0.2.1", "a"));
  ASSERT_TRUE(take("192.0.2.1", "b"));
  EXPECT_FALSE(take("192.0.2.1", "c")) << "with it, three of the four";
  EXPECT_THAT(told_, IsEmpty());
  wait(kStalledAfter);
  EXPECT_TRUE(take("192.0.2.1", "c"));
  EXPECT_THAT(told_, ElementsAre("a"));
}

TEST_F(SeatsTest, LargeRequestEvictsStalledSlotsOfAnyClient) {
  ASSERT_TRUE(take("192.0.2.1", "a"));
  ASSERT_TRUE(take("192.0.2.2", "b"));
  ASSERT_TRUE(take("192.0.2.3", "c"));
  EXPECT_FALSE(take("192.0.2.4", "large", 3));
  EXPECT_THAT(told_, IsEmpty());
  wait(kStalledAfter);
  EXPECT_TRUE(take("192.0.2.4", "large", 3));
  EXPECT_THAT(told_, ElementsAre("a", "b"));
}

TEST_F(SeatsTest, ProgressProtectsASlot) {
  const auto busy = take("192.0.2.1", "busy");
  for (const char* name : {"idle", "idle too", "idle as well"}) ASSERT_TRUE(take("192.0.2.1", name));
  wait(kMoment);
  seats_.progressed(*busy);
  EXPECT_TRUE(take("192.0.2.2", "new"));
  EXPECT_THAT(told_, ElementsAre("idle"));
}

TEST_F(SeatsTest, BreaksTiesByLongestTimeWithoutProgress) {
  const auto first = take("192.0.2.1", "first, and busy");
  ASSERT_TRUE(take("192.0.2.2", "second"));
  ASSERT_TRUE(take("192.0.2.3", "third"));
  ASSERT_TRUE(take("192.0.2.4", "fourth"));
  wait(kMoment);
  seats_.progressed(*first);
  EXPECT_TRUE(take("192.0.2.5", "fifth"));
  EXPECT_THAT(told_, ElementsAre("second"));
}

TEST_F(SeatsTest, Ipv6PrefixCountsAsOneClient) {
  ASSERT_TRUE(take("2001:db8:0:1::1", "six"));
  ASSERT_TRUE(take("2001:db8:0:1:ffff::2", "six too"));
  ASSERT_TRUE(take("2001:db8:0:2::1", "its neighbour"));
  ASSERT_TRUE(take("192.0.2.1", "four"));
  EXPECT_TRUE(take("192.0.2.2", "new"));
  EXPECT_THAT(told_, ElementsAre("six"));
}

TEST_F(SeatsTest, LargeRequestEvictsSeveralSlots) {
  for (const char* name : {"a", "b", "c", "d"}) ASSERT_TRUE(take("192.0.2.1", name));
  EXPECT_TRUE(take("192.0.2.2", "large", 2));
  EXPECT_THAT(told_, ElementsAre("a", "b"));
}

TEST_F(SeatsTest, OversizedRequestEvictsNothing) {
  ASSERT_TRUE(take("192.0.2.1", "a"));
  EXPECT_FALSE(take("192.0.2.2", "too large", 5));
  EXPECT_THAT(told_, IsEmpty());
}

// For example, calls on a connection that accepts no data keep their slots until the connection closes.
TEST_F(SeatsTest, RejectsClientThatStillHoldsAnEvictedSlot) {
  std::vector<Seats::Id> crowd;
  for (int i = 0; i < 4; ++i) crowd.push_back(*take("192.0.2.1", std::to_string(i)));
  wait(kStalledAfter);
  crowd.push_back(*take("192.0.2.1", "4"));
  wait(kStalledAfter);
  EXPECT_FALSE(take("192.0.2.1", "5")) << "the evicted slot is not released yet";
  EXPECT_THAT(told_, ElementsAre("0"));
  for (int i = 0; i < 4; ++i) EXPECT_TRUE(take("192.0.2." + std::to_string(2 + i), "another")) << i;
  EXPECT_THAT(told_, ElementsAre("0", "1", "2", "3", "4"));
  EXPECT_FALSE(take("192.0.2.1", "5")) << "nor have the others";
  for (const auto id : crowd) seats_.leave(id);
  EXPECT_TRUE(take("192.0.2.1", "5"));
}

TEST_F(SeatsTest, BoundsUnreleasedEvictedSlots) {
  constexpr std::size_t kMost = 4 * (1 + kLeavingFactor);
  std::vector<Seats::Id> held;
  for (std::size_t i = 0; i < kMost; ++i) held.push_back(*take("192.0.2." + std::to_string(i), std::to_string(i)));
  EXPECT_EQ(told_.size(), 4 * kLeavingFactor);
  EXPECT_FALSE(take("192.0.2.100", "one more"));
  seats_.leave(held[0]);
  EXPECT_TRUE(take("192.0.2.100", "one more"));
}

TEST_F(SeatsTest, EvictedSlotAcceptsProgressAndIsReleasedOnce) {
  const auto first = take("192.0.2.1", "first");
  for (const char* name : {"b", "c", "d"}) ASSERT_TRUE(take("192.0.2.1", name));
  ASSERT_TRUE(take("192.0.2.2", "e"));
  ASSERT_THAT(told_, ElementsAre("first"));
  seats_.progressed(*first);
  seats_.leave(*first);
  EXPECT_DEATH(seats_.leave(*first), "a place is left once");
}

TEST(SlotPool, ManyThreadsAcquireAndRelease) {
  Seats seats(8);
  std::vector<std::thread> threads;
  for (int thread = 0; thread < 4; ++thread) {
    threads.emplace_back([&, address = boost::asio::ip::make_address("192.0.2." + std::to_string(thread))] {
      for (int i = 0; i < 2'000; ++i) {
        std::vector<Seats::Id> mine;
        for (int j = 0; j < 4; ++j)
          if (const auto id = seats.take(address, 1, [] {})) mine.push_back(*id);
        for (const auto id : mine) seats.progressed(id);
        for (const auto id : mine) seats.leave(id);
      }
    });
  }
  for (auto& thread : threads) thread.join();
  int told = 0;
  EXPECT_TRUE(seats.take(boost::asio::ip::make_address("192.0.2.1"), 8, [&] { ++told; }));
  EXPECT_FALSE(seats.take(boost::asio::ip::make_address("192.0.2.1"), 1, [] {})) << "all places were given back, once";
  EXPECT_EQ(told, 0);
}

TEST(SlotPool, ReleasedEvictedSlotsNoLongerCount) {
  Seats seats(4);
  const auto one = boost::asio::ip::make_address("192.0.2.1");
  const auto other = boost::asio::ip::make_address("192.0.2.2");
  for (int i = 0; i < 100; ++i) {
    std::vector<Seats::Id> held;
    int told = 0;
    for (int j = 0; j < 4; ++j) held.push_back(*seats.take(one, 1, [&] { ++told; }));
    held.push_back(*seats.take(other, 2, [] {}));
    EXPECT_EQ(told, 2) << i;
    for (const auto id : held) seats.leave(id);
  }
}

}  // namespace
}  // namespace kimberlite::api
