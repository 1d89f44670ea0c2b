#include "tests/bench/distances.h"

#include <gtest/gtest.h>

namespace kimberlite::bench {
namespace {

TEST(Distances, FinalityTakesFourDelaysOrThreeAtTheLeader) {
  const Distances even({{0, 50, 50, 50}, {50, 0, 50, 50}, {50, 50, 0, 50}, {50, 50, 50, 0}});
  EXPECT_EQ(even.finality_min_ms(0, 1, {0, 1, 2, 3}), 200);
  EXPECT_EQ(even.finality_min_ms(1, 1, {0, 1, 2, 3}), 150);
}

TEST(Distances, ADistantValidatorCountsOnlyIfTheQuorumNeedsIt) {
  const Distances one_far({{0, 10, 10, 100}, {10, 0, 10, 100}, {10, 10, 0, 100}, {100, 100, 100, 0}});
  EXPECT_EQ(one_far.finality_min_ms(0, 1, {0, 1, 2, 3}), 40);
  // Validator 3 votes at 110 ms. Validator 1 gets that vote at 210 ms, and its finalize vote arrives 10 ms later.
  // Validator 3 gets the vote of validator 0 at 120 ms, and its finalize vote also arrives at 220 ms.
  EXPECT_EQ(one_far.finality_min_ms(0, 1, {0, 1, 3}), 220);
}

TEST(Distances, RandomRoundTripsAreSymmetricAndInRange) {
  const Distances drawn = Distances::random(20, 1);
  for (std::size_t from = 0; from < 20; ++from) {
    EXPECT_EQ(drawn.one_way_ms(from, from), 0);
    for (std::size_t to = 0; to < from; ++to) {
      EXPECT_EQ(drawn.one_way_ms(from, to), drawn.one_way_ms(to, from));
      EXPECT_GE(drawn.one_way_ms(from, to), 50);
      EXPECT_LE(drawn.one_way_ms(from, to), 150);
    }
  }
}

}  // namespace
}  // namespace kimberlite::bench
