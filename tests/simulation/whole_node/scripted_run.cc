#include "tests/simulation/whole_node/scripted_run.h"

#include <memory>

#include "node/runtime/sync/validator_discovery.h"
#include "tests/simulation/violation.h"

namespace kimberlite::whole_node {
namespace {

constexpr std::int64_t kStepLimitMs = 180'000;

}  // namespace

ScriptedRun::ScriptedRun(simulation::Random random,
                         const std::function<DeploymentOptions(simulation::Random&)>& draw_options)
    : random_(random),
      deployment_(draw_options(random_), {}),
      id_(static_cast<NodeId>(random_.below(deployment_.size()))),
      node_(deployment_.node(id_)) {}

void ScriptedRun::found_network() {
  deployment_.setting.crash_per_mille = 0;
  deployment_.start_all();
  deployment_.run_for(kBecomeIdleMs);
  add_blocks(1);
}

NodeId ScriptedRun::other(std::int64_t turn) const {
  return static_cast<NodeId>((id_ + 1 + turn % (deployment_.size() - 1)) % deployment_.size());
}

void ScriptedRun::require(bool holds, const std::string& what) const {
  if (!holds)
    throw simulation::Violation("L1", "expected that " + what + "; it is node " + std::to_string(id_) + ", and the " +
                                          "log has height " + std::to_string(deployment_.oracle.log().height().value) +
                                          deployment_.describe_nodes());
}

void ScriptedRun::run_until(const std::string& what, const std::function<bool()>& condition) {
  for (std::int64_t waited_ms = 0; !condition(); waited_ms += runtime::kDiscoveryIntervalMs) {
    require(waited_ms < kStepLimitMs, what);
    deployment_.run_for(runtime::kDiscoveryIntervalMs);
    deployment_.discover_validators();
  }
}

void ScriptedRun::add_blocks(std::int64_t count) {
  for (; count > 0; --count) {
    deployment_.submit_certificate();
    run_until("an event becomes final", [this] { return deployment_.everything_final(); });
  }
}

void ScriptedRun::register_key(NodeId id, const PublicKey& key) {
  auto result = std::make_shared<runtime::SubmitResult>(runtime::Outcome::kPending);
  deployment_.node(id == other(0) ? other(1) : other(0))
      .submit(deployment_.participants.register_node(id, key, deployment_.time.true_wall_ms()),
              [result](const runtime::SubmitResult& outcome) { *result = outcome; });
  run_until("a registration is decided", [&] { return result->outcome != runtime::Outcome::kPending; });
  require(result->outcome == runtime::Outcome::kFinal, "a registration is accepted: " + result->refusal.message.text());
}

void ScriptedRun::change_key(NodeId id) {
  Node& node = deployment_.node(id);
  const PublicKey key = deployment_.participants.new_key(id);
  node.set_key(key);
  register_key(id, key);
  node.stop();
  node.start();
  run_until("a new key votes", [&] { return node.started() && node.status().votes; });
}

}  // namespace kimberlite::whole_node
