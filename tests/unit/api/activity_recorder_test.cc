// Tests when the node logs a sign-in or a download, and that it keeps them while the office's records are unusable.
#include "node/runtime/private_data/activity_recorder.h"

#include <gtest/gtest.h>

#include <filesystem>

#include "tests/unit/api/log_fixture.h"

namespace kimberlite::runtime::private_data {
namespace {

class RecordedActivity : public testing::Test {
 protected:
  Result<void> use_office(const ActivityRecorder::Work& work) const {
    TRY_ASSIGN(auto store, office::Store::open(file_));
    TRY(store.execute("PRAGMA synchronous = OFF"));
    const auto state = log_.backend().snapshot();
    office::Session session{store, *state, "BW", noon_};
    return work(session);
  }
  /// The file is missing until the first call, so the recorder's own attempts fail until then.
  std::int64_t logged(std::string_view action) {
    office::Store store = office::Store::create(file_).value();
    EXPECT_TRUE(recorder_.flush().value());
    return store.number("SELECT count(*) FROM activity WHERE action = ?", {action}).value();
  }
  [[nodiscard]] TimeMs at_minute(std::int64_t minute) const { return TimeMs{noon_.value + minute * 60'000}; }

  const TimeMs noon_ = parse_time("2027-01-04T12:00:00Z").value();
  api::LogFixture log_{1};
  const std::filesystem::path file_ = log_.notes_file().parent_path() / office::kStoreFileName;
  ActivityRecorder recorder_{{"BW", log_.backend().snapshot, [this](const auto& work) { return use_office(work); }}};
};

TEST_F(RecordedActivity, ARequestAfterAPauseIsASignIn) {
  recorder_.record_request("ab", noon_);
  recorder_.record_sign_in("ab", noon_);
  EXPECT_FALSE(recorder_.flush());
  for (const int minute : {29, 58}) recorder_.record_request("ab", at_minute(minute));
  EXPECT_EQ(logged("user.sign_in"), 1);
  recorder_.record_sign_in("ab", at_minute(58));
  EXPECT_EQ(logged("user.sign_in"), 2);
  recorder_.record_request("ab", at_minute(88));
  recorder_.record_request("cd", at_minute(88));
  EXPECT_EQ(logged("user.sign_in"), 4);
}

TEST_F(RecordedActivity, OneKeysFloodOfDownloadsHidesNoOthers) {
  for (std::size_t count = 0; count <= kWaitingStepsMax; ++count) recorder_.record_download("ab", noon_, "stock.csv");
  recorder_.record_download("cd", noon_, "stock.csv");
  recorder_.record_download("ab", at_minute(720), "stock.csv");
  EXPECT_EQ(logged("user.download"), 1'002);
  EXPECT_EQ(logged("user.download_limit"), 1);
}

}  // namespace
}  // namespace kimberlite::runtime::private_data
