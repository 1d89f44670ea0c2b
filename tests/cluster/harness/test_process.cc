#include "tests/cluster/harness/test_process.h"

#include <absl/synchronization/mutex.h>
#include <signal.h>
#include <sys/prctl.h>
#include <unistd.h>

namespace kimberlite::cluster {

void prepare_test_process() {
  // A node writes its snapshots at the lowest priority, which gets about 1% of a core beside a busy test.
  // Linux shares the CPU equally among sessions (autogroups), so in its own session the thread yields only to this
  // test. Ctrl-C then no longer reaches this process, so it ends with its parent. setsid() fails for a program that an
  // interactive shell started, which therefore stays on its terminal.
  if (setsid() != -1) prctl(PR_SET_PDEATHSIG, SIGKILL);
  absl::SetMutexDeadlockDetectionMode(absl::OnDeadlockCycle::kIgnore);
}

}  // namespace kimberlite::cluster
