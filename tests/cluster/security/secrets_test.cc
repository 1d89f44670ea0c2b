// Tests that a node's secrets do not leak through core dumps. Not covered: freed memory (see the unit tests of key
// files), and users that may read a running process's memory.
#include <gtest/gtest.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "proto/keys/key_file.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/cluster/harness/daemon_network.h"

namespace kimberlite::cluster {
namespace {

// A core dump would contain the node's key.
TEST(Secrets, ACrashLeavesNoCoreDump) {
  rlimit before{};
  ASSERT_EQ(getrlimit(RLIMIT_CORE, &before), 0);
  const rlimit whole{before.rlim_max, before.rlim_max};  // As if the operator's shell had enabled core dumps.
  ASSERT_EQ(setrlimit(RLIMIT_CORE, &whole), 0);
  DaemonNetwork network({});
  network.start("BW");
  EXPECT_TRUE(network.wait_ready("BW", kWaitTimeoutMs, false));
  rlimit of_node{};
  EXPECT_EQ(prlimit(network.pid("BW"), RLIMIT_CORE, nullptr, &of_node), 0);
  EXPECT_EQ(of_node.rlim_cur, 1U) << "the kernel ignores a limit of 0 when it pipes core dumps to a program";
  network.signal("BW", SIGSEGV);
  std::optional<int> end;
  ASSERT_TRUE(wait_until(kWaitTimeoutMs, [&] { return (end = network.reap("BW")).has_value(); }));
  EXPECT_TRUE(WIFSIGNALED(*end) && !WCOREDUMP(*end)) << *end;
  EXPECT_EQ(setrlimit(RLIMIT_CORE, &before), 0);
}

TEST(Secrets, ProcessIsNotDumpableIfTheHardCoreLimitIsZero) {
  const auto dumpable_after = [](rlim_t hard) {
    const rlimit limit{0, hard};
    if (setrlimit(RLIMIT_CORE, &limit) != 0) _exit(2);
    disable_core_dumps();
    _exit(prctl(PR_GET_DUMPABLE));
  };
  EXPECT_EXIT(dumpable_after(0), testing::ExitedWithCode(0), "") << "a limit of 0 does not stop piped core dumps";
  EXPECT_EXIT(dumpable_after(1), testing::ExitedWithCode(1), "")
      << "the process's user must keep access to its files in /proc";
}

}  // namespace
}  // namespace kimberlite::cluster
