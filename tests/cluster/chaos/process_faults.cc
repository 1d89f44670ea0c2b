// Process faults: kills, rolling restarts, upgrades and duplicate processes.
#include <signal.h>

#include "tests/cluster/chaos/calls.h"
#include "tests/cluster/chaos/fault.h"
#include "tests/cluster/harness/rules_upgrade.h"

namespace kimberlite::chaos {
namespace {

constexpr std::int64_t kReadyMs = 60'000;
constexpr int kExitRefused = 3;

Result<ActiveFault> kill_nodes(Stage& stage, Chance& chance) {
  const auto victims = draw_victims(stage, chance);
  for (const auto node : victims) stage.network().signal(stage.code(node), SIGKILL);
  return ActiveFault{.what = describe("kill -9", stage, victims),
                     .affected = as_set(victims),
                     .heal = [&stage, victims]() -> Result<void> {
                       start_ended(stage, victims);
                       return {};
                     }};
}

// Repeatedly kills and restarts one node, including during its startup.
Result<ActiveFault> kill_loop(Stage& stage, Chance& chance) {
  const auto victims = chance.some(1, stage.nodes());
  return ActiveFault{.what = describe("kill -9 again and again", stage, victims),
                     .affected = as_set(victims),
                     .tick = [&stage, &chance, node = victims.front()]() -> Result<void> {
                       const std::string& code = stage.code(node);
                       if (!stage.network().runs(code))
                         stage.network().start(code);
                       else if (chance.between(1, 4) == 1)
                         stage.network().signal(code, SIGKILL);
                       return {};
                     },
                     .heal = [&stage, victims]() -> Result<void> {
                       start_ended(stage, victims);
                       return {};
                     }};
}

Result<ActiveFault> kill_all(Stage& stage, Chance& /*random*/) {
  stage.network().kill_all();
  return ActiveFault{.what = "kill -9 of all at once",
                     .affected = everybody(stage),
                     .quorum = false,
                     .heal = [&stage]() -> Result<void> {
                       stage.network().start_all();
                       return {};
                     }};
}

// Restarts a node as an operator would: stops it cleanly, starts it, and waits until it is ready.
Result<void> restart(Stage& stage, std::size_t node) {
  const std::string& code = stage.code(node);
  const int status = stage.network().signal(code, SIGTERM);
  if (!WIFEXITED(status) || WEXITSTATUS(status) != 0)
    return fail(Reason::UNAVAILABLE, code, "SIGTERM did not end it cleanly: wait status " + std::to_string(status));
  stage.network().start(code);
  if (!stage.network().wait_ready(code, kReadyMs)) return fail(Reason::UNAVAILABLE, code, "not ready after a restart");
  return {};
}

Result<ActiveFault> rolling_restart(Stage& stage, Chance& chance) {
  const auto order = chance.some(stage.nodes(), stage.nodes());
  for (const auto node : order) TRY(restart(stage, node));
  return ActiveFault{.what = describe("restarted in turn:", stage, order),
                     .affected = everybody(stage),
                     .heal = []() -> Result<void> { return {}; }};
}

/// Checks that an event of the next rules version is refused before that version begins.
Result<void> expect_too_early(Stage& stage, std::size_t node) {
  const std::string& code = stage.code(node);
  const auto verdict =
      cluster::submit_for_outcome(stage.network(), code, cluster::sign_meeting_convene(stage.network(), code, "EARLY"));
  if (verdict == reason_name(Reason::NOT_YET_IN_FORCE)) return {};
  return fail(Reason::NOT_YET_IN_FORCE, code, "an event before its rules got this answer: " + verdict);
}

/// Activates the next rules version once every node is upgraded, and checks that one of its events is accepted.
Result<void> begin_new_rules(Stage& stage, std::size_t node) {
  auto& network = stage.network();
  const std::string& code = stage.code(node);
  if (!cluster::wait_rules_known(network, code, cluster::kRulesAfterUpgrade, kReadyMs))
    return fail(Reason::NODES_NOT_READY, code, "was not told by all nodes that they know the new rules");
  for (const auto& envelope : {cluster::sign_rules_begin(network, cluster::kRulesAfterUpgrade),
                               cluster::sign_meeting_convene(network, code, "FIRST")}) {
    const auto call = submit(stage, node, network.client(code), envelope, kReadyMs);
    if (call.outcome != CallOutcome::kFinal) return fail(Reason::UNAVAILABLE, code, "new rules: " + call.reason);
  }
  return {};
}

// Upgrades one node per cycle, so that the faults in between hit every mix of the two builds.
Result<ActiveFault> upgrade(Stage& stage, Chance& chance) {
  std::vector<std::size_t> nodes = stage.outdated();
  const auto nothing = []() -> Result<void> { return {}; };
  if (nodes.empty()) return ActiveFault{.what = "every node is of this build by now", .heal = nothing};
  chance.shuffle(nodes);
  nodes.resize(1);
  const std::size_t node = nodes.front();
  stage.upgrade(node);
  TRY(restart(stage, node));
  TRY(expect_too_early(stage, node));
  ActiveFault fault{
      .what = describe("goes on as this build:", stage, nodes), .affected = as_set(nodes), .heal = nothing};
  if (stage.outdated().empty()) {
    fault.what += ", and new rules begin";
    fault.heal = [&stage, node] { return begin_new_rules(stage, node); };
  }
  return fault;
}

// Starts a second process on a running node's files. It must refuse to start, without disturbing the first.
Result<ActiveFault> second_process(Stage& stage, Chance& chance) {
  const auto victims = chance.some(1, stage.nodes());
  const std::string& code = stage.code(victims.front());
  const auto ended =
      cluster::DaemonNetwork::run_daemon({"run", "--config", stage.network().configuration(code).string()});
  if (ended.exit_code != kExitRefused || ended.output.find("STORE_LOCKED") == std::string::npos) {
    return fail(Reason::STORE_LOCKED, code,
                "a second process ended with " + std::to_string(ended.exit_code) + ": " + ended.output);
  }
  return ActiveFault{.what = describe("a second process of", stage, victims),
                     .heal = []() -> Result<void> { return {}; }};
}

}  // namespace

std::vector<FaultKind> process_fault_kinds() {
  return {
      {"kill", Need::kNothing, "kill -9, started again later", kill_nodes},
      {"kill-loop", Need::kNothing, "kill -9 again and again, also while it starts", kill_loop},
      {"kill-all", Need::kNothing, "kill -9 of all nodes at once", kill_all},
      {"rolling-restart", Need::kNothing, "SIGTERM and start, one node after another", rolling_restart},
      {"upgrade", Need::kPrevious, "a node of an earlier build goes on as this one", upgrade},
      {"second-process", Need::kNothing, "a node's files are opened by a second process", second_process},
  };
}

}  // namespace kimberlite::chaos
