// What the cluster tests share: how long they wait, whole files in and out, and a network.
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
#include "tests/cluster/daemon_network.h"
#include "tests/world/must.h"

namespace kimberlite::cluster {

/// What takes longer than this does not come.
inline constexpr std::int64_t kPatienceMs = 90'000;
inline constexpr std::int64_t kHttpMs = 30'000;

/// Starts the nodes that do not run, and waits until all are ready. Throws what they say if they are not.
inline void start_ready(DaemonNetwork& network) {
  network.start_all();
  if (!network.wait_all_ready(kPatienceMs)) throw std::runtime_error("not ready: " + network.describe());
}

/// A network of which all nodes are ready, and have tables to answer from.
class ReadyNetwork : public DaemonNetwork {
 public:
  explicit ReadyNetwork(const NetworkOptions& options = {}) : DaemonNetwork(options) {
    start_ready(*this);
    for (const std::string& code : codes()) {
      cli::HttpGet http(address(code).http, kHttpMs);
      if (!wait_until(kPatienceMs, [&] { return http.get("/v1/participants?limit=1").has_value(); }))
        throw std::runtime_error("no tables: " + code);
    }
  }
};

/// The command line that issues BW-0000001, 10 carats for IN.
inline std::vector<std::string> issue_command() {
  std::istringstream words(
      "issue BW-0000001 --importer IN --basis production --origin BW --carats 10.00 --usd 100.00 --parcels 1 "
      "--hs 710231:10.00:100.00 --exporter-trader BW-TRADER-01 --importer-trader IN-TRADER-01");
  return {std::istream_iterator<std::string>(words), {}};
}

/// What the command line said, which has to end with this exit code. Throws otherwise.
inline DaemonNetwork::Printed done(const DaemonNetwork& network, const std::vector<std::string>& command,
                                   int exit_code = 0) {
  auto printed = network.run_cli(command);
  if (printed.exit_code == exit_code) return printed;
  std::string words;
  for (const std::string& word : command) words += word + " ";
  throw std::runtime_error(words + "ended with " + std::to_string(printed.exit_code) + ": " + printed.output);
}

/// All bytes of a file; empty if it cannot be read.
inline std::string read(const std::filesystem::path& file) {
  std::ifstream stream(file, std::ios::binary);
  std::stringstream bytes;
  bytes << stream.rdbuf();
  return bytes.str();
}

/// Replaces a file's bytes.
inline void write(const std::filesystem::path& file, const std::string& bytes) {
  std::ofstream(file, std::ios::binary | std::ios::trunc) << bytes;
}

/// Issues a certificate of BW for IN through this node; it becomes final.
inline void commit(DaemonNetwork& network, const std::string& node, std::uint64_t number) {
  const auto answer = network.client(node).submit(network.issue("BW", "IN", number), kPatienceMs);
  ASSERT_TRUE(answer) << answer.error().to_string();
  ASSERT_EQ(answer->outcome(), v1::OUTCOME_FINAL) << answer->refusal().reason();
}

/// Tests that leave a running network as they found it, but for more events: a suite has one for all.
class OneNetwork : public testing::Test {
 protected:
  static void SetUpTestSuite() { shared_ = std::make_unique<ReadyNetwork>(); }
  static void TearDownTestSuite() { shared_.reset(); }

  /// Of a certificate that no other test of the suite issues. Numbers up to 100 are free.
  static std::uint64_t next_number() { return ++last_number_; }

  DaemonNetwork& network_ = *shared_;

 private:
  static inline std::unique_ptr<DaemonNetwork> shared_;
  static inline std::uint64_t last_number_ = 100;
};

}  // namespace kimberlite::cluster
