// Process faults: kills, rolling restarts, upgrades and duplicate processes.
#include <signal.h>

#include "tests/cluster/chaos/calls.h"
#include "tests/cluster/chaos/fault.h"
#include "tests/cluster/harness/rules_upgrade.h"

namespace kimberlite::chaos {
namespace {

constexpr std::int64_t kReadyMs = 60'000;
constexpr int kExitRefused = 3;

Result<ActiveFault> kill_nodes(Testbed& testbed, SeededRandom& random) {
  const auto victims = draw_victims(testbed, random);
  for (const auto node : victims) testbed.network().signal(testbed.code(node), SIGKILL);
  return ActiveFault{.what = describe("kill -9", testbed, victims),
                     .affected = as_set(victims),
                     .heal = [&testbed, victims]() -> Result<void> {
                       restart_exited(testbed, victims);
                       return {};
                     }};
}

// Repeatedly kills and restarts one node, including during its startup.
Result<ActiveFault> kill_loop(Testbed& testbed, SeededRandom& random) {
  const auto victims = random.pick_nodes(1, testbed.nodes());
  return ActiveFault{.what = describe("repeated kill -9", testbed, victims),
                     .affected = as_set(victims),
                     .tick = [&testbed, &random, node = victims.front()]() -> Result<void> {
                       const std::string& code = testbed.code(node);
                       if (!testbed.network().runs(code))
                         testbed.network().start(code);
                       else if (random.between(1, 4) == 1)
                         testbed.network().signal(code, SIGKILL);
                       return {};
                     },
                     .heal = [&testbed, victims]() -> Result<void> {
                       restart_exited(testbed, victims);
                       return {};
                     }};
}

Result<ActiveFault> kill_all(Testbed& testbed, SeededRandom& /*random*/) {
  testbed.network().kill_all();
  return ActiveFault{.what = "kill -9 of all at once",
                     .affected = all_nodes(testbed),
                     .quorum = false,
                     .heal = [&testbed]() -> Result<void> {
                       testbed.network().start_all();
                       return {};
                     }};
}

// Restarts a node as an operator would: stops it cleanly, starts it, and waits until it is ready.
Result<void> restart(Testbed& testbed, std::size_t node) {
  const std::string& code = testbed.code(node);
  const int status = testbed.network().signal(code, SIGTERM);
  if (!WIFEXITED(status) || WEXITSTATUS(status) != 0)
    return fail(Reason::UNAVAILABLE, code, "did not exit cleanly on SIGTERM: wait status " + std::to_string(status));
  testbed.network().start(code);
  if (!testbed.network().wait_ready(code, kReadyMs))
    return fail(Reason::UNAVAILABLE, code, "not ready after a restart");
  return {};
}

Result<ActiveFault> rolling_restart(Testbed& testbed, SeededRandom& random) {
  const auto order = random.pick_nodes(testbed.nodes(), testbed.nodes());
  for (const auto node : order) TRY(restart(testbed, node));
  return ActiveFault{.what = describe("restarted in turn:", testbed, order),
                     .affected = all_nodes(testbed),
                     .heal = []() -> Result<void> { return {}; }};
}

/// Checks that an event of the next rules version is refused before that version begins.
Result<void> expect_too_early(Testbed& testbed, std::size_t node) {
  const std::string& code = testbed.code(node);
  const auto verdict = cluster::submit_for_outcome(testbed.network(), code,
                                                   cluster::sign_meeting_convene(testbed.network(), code, "EARLY"));
  if (verdict == reason_name(Reason::NOT_YET_IN_FORCE)) return {};
  return fail(Reason::NOT_YET_IN_FORCE, code, "an event of a future rules version got this response: " + verdict);
}

/// Activates the next rules version once every node is upgraded, and checks that one of its events is accepted.
Result<void> begin_new_rules(Testbed& testbed, std::size_t node) {
  auto& network = testbed.network();
  const std::string& code = testbed.code(node);
  if (!cluster::wait_rules_known(network, code, cluster::kRulesAfterUpgrade, kReadyMs))
    return fail(Reason::NODES_NOT_READY, code, "did not learn that all nodes support the new rules version");
  for (const auto& envelope : {cluster::sign_rules_begin(network, cluster::kRulesAfterUpgrade),
                               cluster::sign_meeting_convene(network, code, "FIRST")}) {
    const auto call = submit(testbed, node, network.client(code), envelope, kReadyMs);
    if (call.outcome != CallOutcome::kFinal) return fail(Reason::UNAVAILABLE, code, "new rules: " + call.reason);
  }
  return {};
}

// Upgrades one node per cycle, so that the faults in between hit every mix of the two builds.
Result<ActiveFault> upgrade(Testbed& testbed, SeededRandom& random) {
  std::vector<std::size_t> nodes = testbed.outdated();
  const auto nothing = []() -> Result<void> { return {}; };
  if (nodes.empty()) return ActiveFault{.what = "every node already runs this build", .heal = nothing};
  random.shuffle(nodes);
  nodes.resize(1);
  const std::size_t node = nodes.front();
  testbed.upgrade(node);
  TRY(restart(testbed, node));
  TRY(expect_too_early(testbed, node));
  ActiveFault fault{
      .what = describe("upgraded to this build:", testbed, nodes), .affected = as_set(nodes), .heal = nothing};
  if (testbed.outdated().empty()) {
    fault.what += ", and the next rules version takes effect";
    fault.heal = [&testbed, node] { return begin_new_rules(testbed, node); };
  }
  return fault;
}

// Starts a second process on a running node's files. It must refuse to start, without disturbing the first.
Result<ActiveFault> second_process(Testbed& testbed, SeededRandom& random) {
  const auto victims = random.pick_nodes(1, testbed.nodes());
  const std::string& code = testbed.code(victims.front());
  const auto ended =
      cluster::DaemonNetwork::run_daemon({"run", "--config", testbed.network().configuration(code).string()});
  if (ended.exit_code != kExitRefused || ended.output.find("STORE_LOCKED") == std::string::npos) {
    return fail(Reason::STORE_LOCKED, code,
                "a second process exited with status " + std::to_string(ended.exit_code) + ": " + ended.output);
  }
  return ActiveFault{.what = describe("a second process of", testbed, victims),
                     .heal = []() -> Result<void> { return {}; }};
}

}  // namespace

std::vector<FaultKind> process_fault_kinds() {
  return {
      {"kill", Need::kNothing, "kill -9, started again later", kill_nodes},
      {"kill-loop", Need::kNothing, "repeated kill -9, also during startup", kill_loop},
      {"kill-all", Need::kNothing, "kill -9 of all nodes at once", kill_all},
      {"rolling-restart", Need::kNothing, "SIGTERM and start, one node after another", rolling_restart},
      {"upgrade", Need::kPrevious, "a node is upgraded from an earlier build to this one", upgrade},
      {"second-process", Need::kNothing, "a node's files are opened by a second process", second_process},
  };
}

}  // namespace kimberlite::chaos
