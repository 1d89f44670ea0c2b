// Nodes whose process still exists but is impaired: stopped, out of file descriptors, behind a full log pipe, or sent
// SIGHUP.
#include <absl/cleanup/cleanup.h>
#include <fcntl.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <string>

#include "cli/home/home.h"
#include "cli/nodes/http_get.h"
#include "tests/cluster/harness/cluster_test.h"

namespace kimberlite::cluster {
namespace {

using testing::HasSubstr;

/// Waits until the response to `path`, or the message of its error, contains the text.
bool eventually_serves(const DaemonNetwork& network, const std::string& code, const std::string& path,
                       const std::string& text) {
  return wait_until(kWaitTimeoutMs, [&] {
    const auto response = cli::HttpGet(network.address(code).http, kHttpMs).get(path);
    return (response ? *response : response.error().message.text()).contains(text);
  });
}

bool eventually_logs(const DaemonNetwork& network, const std::string& code, const std::string& text) {
  return wait_until(kWaitTimeoutMs, [&] { return read(network.log_file(code)).contains(text); });
}

TEST(PartialFailure, AHungValidatorCountsAsOfflineAndIsNamed) {
  ReadyNetwork network;
  commit(network, "BW", 1);
  ASSERT_TRUE(network.wait_equal(1, kWaitTimeoutMs));
  network.signal("AE", SIGSTOP);
  ASSERT_TRUE(eventually_serves(network, "BW", "/metrics", "kimberlite_validator_away{participant=\"AE\"} 1"));
  // The others were idle for just as long, but they responded to the probes.
  EXPECT_TRUE(eventually_serves(network, "BW", "/v1/status", "\"away\":[\"AE\"]"));

  network.signal("IN", SIGTERM);
  EXPECT_TRUE(eventually_serves(network, "BW", "/readyz", "waiting for AE (connected, but does not respond), IN"));
  network.signal("AE", SIGCONT);
  EXPECT_TRUE(eventually_serves(network, "BW", "/metrics", "kimberlite_validator_away{participant=\"AE\"} 0"));
}

TEST(PartialFailure, WatchLeavesAHungNode) {
  ReadyNetwork network;
  const std::string first = test::must(cli::load_client_config({.home = network.folder().string()}))->default_node;
  commit(network, "BW", 1);
  const absl::Cleanup watching = [process = network.start_cli({"--timeout", "5", "watch", "--from", "0"})] {
    kill(process, SIGKILL);
    waitpid(process, nullptr, 0);
  };
  ASSERT_TRUE(eventually_logs(network, "kimberlite", "BW-0000001"));
  network.signal(first, SIGSTOP);
  commit(network, first == "EC" ? "IN" : "EC", 2);
  EXPECT_TRUE(eventually_logs(network, "kimberlite", "BW-0000002"));
}

TEST(PartialFailure, TheGrpcPortRecoversAfterRunningOutOfFileDescriptors) {
  DaemonNetwork network({});
  network.start("BW");
  ASSERT_TRUE(eventually_logs(network, "BW", "serving"));
  // Each call is a new process, and therefore a new connection.
  const auto responds = [&] {
    return network.run_cli({"--node", network.address("BW").grpc, "--timeout", "2", "show", "participant/BW"})
               .exit_code == 0;
  };
  rlimit normal{};
  ASSERT_EQ(prlimit(network.pid("BW"), RLIMIT_NOFILE, nullptr, &normal), 0);
  const rlimit exhausted{.rlim_cur = 3, .rlim_max = normal.rlim_max};
  ASSERT_EQ(prlimit(network.pid("BW"), RLIMIT_NOFILE, &exhausted, nullptr), 0);
  EXPECT_FALSE(responds());
  EXPECT_TRUE(eventually_logs(network, "BW", "Too many open files"));
  ASSERT_EQ(prlimit(network.pid("BW"), RLIMIT_NOFILE, &normal, nullptr), 0);
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, responds));
}

TEST(PartialFailure, SighupDoesNotStopTheNode) {
  DaemonNetwork network({});
  network.start("BW");
  ASSERT_TRUE(network.wait_ready("BW", kWaitTimeoutMs, false));
  network.signal("BW", SIGHUP);
  ASSERT_TRUE(eventually_logs(network, "BW", "reloaded"));
  EXPECT_TRUE(network.client("BW").status());
  EXPECT_EQ(network.signal("BW", SIGTERM), 0);
}

/// Replaces a node's log file with a named pipe that is full.
class FullLogPipe {
 public:
  explicit FullLogPipe(const std::filesystem::path& file) {
    if (mkfifo(file.c_str(), S_IRUSR | S_IWUSR) == 0) pipe_ = open(file.c_str(), O_RDWR | O_NONBLOCK | O_CLOEXEC);
    if (pipe_ < 0) throw std::runtime_error("cannot create " + file.string());
    while (::write(pipe_, "\n", 1) == 1) {
    }
  }
  ~FullLogPipe() { close(pipe_); }
  FullLogPipe(const FullLogPipe&) = delete;
  FullLogPipe& operator=(const FullLogPipe&) = delete;

  /// Reads until the text has arrived. Returns false if it does not.
  bool delivers(const std::string& text) {
    return wait_until(kWaitTimeoutMs, [&] {
      std::array<char, 4'096> piece{};
      for (ssize_t size = 0; (size = ::read(pipe_, piece.data(), piece.size())) > 0;)
        received_.append(piece.data(), static_cast<std::size_t>(size));
      return received_.contains(text);
    });
  }

 private:
  int pipe_{-1};
  std::string received_;
};

TEST(PartialFailure, AFullLogPipeBlocksNeitherVotesNorShutdown) {
  DaemonNetwork network({});
  const FullLogPipe pipe(network.log_file("AE"));
  network.set_launch("AE", {.environment = {"GRPC_VERBOSITY=debug"}});  // makes gRPC write lines of its own
  for (const char* code : {"AE", "BW", "EC"}) network.start(code);
  ASSERT_TRUE(network.wait_ready("AE", kWaitTimeoutMs));
  commit(network, "AE", 1);
  EXPECT_TRUE(eventually_serves(network, "AE", "/metrics", "\nkimberlite_log_lines_dropped_total 0\n"));
  EXPECT_EQ(network.signal("AE", SIGTERM), 0);
}

TEST(PartialFailure, QueuedLogLinesArriveWhenTheReaderResumes) {
  DaemonNetwork network({});
  FullLogPipe pipe(network.log_file("AE"));
  network.start("AE");
  ASSERT_TRUE(network.wait_ready("AE", kWaitTimeoutMs, false));
  EXPECT_TRUE(pipe.delivers("serving"));
  EXPECT_EQ(network.signal("AE", SIGTERM), 0);
  EXPECT_TRUE(pipe.delivers("stopped"));
}

TEST(PartialFailure, ARefusalToStartHasErrorPriorityInTheJournal) {
  DaemonNetwork network({});
  write(network.node_folder("BW") / "node.key", read(network.node_folder("EC") / "node.key"));
  write(network.log_file("BW"), "");
  struct stat journal{};
  ASSERT_EQ(stat(network.log_file("BW").c_str(), &journal), 0);
  network.set_launch("BW", {.environment = {"JOURNAL_STREAM=" + std::to_string(journal.st_dev) + ":" +
                                            std::to_string(journal.st_ino)}});
  network.start("BW");
  ASSERT_TRUE(eventually_logs(network, "BW", "UNKNOWN_KEY"));
  EXPECT_THAT(read(network.log_file("BW")), HasSubstr("<3>kimberlited: UNKNOWN_KEY"));
}

}  // namespace
}  // namespace kimberlite::cluster
