// Tests the slot pool: which requests get a slot, and which slots are evicted.
#include "node/api/slot_pool.h"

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

class SlotPoolTest : public testing::Test {
 protected:
  std::optional<SlotPool::Id> acquire(const std::string& address, const std::string& name, std::size_t size = 1) {
    wait(kMoment);
    return pool_.acquire(boost::asio::ip::make_address(address), size, [this, name] { evicted_.push_back(name); });
  }

  void wait(std::chrono::milliseconds time) { now_ += time; }

  SlotPool::Time now_;
  SlotPool pool_{4, [this] { return now_; }};
  std::vector<std::string> evicted_;  ///< names of the evicted slots, in order of eviction
};

TEST_F(SlotPoolTest, EvictsNothingWhileCapacityIsFree) {
  for (const char* name : {"a", "b", "c", "d"}) ASSERT_TRUE(acquire("192.0.2.1", name)) << name;
  EXPECT_THAT(evicted_, IsEmpty());
}

TEST_F(SlotPoolTest, EvictsFromTheLargestHolder) {
  const auto first = acquire("192.0.2.9", "old and alone");
  for (const char* name : {"a", "b", "c"}) ASSERT_TRUE(acquire("192.0.2.1", name));
  EXPECT_TRUE(acquire("192.0.2.2", "new"));
  EXPECT_THAT(evicted_, ElementsAre("a"));
  ASSERT_TRUE(first);
  pool_.release(*first);
}

TEST_F(SlotPoolTest, LargestHolderReplacesOnlyItsOwnStalledSlots) {
  ASSERT_TRUE(acquire("192.0.2.9", "x"));
  ASSERT_TRUE(acquire("192.0.2.9", "y"));
  ASSERT_TRUE(acquire("192.0.2.1", "a"));
  ASSERT_TRUE(acquire("192.0.2.1", "b"));
  EXPECT_FALSE(acquire("192.0.2.1", "c")) << "the client would have three of the four slots";
  EXPECT_THAT(evicted_, IsEmpty());
  wait(kStalledAfter);
  EXPECT_TRUE(acquire("192.0.2.1", "c"));
  EXPECT_THAT(evicted_, ElementsAre("a"));
}

TEST_F(SlotPoolTest, LargeRequestEvictsStalledSlotsOfAnyClient) {
  ASSERT_TRUE(acquire("192.0.2.1", "a"));
  ASSERT_TRUE(acquire("192.0.2.2", "b"));
  ASSERT_TRUE(acquire("192.0.2.3", "c"));
  EXPECT_FALSE(acquire("192.0.2.4", "large", 3));
  EXPECT_THAT(evicted_, IsEmpty());
  wait(kStalledAfter);
  EXPECT_TRUE(acquire("192.0.2.4", "large", 3));
  EXPECT_THAT(evicted_, ElementsAre("a", "b"));
}

TEST_F(SlotPoolTest, ProgressProtectsASlot) {
  const auto busy = acquire("192.0.2.1", "busy");
  for (const char* name : {"idle", "idle too", "idle as well"}) ASSERT_TRUE(acquire("192.0.2.1", name));
  wait(kMoment);
  pool_.record_progress(*busy);
  EXPECT_TRUE(acquire("192.0.2.2", "new"));
  EXPECT_THAT(evicted_, ElementsAre("idle"));
}

TEST_F(SlotPoolTest, BreaksTiesByLongestTimeWithoutProgress) {
  const auto first = acquire("192.0.2.1", "first, and busy");
  ASSERT_TRUE(acquire("192.0.2.2", "second"));
  ASSERT_TRUE(acquire("192.0.2.3", "third"));
  ASSERT_TRUE(acquire("192.0.2.4", "fourth"));
  wait(kMoment);
  pool_.record_progress(*first);
  EXPECT_TRUE(acquire("192.0.2.5", "fifth"));
  EXPECT_THAT(evicted_, ElementsAre("second"));
}

TEST_F(SlotPoolTest, Ipv6PrefixCountsAsOneClient) {
  ASSERT_TRUE(acquire("2001:db8:0:1::1", "six"));
  ASSERT_TRUE(acquire("2001:db8:0:1:ffff::2", "six too"));
  ASSERT_TRUE(acquire("2001:db8:0:2::1", "its neighbour"));
  ASSERT_TRUE(acquire("192.0.2.1", "four"));
  EXPECT_TRUE(acquire("192.0.2.2", "new"));
  EXPECT_THAT(evicted_, ElementsAre("six"));
}

TEST_F(SlotPoolTest, LargeRequestEvictsSeveralSlots) {
  for (const char* name : {"a", "b", "c", "d"}) ASSERT_TRUE(acquire("192.0.2.1", name));
  EXPECT_TRUE(acquire("192.0.2.2", "large", 2));
  EXPECT_THAT(evicted_, ElementsAre("a", "b"));
}

TEST_F(SlotPoolTest, OversizedRequestEvictsNothing) {
  ASSERT_TRUE(acquire("192.0.2.1", "a"));
  EXPECT_FALSE(acquire("192.0.2.2", "too large", 5));
  EXPECT_THAT(evicted_, IsEmpty());
}

// For example, calls on a connection that accepts no data keep their slots until the connection closes.
TEST_F(SlotPoolTest, RejectsClientThatStillHoldsAnEvictedSlot) {
  std::vector<SlotPool::Id> crowd;
  for (int i = 0; i < 4; ++i) crowd.push_back(*acquire("192.0.2.1", std::to_string(i)));
  wait(kStalledAfter);
  crowd.push_back(*acquire("192.0.2.1", "4"));
  wait(kStalledAfter);
  EXPECT_FALSE(acquire("192.0.2.1", "5")) << "the evicted slot is not released yet";
  EXPECT_THAT(evicted_, ElementsAre("0"));
  for (int i = 0; i < 4; ++i) EXPECT_TRUE(acquire("192.0.2." + std::to_string(2 + i), "another")) << i;
  EXPECT_THAT(evicted_, ElementsAre("0", "1", "2", "3", "4"));
  EXPECT_FALSE(acquire("192.0.2.1", "5")) << "the other evicted slots are not released either";
  for (const auto id : crowd) pool_.release(id);
  EXPECT_TRUE(acquire("192.0.2.1", "5"));
}

TEST_F(SlotPoolTest, BoundsUnreleasedEvictedSlots) {
  constexpr std::size_t kMost = 4 * (1 + kEvictedFactor);
  std::vector<SlotPool::Id> held;
  for (std::size_t i = 0; i < kMost; ++i) held.push_back(*acquire("192.0.2." + std::to_string(i), std::to_string(i)));
  EXPECT_EQ(evicted_.size(), 4 * kEvictedFactor);
  EXPECT_FALSE(acquire("192.0.2.100", "one more"));
  pool_.release(held[0]);
  EXPECT_TRUE(acquire("192.0.2.100", "one more"));
}

TEST_F(SlotPoolTest, EvictedSlotAcceptsProgressAndIsReleasedOnce) {
  const auto first = acquire("192.0.2.1", "first");
  for (const char* name : {"b", "c", "d"}) ASSERT_TRUE(acquire("192.0.2.1", name));
  ASSERT_TRUE(acquire("192.0.2.2", "e"));
  ASSERT_THAT(evicted_, ElementsAre("first"));
  pool_.record_progress(*first);
  pool_.release(*first);
  EXPECT_DEATH(pool_.release(*first), "a slot is released only once");
}

TEST(SlotPool, ManyThreadsAcquireAndRelease) {
  SlotPool pool(8);
  std::vector<std::thread> threads;
  for (int thread = 0; thread < 4; ++thread) {
    threads.emplace_back([&, address = boost::asio::ip::make_address("192.0.2." + std::to_string(thread))] {
      for (int i = 0; i < 2'000; ++i) {
        std::vector<SlotPool::Id> mine;
        for (int j = 0; j < 4; ++j)
          if (const auto id = pool.acquire(address, 1, [] {})) mine.push_back(*id);
        for (const auto id : mine) pool.record_progress(id);
        for (const auto id : mine) pool.release(id);
      }
    });
  }
  for (auto& thread : threads) thread.join();
  int evictions = 0;
  EXPECT_TRUE(pool.acquire(boost::asio::ip::make_address("192.0.2.1"), 8, [&] { ++evictions; }));
  EXPECT_FALSE(pool.acquire(boost::asio::ip::make_address("192.0.2.1"), 1, [] {}))
      << "every slot was released exactly once";
  EXPECT_EQ(evictions, 0);
}

TEST(SlotPool, ReleasedEvictedSlotsNoLongerCount) {
  SlotPool pool(4);
  const auto one = boost::asio::ip::make_address("192.0.2.1");
  const auto other = boost::asio::ip::make_address("192.0.2.2");
  for (int i = 0; i < 100; ++i) {
    std::vector<SlotPool::Id> held;
    int evictions = 0;
    for (int j = 0; j < 4; ++j) held.push_back(*pool.acquire(one, 1, [&] { ++evictions; }));
    held.push_back(*pool.acquire(other, 2, [] {}));
    EXPECT_EQ(evictions, 2) << i;
    for (const auto id : held) pool.release(id);
  }
}

}  // namespace
}  // namespace kimberlite::api
