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
  constexpr int kStep = 1;  // The tests run near the highest nice value, which would hide a second, larger step.
  const int before = own_nice();
  int after = 0;
  int of_its_child = 0;
  std::thread([&] {
    lower_thread_priority(kStep);
    lower_thread_priority(kStep);
    after = own_nice();
    std::thread([&] {
      lower_thread_priority(kStep);
      of_its_child = own_nice();
    }).join();
  }).join();
  EXPECT_EQ(after, std::min(before + kStep, 19));
  EXPECT_EQ(of_its_child, after) << "a thread inherits the nice value of its creator";
  EXPECT_EQ(own_nice(), before);
}

}  // namespace
}  // namespace kimberlite::runtime
