// Tests that --json, --node and --http mean the same in every command. No node runs, so the results of successful
// requests are left to the compatibility test.
#include <absl/cleanup/cleanup.h>
#include <absl/strings/str_split.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/json.hpp>
#include <cstddef>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>
#include <vector>

#include "cli/home/home.h"
#include "cli/run.h"
#include "tests/unit/cli/test_log.h"
#include "tests/world/must.h"

namespace kimberlite::cli {
namespace {

class GlobalOptionsTest : public ::testing::Test {
 protected:
  GlobalOptionsTest() {
    std::ofstream(folder_.path() / "genesis.json") << test_genesis().bytes;
    std::ofstream(folder_.path() / "client.toml")
        << format_client_config({.default_node = "BW", .nodes = {bw_, in_}, .submit = {}, .chain_id = {}});
  }

  /// Returns an address that refuses connections until the test ends.
  std::string closed_address() {
    auto& socket = sockets_.emplace_back(io_, boost::asio::ip::tcp::v4());
    socket.bind({boost::asio::ip::address_v4::loopback(), 0});
    return "127.0.0.1:" + std::to_string(socket.local_endpoint().port());
  }

  ExitCode run_line(const std::string& line) {
    std::vector<std::string> arguments = absl::StrSplit(line, ' ', absl::SkipEmpty());
    arguments.insert(arguments.begin(), {"--home", home_, "--timeout", "1"});
    out_.str("");
    err_.str("");
    return run(arguments, out_, err_);
  }

  /// Fails the test unless the command prints one JSON value.
  boost::json::value json_of(const std::string& line) {
    run_line(line + " --json");
    boost::system::error_code error;
    auto value = boost::json::parse(out_.str(), error);
    EXPECT_FALSE(error) << line << ": " << out_.str();
    return value;
  }

  TemporaryFolder folder_;
  std::string home_ = folder_.path().string();
  boost::asio::io_context io_;
  std::vector<boost::asio::ip::tcp::socket> sockets_;
  NodeAddress bw_{"BW", closed_address(), closed_address()};
  NodeAddress in_{"IN", closed_address(), closed_address(), "system"};
  std::ostringstream out_;
  std::ostringstream err_;
};

TEST_F(GlobalOptionsTest, EveryCommandPrintsJson) {
  const absl::Cleanup go_back = [before = std::filesystem::current_path()] { std::filesystem::current_path(before); };
  std::filesystem::current_path(folder_.path());
  home_ = "missing";
  run_line("completion bash");
  const std::vector<std::string> lines = absl::StrSplit(out_.str(), '\n');
  int commands = 0;
  for (const std::string& line : lines) {
    const std::size_t end = line.find("') commands=");
    if (end == std::string::npos) continue;
    const std::string command = line.substr(0, end).substr(line.find('\'') + 1);
    ++commands;
    json_of(command.starts_with("sandbox") ? command + " --no-such-option" : command);
    if (err_.str().contains(": NUMBER is required")) json_of(command + " BW-0000001");
  }
  EXPECT_GT(commands, 190);
  for (const std::string topic : {"commands", "options", "ship"}) json_of("help " + topic);
}

TEST_F(GlobalOptionsTest, JsonNamesTheErrorAndChangesNothingElse) {
  for (const std::string line : {"show BW-0000001", "today", "list", "audit"}) {
    EXPECT_EQ(run_line(line), ExitCode::kUnreachable) << line;
    EXPECT_EQ(out_.str(), "");
    const auto failure = json_of(line);
    EXPECT_EQ(failure.at("outcome"), "error");
    EXPECT_EQ(failure.at("exit_code"), 3);
    EXPECT_EQ(failure.at("reason"), "UNAVAILABLE");
    EXPECT_THAT(err_.str(), testing::HasSubstr("error: UNAVAILABLE "));
  }
  EXPECT_TRUE(json_of("status").is_array());
  EXPECT_EQ(json_of("evidence").at("exit_code"), 3);
}

TEST_F(GlobalOptionsTest, AnUnclearPartyIsAUsageErrorEvenWithoutANode) {
  const std::string details = " --importer IN --basis production --carats 1 --usd 1 --parcels 1 --hs 710231";
  EXPECT_EQ(run_line("issue ZZ-0000001" + details), ExitCode::kUsage) << err_.str();
  EXPECT_EQ(run_line("issue ZZ-0000001 --as BW" + details), ExitCode::kUnreachable) << err_.str();
}

TEST_F(GlobalOptionsTest, EitherAddressSelectsOnlyThatNode) {
  GlobalOptions options;
  options.home = home_;
  options.http = in_.http;
  EXPECT_EQ(test::must(load_client_config(options))->nodes, std::vector{in_});
  options.http = closed_address();
  EXPECT_THAT(test::must(load_client_config(options))->nodes,
              testing::ElementsAre(testing::Field(&NodeAddress::http, options.http)));
  options.http.clear();
  options.node = in_.grpc;
  EXPECT_EQ(test::must(load_client_config(options))->nodes, std::vector{in_});
}

TEST_F(GlobalOptionsTest, AnUnlistedHttpAddressNamesTheNodeForGrpc) {
  const auto warning = testing::HasSubstr("gRPC requests go to the default node at " + bw_.grpc);
  run_line("prove BW-0000001 --http " + closed_address());
  EXPECT_THAT(err_.str(), warning);
  for (const std::string& line : {"query tables --http " + closed_address(), "prove BW-0000001 --http " + bw_.http}) {
    EXPECT_EQ(run_line(line), ExitCode::kUnreachable);
    EXPECT_THAT(err_.str(), testing::Not(warning));
  }
}

}  // namespace
}  // namespace kimberlite::cli
