#include "proto/base/reason.h"

#include <gtest/gtest.h>

#include <set>
#include <string>

#include "proto/base/assert.h"

namespace kimberlite {
namespace {

constexpr std::string_view kNames[] = {
#define KIMBERLITE_REASON_NAME(name) #name,
    KIMBERLITE_REASONS(KIMBERLITE_REASON_NAME)
#undef KIMBERLITE_REASON_NAME
};
constexpr int kReasonCount = std::size(kNames);

TEST(Reason, EachHasAUniqueNameAndASentenceOfRemedy) {
  std::set<std::string_view> names;
  for (int i = 0; i < kReasonCount; ++i) {
    const auto reason = static_cast<Reason>(i);
    EXPECT_TRUE(names.insert(reason_name(reason)).second) << reason_name(reason);
    EXPECT_TRUE(reason_remedy(reason).ends_with('.')) << reason_name(reason);
    EXPECT_EQ(reason_from_name(reason_name(reason)), reason);
  }
  EXPECT_GE(names.size(), 80U);
}

TEST(Reason, UnknownNames) {
  EXPECT_EQ(reason_from_name(""), std::nullopt);
  EXPECT_EQ(reason_from_name("duplicate_number"), std::nullopt);
  EXPECT_EQ(reason_from_name("DUPLICATE_NUMBER "), std::nullopt);
}

TEST(ReasonDeathTest, InvalidReasonAborts) {
  EXPECT_DEATH((void)reason_name(static_cast<Reason>(kReasonCount)), "proto/base/reason.h");
}

TEST(AssertDeathTest, PrintsLocationConditionAndExpectation) {
  EXPECT_DEATH(KIMBERLITE_ASSERT(1 + 1 == 3, "arithmetic holds"),
               "reason_test.cc:[0-9]+: assertion failed: 1 \\+ 1 == 3\nexpected: arithmetic holds");
}

TEST(Assert, EvaluatesConditionOnce) {
  int evaluated = 0;
  KIMBERLITE_ASSERT(++evaluated == 1, "evaluated once");
  EXPECT_EQ(evaluated, 1);
}

}  // namespace
}  // namespace kimberlite
