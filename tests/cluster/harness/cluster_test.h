// Shared helpers of the cluster tests: timeouts, file access and network fixtures.
#pragma once

#include <gtest/gtest.h>

#include <cstdint>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <memory>
#include <sstream>
#include <stdexcept>
#include <string>
#include <vector>

#include "cli/nodes/http_get.h"
#include "tests/cluster/harness/daemon_network.h"
#include "tests/world/must.h"

namespace kimberlite::cluster {

inline constexpr std::int64_t kHttpMs = 30'000;

/// Four participants, of which only BW runs a node. It is for tests whose subject does not involve a second node, and
/// takes a quarter of the time. It is a development network, which has no write quota by default.
inline const NetworkOptions kOneNode{.voters = 1};

/// Starts all nodes and waits until they are ready. On timeout, throws std::runtime_error with their status.
inline void start_ready(DaemonNetwork& network) {
  network.start_all();
  if (!network.wait_all_ready(kWaitTimeoutMs)) throw std::runtime_error("not ready: " + network.describe());
}

/// A network whose nodes are all started, ready, and able to serve table queries.
class ReadyNetwork : public DaemonNetwork {
 public:
  explicit ReadyNetwork(const NetworkOptions& options = {}) : DaemonNetwork(options) {
    start_ready(*this);
    for (const std::string& code : codes()) {
      cli::HttpGet http(address(code).http, kHttpMs);
      if (!wait_until(kWaitTimeoutMs, [&] { return http.get("/v1/participants?limit=1").has_value(); }))
        throw std::runtime_error("the node does not serve table queries: " + code);
    }
  }
};

/// Returns the arguments of a command that issues BW-0000001 for 10 carats to IN.
inline std::vector<std::string> issue_command() {
  std::istringstream words(
      "issue BW-0000001 --importer IN --basis production --origin BW --carats 10.00 --usd 100.00 --parcels 1 "
      "--hs 710231:10.00:100.00 --exporter-trader BW-TRADER-01 --importer-trader IN-TRADER-01");
  return {std::istream_iterator<std::string>(words), {}};
}

/// Runs `kimberlite` and returns its result. Throws std::runtime_error if the exit status is not `exit_code`.
inline DaemonNetwork::CommandResult run_cli_checked(const DaemonNetwork& network,
                                                    const std::vector<std::string>& command, int exit_code = 0) {
  auto printed = network.run_cli(command);
  if (printed.exit_code == exit_code) return printed;
  std::string words;
  for (const std::string& word : command) words += word + " ";
  throw std::runtime_error(words + "exited with status " + std::to_string(printed.exit_code) + ": " + printed.output);
}

/// Runs a command whose event cannot become final, with a timeout of 4 s. On a busy machine, a read can take that long
/// before anything is signed, and the command is then repeated. Throws unless each run exits as unreachable.
inline DaemonNetwork::CommandResult sign_and_time_out(const DaemonNetwork& network, std::vector<std::string> command) {
  constexpr int kExitUnreachable = 3;
  command.insert(command.end(), {"--timeout", "4"});
  DaemonNetwork::CommandResult printed;
  const auto has_signed = [&] {
    printed = run_cli_checked(network, command, kExitUnreachable);
    return printed.output.contains("not final yet");
  };
  if (!wait_until(kWaitTimeoutMs, has_signed)) throw std::runtime_error("nothing was signed: " + printed.output);
  return printed;
}

/// Returns a file's contents, or an empty string if it cannot be read.
inline std::string read(const std::filesystem::path& file) {
  std::ifstream stream(file, std::ios::binary);
  std::stringstream bytes;
  bytes << stream.rdbuf();
  return bytes.str();
}

/// Replaces a file's contents.
inline void write(const std::filesystem::path& file, const std::string& bytes) {
  std::ofstream(file, std::ios::binary | std::ios::trunc) << bytes;
}

/// Issues a certificate from BW to IN through `node`, and asserts that it becomes final.
inline void commit(DaemonNetwork& network, const std::string& node, std::uint64_t number) {
  const auto response = network.client(node).submit(network.issue("BW", "IN", number), kWaitTimeoutMs);
  ASSERT_TRUE(response) << response.error().to_string();
  ASSERT_EQ(response->outcome(), v1::OUTCOME_FINAL) << response->refusal().reason();
}

/// A fixture whose tests share one running network. Tests may add events, but must otherwise leave it unchanged.
class SharedNetworkTest : public testing::Test {
 protected:
  static void SetUpTestSuite() { shared_ = std::make_unique<ReadyNetwork>(); }
  static void TearDownTestSuite() { shared_.reset(); }

  /// Returns a certificate number that no other test has used. It is above 100, so tests may hard-code lower numbers.
  static std::uint64_t next_number() { return ++last_number_; }

  static inline std::unique_ptr<DaemonNetwork> shared_;
  DaemonNetwork& network_ = *shared_;

 private:
  static inline std::uint64_t last_number_ = 100;
};

}  // namespace kimberlite::cluster
