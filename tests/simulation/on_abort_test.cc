// Tests that a failed assertion reports the run and the end of its trace.
#include "tests/simulation/on_abort.h"

#include <gtest/gtest.h>

#include "proto/base/assert.h"

namespace kimberlite::simulation {
namespace {

TEST(OnAbortDeathTest, PrintsReplayCommand) {
  const auto stop = [] {
    explain_abort("simulation", [] { return CurrentRun{"--seed 7 --trace", true}; });
    KIMBERLITE_ASSERT(false, "something else");
  };
  EXPECT_EXIT(stop(), testing::ExitedWithCode(1), "expected: something else(.|\n)*replay: simulation --seed 7 --trace");
}

TEST(OnAbortDeathTest, ReplaysRunToGetTrace) {
  // The handler re-executes this test binary, so the "trace" is the list of tests.
  const auto stop = [] {
    explain_abort("simulation", [] { return CurrentRun{"--gtest_list_tests", false}; });
    KIMBERLITE_ASSERT(false, "something else");
  };
  EXPECT_EXIT(stop(), testing::ExitedWithCode(1), "ReplaysRunToGetTrace(.|\n)*FAILED: an assertion");
}

}  // namespace
}  // namespace kimberlite::simulation
