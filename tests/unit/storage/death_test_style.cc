// Makes death tests re-execute the program instead of only forking. An open store has threads, and a forked child could
// inherit one of their locks and deadlock.
#include <gtest/gtest.h>

namespace kimberlite::storage {
namespace {

class ThreadsafeDeathTests final : public ::testing::Environment {
 public:
  void SetUp() override { GTEST_FLAG_SET(death_test_style, "threadsafe"); }
};

[[maybe_unused]] const ::testing::Environment* const kRegistered =
    ::testing::AddGlobalTestEnvironment(new ThreadsafeDeathTests);  // gtest owns it

}  // namespace
}  // namespace kimberlite::storage
