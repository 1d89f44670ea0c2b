// Tests of Submissions: each waiting client gets exactly one response, and rejections are cached.
#include "node/runtime/blocks/submissions.h"

#include <gtest/gtest.h>

namespace kimberlite::runtime {
namespace {

Digest id(std::uint32_t number) {
  Digest out;
  for (std::size_t i = 0; i < 4; ++i) out.bytes[i] = static_cast<std::uint8_t>(number >> (8 * i));
  return out;
}

const SteadyTime kStart{};
const SteadyTime kLater = kStart + std::chrono::seconds(1);

TEST(Submissions, NotifiesEveryWaiterOnce) {
  Submissions submissions;
  int answers = 0;
  for (int i = 0; i < 3; ++i) submissions.wait(id(1), kLater, [&](const SubmitResult&) { ++answers; });
  submissions.wait(id(2), kLater, [&](const SubmitResult&) { answers += 100; });
  submissions.resolve(id(1), {Outcome::kFinal, {Height{3}, LogIndex{9}}, {}}, Height{3});
  submissions.resolve(id(1), {Outcome::kFinal, {Height{3}, LogIndex{9}}, {}}, Height{3});
  EXPECT_EQ(answers, 3);
  EXPECT_EQ(submissions.waiting(), 1U);
}

TEST(Submissions, ReturnsPendingAtTheDeadline) {
  Submissions submissions;
  std::optional<Outcome> outcome;
  submissions.wait(id(1), kLater, [&](const SubmitResult& result) { outcome = result.outcome; });
  EXPECT_EQ(submissions.next_deadline(), kLater);
  submissions.expire(kStart);
  EXPECT_FALSE(outcome);
  submissions.expire(kLater);
  EXPECT_EQ(outcome, Outcome::kPending);
  EXPECT_FALSE(submissions.next_deadline());
}

TEST(Submissions, BoundsTheRefusalCache) {
  Submissions submissions;
  const ledger::Refusal refusal{Reason::DUPLICATE_NUMBER, 0, "number", "used"};
  submissions.cache_refusal(id(0), refusal, Height{3});
  ASSERT_TRUE(submissions.cached_refusal(id(0)));
  EXPECT_EQ(submissions.cached_refusal(id(0))->reason, Reason::DUPLICATE_NUMBER);
  for (std::uint32_t i = 1; i <= kCachedRefusalsMax; ++i) submissions.cache_refusal(id(i), refusal, Height{3});
  EXPECT_FALSE(submissions.cached_refusal(id(0)));
  EXPECT_TRUE(submissions.cached_refusal(id(1)));
}

TEST(Submissions, CachedRefusalAppliesUntilTheStateChanges) {
  Submissions submissions;
  submissions.cache_refusal(id(1), {Reason::UNKNOWN_CERTIFICATE, 0, "number", "not there yet"}, Height{3});
  EXPECT_TRUE(submissions.current_refusal(id(1), Height{3}));
  EXPECT_FALSE(submissions.current_refusal(id(1), Height{4}))
      << "a later block may have removed the cause of the refusal";
  EXPECT_TRUE(submissions.cached_refusal(id(1))) << "a lookup by id still returns the last refusal";
  submissions.cache_refusal(id(1), {Reason::DUPLICATE_NUMBER, 0, "number", "used"}, Height{4});
  EXPECT_EQ(submissions.current_refusal(id(1), Height{4})->reason, Reason::DUPLICATE_NUMBER);
}

// A peer may send an envelope before one that it depends on. Caching that rejection would give a later submission a
// wrong result.
TEST(Submissions, CachesOnlyRefusalsDeliveredToAClient) {
  Submissions submissions;
  const SubmitResult refused{Outcome::kRefused, {}, {Reason::UNKNOWN_CERTIFICATE, 0, "number", "not there yet"}};
  submissions.resolve(id(1), refused, Height{3});
  EXPECT_FALSE(submissions.cached_refusal(id(1))) << "no client was waiting for the result";
  submissions.wait(id(2), kLater, [](const SubmitResult&) {});
  submissions.resolve(id(2), refused, Height{3});
  EXPECT_TRUE(submissions.cached_refusal(id(2)));
}

}  // namespace
}  // namespace kimberlite::runtime
