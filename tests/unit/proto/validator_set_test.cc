#include "proto/validators/validator_set.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <vector>

#include "samples.h"

namespace kimberlite {
namespace {

ValidatorSet three() {
  return ValidatorSet({{"IN", test::sample_key(4).public_key()},
                       {"AE", test::sample_key(1).public_key()},
                       {"BW", test::sample_key(2).public_key()}});
}

constexpr std::size_t kSizesTested = 100;

/// Counts the common members of two groups that overlap as little as possible: one takes validators from the front of
/// the set, the other from the back.
std::size_t least_overlap(std::size_t n, std::size_t first, std::size_t second) {
  std::vector<int> groups(n);
  for (std::size_t i = 0; i < first; ++i) ++groups.at(i);
  for (std::size_t i = 0; i < second; ++i) ++groups.at(n - 1 - i);
  return static_cast<std::size_t>(std::ranges::count(groups, 2));
}

TEST(Thresholds, FewerThanAThirdMayBeByzantine) {
  for (std::size_t n = 1; n <= kSizesTested; ++n) {
    EXPECT_LT(3 * max_faulty(n), n);
    EXPECT_GE(3 * (max_faulty(n) + 1), n) << "one more would be a third";
  }
  EXPECT_EQ(max_faulty(0), 0U);
}

TEST(Thresholds, TwoQuorumsShareAnHonestValidator) {
  for (std::size_t n = 1; n <= kSizesTested; ++n) {
    EXPECT_GT(least_overlap(n, quorum(n), quorum(n)), max_faulty(n)) << n;
    EXPECT_LE(least_overlap(n, quorum(n) - 1, quorum(n) - 1), max_faulty(n)) << n << ": a smaller quorum would do";
    EXPECT_LE(quorum(n), n - max_faulty(n)) << n << ": the honest validators are a quorum";
  }
}

TEST(Thresholds, AWeakQuorumIncludesAnHonestValidator) {
  for (std::size_t n = 1; n <= kSizesTested; ++n) {
    const std::size_t honest = n - max_faulty(n);
    EXPECT_EQ(least_overlap(n, weak_quorum(n), honest), 1U) << n;
    EXPECT_EQ(least_overlap(n, weak_quorum(n) - 1, honest), 0U) << n;
  }
}

TEST(Thresholds, TheHonestSignersOfAPublishedCheckpointConvinceAReader) {
  for (std::size_t n = 1; n <= kSizesTested; ++n) {
    const std::size_t honest = n - max_faulty(n);
    EXPECT_EQ(least_overlap(n, checkpoint_quorum(n), honest), weak_quorum(n)) << n;
    EXPECT_LE(checkpoint_quorum(n), honest) << n << ": the honest validators can publish by themselves";
  }
}

TEST(Thresholds, RecoveryStatementsIncludeAMemberOfEveryQuorum) {
  for (std::size_t n = 1; n <= kSizesTested; ++n) {
    EXPECT_EQ(least_overlap(n, recovery_threshold(n), quorum(n)), 1U) << n;
    EXPECT_EQ(least_overlap(n, recovery_threshold(n) - 1, quorum(n)), 0U) << n;
  }
}

TEST(Thresholds, AWeakQuorumCanMissAQuorumWhenTheSizeIsAMultipleOfThree) {
  for (std::size_t n = 1; n <= kSizesTested; ++n)
    EXPECT_EQ(least_overlap(n, weak_quorum(n), quorum(n)) == 0, n % 3 == 0) << n;
}

TEST(ValidatorSet, IsInOrderOfParticipant) {
  const ValidatorSet set = three();
  ASSERT_EQ(set.size(), 3U);
  EXPECT_EQ(set[0].participant, "AE");
  EXPECT_EQ(set[1].participant, "BW");
  EXPECT_EQ(set[2].participant, "IN");
  EXPECT_EQ(set.index_of(test::sample_key(4).public_key()), 2U);
  EXPECT_EQ(set.index_of(test::sample_key(9).public_key()), std::nullopt);
}

TEST(ValidatorSet, DigestIsOfPrefixedCodesAndKeys) {
  const std::string prefix("\0\0\0\2", 4);
  const std::string list = prefix + "AE" + test::sample_public_key(1) + prefix + "BW" + test::sample_public_key(2) +
                           prefix + "IN" + test::sample_public_key(4);
  EXPECT_EQ(three().digest(), sha256("kimberlite/v1/validators\n" + list));
  EXPECT_EQ(ValidatorSet().digest(), sha256("kimberlite/v1/validators\n"));
}

TEST(ValidatorSetDeathTest, DuplicatesAbort) {
  const PublicKey key = test::sample_key(1).public_key();
  EXPECT_DEATH(ValidatorSet({{"AE", key}, {"AE", test::sample_key(2).public_key()}}), "one validator");
  EXPECT_DEATH(ValidatorSet({{"AE", key}, {"BW", key}}), "no two validators share a key");
}

}  // namespace
}  // namespace kimberlite
