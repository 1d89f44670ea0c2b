// Tests that a stream of a members-only log ends when its access token expires or its key is revoked, and that a client
// can resume without missing anything.
#include <gtest/gtest.h>

#include <chrono>
#include <cstdlib>
#include <future>
#include <thread>
#include <tuple>

#include "cli/home/access_key.h"
#include "kimberlite/v1/event.pb.h"
#include "proto/keys/access_token.h"
#include "tests/cluster/harness/cluster_test.h"

namespace kimberlite::cluster {
namespace {

TimeMs wall_now() {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  return TimeMs{std::chrono::duration_cast<std::chrono::milliseconds>(now).count()};
}

class Streams : public testing::Test {
 protected:
  void SetUp() override {
    for (const std::string& code : network_.codes())
      write(network_.configuration(code), read(network_.configuration(code)) + "\n[access]\nreaders = []\n");
    start_ready(network_);
  }

  [[nodiscard]] std::filesystem::path stream_file(int leaf) const {
    return network_.folder() / ("streamed-from-" + std::to_string(leaf));
  }
  /// Streams the log from index `from`, and returns once the first leaf or an error has arrived. The future yields the
  /// whole output after the node ends the stream.
  std::future<std::string> follow(const std::string& access_token, int from) const {
    const std::filesystem::path streamed = stream_file(from);
    const std::string command =
        "curl --silent --no-buffer --noproxy '*' --max-time 60 --header 'Authorization: Bearer " + access_token +
        "' 'http://" + network_.address("BW").http + "/v1/log?from=" + std::to_string(from) + "' > '" +
        streamed.string() + "'";
    auto ended = std::async(std::launch::async, [command, streamed] {
      std::ignore = std::system(command.c_str());
      return read(streamed);
    });
    EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] {
      const std::string text = read(streamed);
      return text.find("\nid: ") != std::string::npos || text.find("\"reason\"") != std::string::npos;
    }));
    return ended;
  }
  std::string access_token(TimeMs until) {
    const auto office = network_.wallet().office("EC", "EC-AUTHORITY").value();
    return sign_access_token(*office.key, network_.genesis().chain_id, office.party, "BW", until);
  }
  void revoke_office() {
    v1::Event event;
    const auto office = network_.wallet().office("EC", "EC-AUTHORITY").value();
    event.mutable_key_revoke()->set_public_key(std::string(office.key->public_key().view()));
    const auto revoked =
        network_.client("BW").submit(network_.sign(network_.wallet().root("EC").value(), event), kWaitTimeoutMs);
    ASSERT_TRUE(revoked && revoked->outcome() == v1::OUTCOME_FINAL);
  }

  DaemonNetwork network_{{.voters = 1, .members_only = true}};
};

TEST_F(Streams, EndWhenTheTokenExpiresAndResumeWithANewOne) {
  commit(network_, "BW", 1);
  std::future<std::string> streamed;
  TimeMs until;
  // Double the token's lifetime until the stream can start before it expires, even on a slow machine.
  for (std::int64_t holds_ms = 1'000; read(stream_file(0)).find("\nid: ") == std::string::npos; holds_ms *= 2) {
    until = TimeMs{wall_now().value + holds_ms};
    streamed = follow(access_token(until), 0);
  }
  ASSERT_TRUE(wait_until(kWaitTimeoutMs, [&] { return wall_now() >= until; }));
  commit(network_, "BW", 2);
  const std::string first = streamed.get();
  EXPECT_NE(first.find("BW-0000001"), std::string::npos) << first;
  EXPECT_EQ(first.find("BW-0000002"), std::string::npos) << "the access token had expired";
  EXPECT_NE(first.find("event: ended\ndata: {\"reason\":\"UNAVAILABLE\",\"field\":\"pass\""), std::string::npos)
      << first;

  auto again = follow(access_token(TimeMs{wall_now().value + kAccessTokenLifetimeMs / 2}), 2);
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] { return read(stream_file(2)).find("BW-0000002") != std::string::npos; }));
  network_.kill_all();
  again.get();
}

TEST_F(Streams, EndWithAReasonWhenTheKeyIsRevoked) {
  commit(network_, "BW", 1);
  auto streamed = follow(access_token(TimeMs{wall_now().value + kAccessTokenLifetimeMs / 2}), 0);
  const auto genesis = cli::load_home_genesis({.home = network_.folder().string()});
  const auto reader =
      test::must(cli::load_access_key({.home = network_.folder().string(), .read_as = "EC/EC-AUTHORITY"}, *genesis));
  cli::NodeAddress address = network_.address("BW");
  address.access_key = *reader;
  std::promise<void> began;
  std::vector<std::string> leaves;
  auto watched = std::async(std::launch::async, [&] {
    return cli::NodeClient(address, kWaitTimeoutMs).watch(0, [&](const v1::WatchResponse& response) {
      if (leaves.empty()) began.set_value();
      leaves.push_back(response.leaf());
      return leaves.back().find("BW-0000002") == std::string::npos;
    });
  });
  began.get_future().wait();
  revoke_office();
  commit(network_, "BW", 2);
  const std::string events = streamed.get();
  EXPECT_EQ(events.find("BW-0000002"), std::string::npos) << events;
  EXPECT_NE(events.find("event: ended\ndata: {\"reason\":\"PASS_REFUSED\""), std::string::npos) << events;
  EXPECT_NE(events.find("was revoked"), std::string::npos) << events;
  const Result<void> ended = watched.get();
  ASSERT_FALSE(ended);
  EXPECT_EQ(ended.error().reason, Reason::PASS_REFUSED) << ended.error().to_string();
  EXPECT_NE(ended.error().message.text().find("was revoked"), std::string::npos);
}

}  // namespace
}  // namespace kimberlite::cluster
