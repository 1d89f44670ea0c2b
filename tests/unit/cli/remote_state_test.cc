// Tests that RemoteState caches records, and never reports a network error as a missing record.
#include "cli/nodes/remote_state.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "kimberlite/v1/state.pb.h"

namespace kimberlite::cli {
namespace {

class RemoteStateTest : public testing::Test {
 protected:
  Result<std::optional<std::string>> get(const std::string& key) {
    return state_.read([&](const StateReader& records) { return records.get(key); });
  }

  Result<std::optional<std::string>> response_;
  int fetches_ = 0;
  RemoteState state_{[this](const std::string&) {
    ++fetches_;
    return response_;
  }};
};

TEST_F(RemoteStateTest, FetchesEachRecordOnce) {
  v1::ChairRecord chair;
  chair.set_chair("EC");
  response_ = chair.SerializeAsString();
  EXPECT_EQ(*get("chair"), chair.SerializeAsString());
  EXPECT_EQ(*get("chair"), chair.SerializeAsString());
  EXPECT_EQ(fetches_, 1);
  response_ = std::nullopt;
  EXPECT_EQ(*get("certificate/BW-0000001"), std::nullopt);
  EXPECT_EQ(*get("certificate/BW-0000001"), std::nullopt);
  EXPECT_EQ(fetches_, 2) << "the absence of a record is cached too";
  state_.invalidate("certificate/");
  EXPECT_EQ(*get("certificate/BW-0000001"), std::nullopt);
  EXPECT_EQ(*get("chair"), chair.SerializeAsString());
  EXPECT_EQ(fetches_, 3);
  state_.apply({{"certificate/BW-0000001", "as changed here"}});
  EXPECT_EQ(*get("certificate/BW-0000001"), "as changed here");
}

TEST_F(RemoteStateTest, DistinguishesFetchErrorFromMissingRecord) {
  response_ = fail(Reason::UNAVAILABLE, "node", "away");
  EXPECT_EQ(get("chair").error().reason, Reason::UNAVAILABLE);
  response_ = "\xff";
  EXPECT_EQ(get("chair").error().reason, Reason::MALFORMED);
  response_ = std::nullopt;
  EXPECT_EQ(*get("chair"), std::nullopt) << "errors are not cached";
}

}  // namespace
}  // namespace kimberlite::cli
