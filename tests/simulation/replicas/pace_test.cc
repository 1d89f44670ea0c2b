// Tests when PaceChecker reports a replica as lagging.
#include "tests/simulation/replicas/pace.h"

#include <gtest/gtest.h>

#include "tests/simulation/violation.h"

namespace kimberlite::simulation {
namespace {

constexpr std::int64_t kDeltaMs = 1000;

/// Records the views of two replicas and runs a check. With `follows`, the first replica does not vote.
void look(PaceChecker& pace, std::int64_t now_ms, std::uint64_t first, std::uint64_t second,
          std::uint64_t second_epoch = 1, bool follows = false) {
  pace.record_position(0, Epoch{1}, View{first}, !follows);
  pace.record_position(1, Epoch{second_epoch}, View{second}, true);
  pace.check(now_ms);
}

TEST(PaceChecker, AllowsLagOfOneDelta) {
  PaceChecker pace(kDeltaMs);
  look(pace, 0, 5, 5);
  look(pace, 250, 5, 6);
  look(pace, 1000, 5, 7);
  look(pace, 1250, 6, 8);
  look(pace, 2000, 7, 8);
}

TEST(PaceChecker, ReportsLagAboveOneDelta) {
  PaceChecker pace(kDeltaMs);
  look(pace, 0, 5, 5);
  look(pace, 250, 5, 6);
  look(pace, 1000, 5, 7);
  EXPECT_THROW(look(pace, 1250, 5, 8), Violation);
}

TEST(PaceChecker, IgnoresReplicasInOtherEpochs) {
  PaceChecker pace(kDeltaMs);
  look(pace, 0, 5, 9);
  look(pace, 1000, 5, 9);
  for (std::int64_t now_ms = 1500; now_ms <= 4000; now_ms += 500) look(pace, now_ms, 5, 3, 2);
  pace.record_position(0, Epoch{2}, View{1}, true);  // node 0 has just caught up
  pace.record_position(1, Epoch{2}, View{4}, true);
  pace.check(4500);
  look(pace, 5000, 5, 4, 2);
}

// Such a replica learns the current view with its peers' next retry, not within Δ.
TEST(PaceChecker, ExemptsViewsEnteredBeforeReplicaJoinedEpoch) {
  PaceChecker pace(kDeltaMs);
  look(pace, 0, 5, 5);
  const auto look_in_second = [&pace](std::int64_t now_ms, std::uint64_t first, std::uint64_t second) {
    pace.record_position(0, Epoch{2}, View{first}, true);
    pace.record_position(1, Epoch{2}, View{second}, true);
    pace.check(now_ms);
  };
  for (std::int64_t now_ms = 250; now_ms <= 2000; now_ms += 250) look(pace, now_ms, 5, 8, 2);
  for (std::int64_t now_ms = 2250; now_ms <= 4000; now_ms += 250) look_in_second(now_ms, 1, 8);
  look_in_second(4250, 1, 9);
  look_in_second(5000, 1, 9);
  EXPECT_THROW(look_in_second(5250, 1, 9), Violation) << "the view was entered while the node was online";
}

TEST(PaceChecker, ExemptsEpochThatAReplicaHasLeft) {
  PaceChecker pace(kDeltaMs);
  look(pace, 0, 5, 5);
  look(pace, 250, 5, 6);
  for (std::int64_t now_ms = 500; now_ms <= 3000; now_ms += 250) look(pace, now_ms, 5, 1, 2);
}

TEST(PaceChecker, NonVotingReplicaDoesNotSetPace) {
  PaceChecker pace(kDeltaMs);
  look(pace, 0, 5, 5, 1, true);
  for (std::int64_t now_ms = 500; now_ms <= 3000; now_ms += 500) look(pace, now_ms, 6, 5, 1, true);
  look(pace, 3500, 6, 7, 1, true);
  look(pace, 4000, 6, 7, 1, true);
  EXPECT_THROW(look(pace, 4500, 6, 7, 1, true), Violation);
}

}  // namespace
}  // namespace kimberlite::simulation
