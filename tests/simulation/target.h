// The interface through which Chaos inspects a cluster and injects faults into its nodes. Link faults go through World
// instead. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <set>

#include "tests/simulation/world.h"

namespace kimberlite::simulation {

class Target {
 public:
  virtual ~Target() = default;

  [[nodiscard]] virtual NodeId size() const = 0;
  /// Maximum number of validators that may be permanently impaired (f).
  [[nodiscard]] virtual std::size_t faulty_max() const = 0;
  /// Nodes whose votes can no longer be relied on: Byzantine, without their disk, or rolled back.
  [[nodiscard]] virtual const std::set<NodeId>& impaired() const = 0;
  virtual void impair(NodeId id) = 0;
  /// Δ of the network.
  [[nodiscard]] virtual std::int64_t delta_ms() const = 0;

  [[nodiscard]] virtual bool up(NodeId id) const = 0;
  /// Returns the leader of this node's current view. REQUIRES: up(id).
  [[nodiscard]] virtual NodeId leader_seen_by(NodeId id) const = 0;
  virtual void start(NodeId id) = 0;
  /// REQUIRES: up(id).
  virtual void crash(NodeId id) = 0;
  /// Suspends the node's process for `ms`.
  virtual void pause(NodeId id, std::int64_t ms) = 0;
  /// Shifts the node's clock by `ahead_ms`.
  virtual void jump_clock(NodeId id, std::int64_t ahead_ms) = 0;
  /// Sets the speed of the node's clock; LocalClock::kTrueRate is the correct speed.
  virtual void set_clock_rate(NodeId id, std::int64_t per_mille) = 0;
  /// Delays all of the node's syncs for `ms`.
  virtual void stall_disk(NodeId id, std::int64_t ms) = 0;
  /// Erases the node's disk.
  virtual void lose_disk(NodeId id) = 0;
  /// Saves a copy of the node's disk for roll_back().
  virtual void back_up(NodeId id) = 0;
  [[nodiscard]] virtual bool has_backup(NodeId id) const = 0;
  /// Restores the node's disk from its backup. REQUIRES: has_backup(id).
  virtual void roll_back(NodeId id) = 0;
  /// Sets the maximum duration of a sync and of executing a block, for all nodes.
  virtual void set_speeds(std::int64_t disk_ms_max, std::int64_t execute_ms_max) = 0;

  /// Signals that the link between two nodes was restored. The implementation may notify the nodes.
  virtual void connect(NodeId a, NodeId b) = 0;
  virtual void connect_all() = 0;
  /// Advances virtual time by `ms`, even if no event is scheduled.
  virtual void run_for(std::int64_t ms) = 0;
  /// Submits a client event to a running honest node. Does nothing if there is none.
  virtual void submit_somewhere() = 0;
};

}  // namespace kimberlite::simulation
