// Faults that pause processes for milliseconds to minutes, like a machine that swaps, migrates or sleeps. A resumed
// node must not act on stale knowledge.
#include <signal.h>

#include <chrono>
#include <thread>

#include "tests/cluster/chaos/fault.h"

namespace kimberlite::chaos {
namespace {

/// Five minutes. The campaign may cap it.
constexpr std::int64_t kLongPauseMs = 300'000;
constexpr std::int64_t kShortPauseMsMin = 1;
constexpr std::int64_t kShortPauseMsMax = 50;

Result<ActiveFault> pause_nodes(Testbed& testbed, SeededRandom& random) {
  const auto victims = draw_victims(testbed, random);
  for (const auto node : victims) testbed.network().signal(testbed.code(node), SIGSTOP);
  return ActiveFault{.what = describe("SIGSTOP", testbed, victims),
                     .affected = as_set(victims),
                     .heal = [&testbed, victims]() -> Result<void> {
                       for (const auto node : victims) testbed.network().signal(testbed.code(node), SIGCONT);
                       return {};
                     }};
}

Result<ActiveFault> pause_long(Testbed& testbed, SeededRandom& random) {
  auto fault = pause_nodes(testbed, random);
  if (fault) fault->hold_ms = kLongPauseMs;
  return fault;
}

// Briefly pauses each node in turn. No node counts as affected, so all must keep serving their clients.
Result<ActiveFault> pause_short(Testbed& testbed, SeededRandom& random) {
  const auto order = random.pick_nodes(testbed.nodes(), testbed.nodes());
  return ActiveFault{
      .what = describe("SIGSTOP for a moment, in turn:", testbed, order),
      .tick = [&testbed, &random, order]() -> Result<void> {
        for (const auto node : order) {
          testbed.network().signal(testbed.code(node), SIGSTOP);
          std::this_thread::sleep_for(std::chrono::milliseconds(random.between(kShortPauseMsMin, kShortPauseMsMax)));
          testbed.network().signal(testbed.code(node), SIGCONT);
        }
        return {};
      },
      .heal = []() -> Result<void> { return {}; }};
}

}  // namespace

std::vector<FaultKind> pause_fault_kinds() {
  return {
      {"pause", Need::kNothing, "SIGSTOP, SIGCONT later", pause_nodes},
      {"pause-long", Need::kNothing, "SIGSTOP for as long as the campaign permits, at most 5 minutes", pause_long},
      {"pause-short", Need::kNothing, "SIGSTOP for 1 to 50 ms, of one node after another", pause_short},
  };
}

}  // namespace kimberlite::chaos
