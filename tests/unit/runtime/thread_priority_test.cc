// Tests that lower_thread_priority() affects only the calling thread and does not accumulate.
#include "node/runtime/platform/thread_priority.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <thread>

namespace kimberlite::runtime {
namespace {

int own_nice() {
  return ::getpriority(PRIO_PROCESS, static_cast<id_t>(::gettid()));
}

TEST(ThreadPriority, LowersOnlyTheCallingThreadAndOnlyOnce) {
  const int before = own_nice();
  int after = 0;
  int of_its_child = 0;
  std::thread([&] {
    lower_thread_priority();
    lower_thread_priority();
    after = own_nice();
    std::thread([&] {
      lower_thread_priority();
      of_its_child = own_nice();
    }).join();
  }).join();
  EXPECT_EQ(after, std::min(before + kLowPriorityNice, 19));
  EXPECT_EQ(of_its_child, after) << "a thread inherits the nice value of its creator";
  EXPECT_EQ(own_nice(), before);
}

}  // namespace
}  // namespace kimberlite::runtime
