// Tests of when a silent peer is probed, and when it counts as hung.
#include "node/runtime/core/peer_liveness.h"

#include <gtest/gtest.h>

namespace kimberlite::runtime {
namespace {

constexpr std::uint64_t kManyChecks = 100;

TEST(PeerLiveness, ASilentPeerIsProbedTwiceBeforeItCountsAsHung) {
  PeerLiveness liveness;
  int probes = 0;
  for (std::uint64_t check = 1; check < kHungAfterChecks; ++check) probes += liveness.check(0, true) ? 1 : 0;
  EXPECT_EQ(probes, 2);
  EXPECT_FALSE(liveness.is_hung());
  liveness.check(0, true);
  EXPECT_TRUE(liveness.is_hung());
  liveness.check(1, true);
  EXPECT_FALSE(liveness.is_hung());
}

TEST(PeerLiveness, APeerThatSendsFramesIsNotProbed) {
  PeerLiveness liveness;
  for (std::uint64_t frames = 1; frames < kManyChecks; ++frames) EXPECT_FALSE(liveness.check(frames, true));
  EXPECT_FALSE(liveness.is_hung());
}

TEST(PeerLiveness, SilenceDoesNotCountWhileNoResponseIsExpected) {
  PeerLiveness liveness;
  for (std::uint64_t check = 0; check < kManyChecks; ++check) EXPECT_FALSE(liveness.check(0, false));
  EXPECT_FALSE(liveness.is_hung());
}

}  // namespace
}  // namespace kimberlite::runtime
