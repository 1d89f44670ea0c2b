// Tests which of several checks of a running node counts. tests/cluster/health/doctor_test.cc has the checks
// themselves.
#include "node/runtime/daemon/confirmed_checks.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <string>
#include <vector>

namespace kimberlite::runtime {
namespace {

class ConfirmedChecks : public testing::Test {
 protected:
  static StoreChecks readable(const std::string& vote_problem) { return {Height{1}, {}, vote_problem}; }
  static StoreChecks lacking(const std::string& file) {
    return {fail(Reason::STORE_CORRUPT, file, "no such file"), {}};
  }

  StoreChecks confirm(const std::vector<StoreChecks>& results) {
    return confirmed_checks([&] { return results.at(attempts_++); });
  }

  std::size_t attempts_{};
};

TEST_F(ConfirmedChecks, AHealthyNodeIsCheckedOnce) {
  EXPECT_TRUE(confirm({readable("")}).height);
  EXPECT_EQ(attempts_, 1U);
}

TEST_F(ConfirmedChecks, PassingErrorsDoNotCount) {
  EXPECT_TRUE(confirm({lacking("13.sst"), lacking("14.sst"), lacking("15.sst"), readable("")}).height);
}

TEST_F(ConfirmedChecks, AFileThatStaysMissingCounts) {
  const StoreChecks checks = confirm({lacking("13.sst"), lacking("13.sst"), lacking("13.sst")});
  ASSERT_FALSE(checks.height);
  EXPECT_EQ(checks.height.error().field, "13.sst");
}

TEST_F(ConfirmedChecks, ACompactionDoesNotReplaceAWrongKeyWithADamagedStore) {
  const StoreChecks wrong_key = readable("wrong key");
  const StoreChecks checks = confirm({wrong_key, wrong_key, lacking("13.sst"), wrong_key});
  EXPECT_TRUE(checks.height);
  EXPECT_EQ(checks.vote_problem, "wrong key");
}

TEST_F(ConfirmedChecks, AProblemWhoseWordsKeepChangingIsStillReported) {
  const StoreChecks checks = confirmed_checks([&] { return readable(std::to_string(++attempts_)); });
  EXPECT_EQ(checks.vote_problem, std::to_string(kCheckAttemptsMax));
}

}  // namespace
}  // namespace kimberlite::runtime
