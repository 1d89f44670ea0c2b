// Disk faults: full, stalled, read-only and power loss. A node whose disk fails must stop with a reason code, and start
// cleanly once the disk is repaired.
#include <signal.h>

#include "tests/cluster/chaos/exit_monitor.h"
#include "tests/cluster/chaos/fault.h"

namespace kimberlite::chaos {
namespace {

constexpr std::int64_t kEndMs = 20'000;

/// Applies `harm` to one node's disk and returns a fault that `repair` heals. A node that had nothing to write may
/// still be running at that point.
Result<ActiveFault> on_disk(Testbed& testbed, SeededRandom& random, const std::string& what,
                            Result<void> (*harm)(Testbed& testbed, std::size_t node),
                            Result<void> (*repair)(Testbed& testbed, std::size_t node)) {
  const auto node = random.pick_nodes(1, testbed.nodes()).front();
  const ExitMonitor monitor(testbed, node);
  TRY(harm(testbed, node));
  return ActiveFault{.what = describe(what, testbed, {node}),
                     .affected = {node},
                     .heal = [&testbed, node, monitor, repair]() -> Result<void> {
                       TRY(monitor.check_exit_reason());
                       TRY(repair(testbed, node));
                       restart_exited(testbed, {node});
                       return {};
                     }};
}

Result<void> empty(Testbed& testbed, std::size_t node) {
  testbed.disk(node).empty();
  return {};
}

Result<void> freeze(Testbed& testbed, std::size_t node) {
  return testbed.disk(node).stall();
}

Result<void> thaw(Testbed& testbed, std::size_t node) {
  testbed.disk(node).thaw();
  return {};
}

Result<ActiveFault> stall(Testbed& testbed, SeededRandom& random) {
  return on_disk(testbed, random, "disk stalls:", freeze, thaw);
}

/// Waits until the node exits by itself with a reason code. Fails if it keeps running.
Result<void> must_end(Testbed& testbed, std::size_t node, const ExitMonitor& monitor) {
  Result<void> named;
  const bool ended = cluster::wait_until(kEndMs, [&] {
    named = monitor.check_exit_reason();
    return !named || !testbed.network().runs(testbed.code(node));
  });
  if (ended) return named;
  return fail(Reason::STORE_IO, testbed.code(node), "kept running although its disk rejects writes");
}

Result<void> fill_disk(Testbed& testbed, std::size_t node) {
  const ExitMonitor monitor(testbed, node);
  testbed.network().signal(testbed.code(node), SIGSTOP);
  auto filled = testbed.disk(node).fill();
  testbed.network().signal(testbed.code(node), SIGCONT);
  if (!filled) return filled;
  return must_end(testbed, node, monitor);
}

Result<ActiveFault> full(Testbed& testbed, SeededRandom& random) {
  return on_disk(testbed, random, "disk full:", fill_disk, empty);
}

Result<void> start_on_full_disk(Testbed& testbed, std::size_t node) {
  const ExitMonitor monitor(testbed, node);
  testbed.network().signal(testbed.code(node), SIGKILL);
  TRY(testbed.disk(node).fill());
  testbed.network().start(testbed.code(node));
  return must_end(testbed, node, monitor);
}

Result<ActiveFault> start_full(Testbed& testbed, SeededRandom& random) {
  return on_disk(testbed, random, "started on a full disk:", start_on_full_disk, empty);
}

Result<void> turn_read_only(Testbed& testbed, std::size_t node) {
  const ExitMonitor monitor(testbed, node);
  TRY(testbed.disk(node).fail_read_only());
  return must_end(testbed, node, monitor);
}

/// Kills the node if it is still running, and remounts its disk.
Result<void> remount(Testbed& testbed, std::size_t node) {
  const std::string& code = testbed.code(node);
  if (testbed.network().runs(code)) testbed.network().signal(code, SIGKILL);
  return testbed.disk(node).repair();
}

Result<ActiveFault> read_only(Testbed& testbed, SeededRandom& random) {
  return on_disk(testbed, random, "disk turned read-only:", turn_read_only, remount);
}

Result<void> cut_power_and_kill(Testbed& testbed, std::size_t node) {
  TRY(testbed.disk(node).cut_power());
  const std::string& code = testbed.code(node);
  testbed.network().reap(code);  // The node may already have exited on the I/O error.
  if (testbed.network().runs(code)) testbed.network().signal(code, SIGKILL);
  return {};
}

Result<ActiveFault> power_cut(Testbed& testbed, SeededRandom& random) {
  return on_disk(testbed, random, "power cut:", cut_power_and_kill, remount);
}

}  // namespace

std::vector<FaultKind> disk_fault_kinds() {
  return {
      {"disk-full", Need::kDisk, "the disk is full", full},
      {"start-full", Need::kDisk, "the node starts on a full disk, and must exit and log the reason", start_full},
      {"disk-stall", Need::kDisk, "every write blocks without an error", stall},
      {"disk-read-only", Need::kDisk, "the file system becomes read-only while the node runs", read_only},
      {"power-cut", Need::kDisk, "the node is killed and loses all unsynced writes", power_cut},
  };
}

}  // namespace kimberlite::chaos
