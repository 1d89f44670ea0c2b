// Tests that a leader's blocks grow on a fast network, and stay small on a slow one and after a pause.
#include "node/runtime/blocks/block_limit.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "node/runtime/blocks/execution.h"

namespace kimberlite::runtime {
namespace {

// Makes 20 full blocks, each of which takes 100 ms plus this time per envelope. Returns the longest duration.
std::int64_t make_full_blocks(BlockLimit& limit, TimeMs& now, std::int64_t us_per_envelope) {
  std::int64_t longest_ms = 0;
  for (int block = 0; block < 20; ++block) {
    const std::size_t envelopes = limit.envelopes_max(now);
    const std::int64_t ms = 100 + static_cast<std::int64_t>(envelopes) * us_per_envelope / 1'000;
    longest_ms = std::max(longest_ms, ms);
    now.value += ms;
    limit.on_block(envelopes, now);
  }
  return longest_ms;
}

TEST(BlockLimit, ReachesTheMaximumOnAFastNetworkAndFallsAfterAPause) {
  BlockLimit limit(1'000);
  TimeMs now{1'000'000};
  make_full_blocks(limit, now, 100);
  EXPECT_EQ(limit.envelopes_max(now), kBlockEnvelopesMax);
  EXPECT_EQ(limit.envelopes_max(TimeMs{now.value + 4'000}), kBlockLimitMin);
}

TEST(BlockLimit, ASmallBlockLowersTheLimitOnlyIfItWasSlow) {
  BlockLimit limit(1'000);
  TimeMs now{1'000'000};
  make_full_blocks(limit, now, 100);
  now.value += 300;
  limit.on_block(1, now);
  EXPECT_EQ(limit.envelopes_max(now), kBlockEnvelopesMax);
  now.value += 2'000;
  limit.on_block(1, now);
  EXPECT_EQ(limit.envelopes_max(now), kBlockLimitMin);
}

TEST(BlockLimit, SmallBlocksInQuickSuccessionDoNotRaiseTheLimit) {
  BlockLimit limit(1'000);
  TimeMs now{1'000'000};
  for (int block = 0; block < 20; ++block) limit.on_block(10, TimeMs{++now.value});
  EXPECT_EQ(limit.envelopes_max(now), kBlockLimitMin);
}

TEST(BlockLimit, KeepsProposalsWithinTheLeaderTimeoutOnThinLinks) {
  for (const std::int64_t us_per_envelope : {1'000, 4'000, 12'000}) {
    BlockLimit limit(1'000);
    TimeMs now{1'000'000};
    EXPECT_LT(make_full_blocks(limit, now, us_per_envelope), 2'000) << us_per_envelope;
    EXPECT_GT(limit.envelopes_max(now), kBlockLimitMin) << us_per_envelope;
  }
}

}  // namespace
}  // namespace kimberlite::runtime
