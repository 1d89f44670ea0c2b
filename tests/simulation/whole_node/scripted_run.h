// The steps that the scripted checks share. Each is about one node, in a network without random faults. The steps throw
// simulation::Violation. Not thread-safe.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "tests/simulation/random.h"
#include "tests/simulation/whole_node/deployment.h"

namespace kimberlite::whole_node {

/// Far longer than a run, so that no heartbeat block ends a stall.
inline constexpr std::int64_t kRareHeartbeatMs = 4 * 3'600'000;
inline constexpr std::int64_t kBecomeIdleMs = 20'000;

class ScriptedRun {
 protected:
  /// `draw_options` gets the run's random stream, which then chooses the node.
  ScriptedRun(simulation::Random random, const std::function<DeploymentOptions(simulation::Random&)>& draw_options);

  /// Returns one of the other nodes. They take turns.
  [[nodiscard]] NodeId other(std::int64_t turn) const;
  void require(bool holds, const std::string& what) const;
  /// Runs the network, with validator discovery, until the condition holds.
  void run_until(const std::string& what, const std::function<bool()>& condition);
  /// Starts all nodes, and finalizes a block.
  void found_network();
  void add_blocks(std::int64_t count);
  void register_key(NodeId id, const PublicKey& key);
  /// Gives a running node a new key, and waits until it may vote.
  void change_key(NodeId id);

  simulation::Random random_;
  Deployment deployment_;
  NodeId id_;
  Node& node_;
};

}  // namespace kimberlite::whole_node
