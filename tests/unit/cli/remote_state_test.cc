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

// Reading a thousand consecutive certificates must take only a few requests.
TEST(RemoteSeries, IsPrefetchedAfterSeveralSingleFetches) {
  v1::CertificateRecord certificate;
  certificate.set_number("BW-0007500");
  const std::string key = "certificate/BW-0007500";
  const std::string value = certificate.SerializeAsString();
  std::size_t fetches = 0;
  std::vector<std::string> listed;
  RemoteState state(
      [&](const std::string& name) -> Result<std::optional<std::string>> {
        ++fetches;
        return name == key ? std::optional(value) : std::nullopt;
      },
      [&](const std::string& prefix) {
        listed.push_back(prefix);
        return std::optional(StateChanges{{key, value}});
      });
  const auto has = [&](int number) {
    return *state.read([&](const StateReader& records) {
      return records.get("certificate/BW-000" + std::to_string(number)).has_value();
    });
  };
  for (int number = 7'000; number < 8'000; ++number) EXPECT_EQ(has(number), number == 7'500);
  EXPECT_EQ(fetches, kSingleFetchesMax);
  EXPECT_EQ(listed, std::vector<std::string>{"certificate/BW-0007"});
  state.invalidate(key);
  EXPECT_TRUE(has(7'500));
  EXPECT_EQ(fetches, kSingleFetchesMax + 1);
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
