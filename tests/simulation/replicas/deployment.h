// A simulated cluster: the world, the test oracle, and one node per validator, some of them Byzantine. Provides the
// operations that all runs share: starting and connecting nodes, submitting events, cutting links and checking
// progress. Not thread-safe.
#pragma once

#include <cstdint>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "tests/simulation/replicas/equivocator.h"
#include "tests/simulation/replicas/node.h"
#include "tests/simulation/target.h"

namespace kimberlite::simulation {

enum class Role : std::uint8_t { kHonest, kEquivocator, kWithholder, kForger, kIdler };

class Deployment final : public Target {
 public:
  /// Creates one stopped node per role. The seed determines all randomness and the leader order.
  Deployment(std::uint64_t seed, std::vector<Role> roles, World::TraceSink trace);

  ModelWorld world;
  Blocks blocks;
  Oracle oracle;
  Cluster cluster;
  Conspiracy conspiracy;
  std::uint64_t changes_per_mille{};  ///< share of submitted events that change the validator set
  bool reports_connections{};         ///< replicas receive PeerConnected and PeerDisconnected

  [[nodiscard]] NodeId size() const override { return static_cast<NodeId>(nodes_.size()); }
  [[nodiscard]] std::size_t faulty_max() const override { return (nodes_.size() - 1) / 3; }
  [[nodiscard]] Node& node(NodeId id) { return *nodes_[id]; }
  [[nodiscard]] const Node& node(NodeId id) const { return *nodes_[id]; }
  [[nodiscard]] bool honest(NodeId id) const { return roles_[id] == Role::kHonest; }
  [[nodiscard]] const std::set<NodeId>& impaired() const override { return impaired_; }
  void impair(NodeId id) override { impaired_.insert(id); }
  [[nodiscard]] std::int64_t delta_ms() const override { return cluster.delta_ms; }

  [[nodiscard]] bool up(NodeId id) const override { return nodes_[id]->up(); }
  [[nodiscard]] NodeId leader_seen_by(NodeId id) const override { return nodes_[id]->replica().status().leader; }
  void start(NodeId id) override;
  void crash(NodeId id) override;
  void pause(NodeId id, std::int64_t ms) override { nodes_[id]->pause(ms); }
  void jump_clock(NodeId id, std::int64_t ahead_ms) override { nodes_[id]->jump_clock(ahead_ms); }
  void set_clock_rate(NodeId id, std::int64_t per_mille) override { nodes_[id]->set_clock_rate(per_mille); }
  void stall_disk(NodeId id, std::int64_t ms) override { nodes_[id]->stall_disk(ms); }
  void lose_disk(NodeId id) override { nodes_[id]->lose_disk(); }
  void back_up(NodeId id) override { nodes_[id]->back_up(); }
  [[nodiscard]] bool has_backup(NodeId id) const override { return nodes_[id]->has_backup(); }
  void roll_back(NodeId id) override { nodes_[id]->roll_back(); }
  void set_speeds(std::int64_t disk_ms_max, std::int64_t execute_ms_max) override;
  /// Notifies both nodes of their connection, if both are running and the link is not cut.
  void connect(NodeId a, NodeId b) override;
  void connect_all() override;
  /// Cuts or restores both directions.
  void cut_pair(NodeId a, NodeId b, bool is_cut);
  void run_for(std::int64_t ms) override;
  /// Submits an event, which everything_final() requires from then on.
  void submit_somewhere() override;
  void submit_at(NodeId id);
  /// Submits an event that changes the validator set.
  void submit_change_at(NodeId id);
  /// Stops requiring the events submitted so far to become final.
  void clear_required_events() { required_.clear(); }

  /// Returns whether every running honest node has finalized all required events and all blocks reported final, and no
  /// voting node has events left in its pool.
  [[nodiscard]] bool everything_final() const;
  /// Describes each node's progress, one line per node.
  [[nodiscard]] std::string describe_nodes() const;
  /// Total number of records submitted to all journals.
  [[nodiscard]] std::uint64_t records_written() const;
  /// Number of events that the oracle knows to be final.
  [[nodiscard]] std::uint64_t events_final() const { return oracle.events_final(); }

 private:
  void submit_required(NodeId id, EventId event);

  std::vector<Role> roles_;
  std::vector<std::unique_ptr<Node>> nodes_;
  std::set<NodeId> impaired_;
  std::set<EventId> required_;
  EventId next_event_ = 1;
  Random changes_;  ///< A separate random stream, so that validator changes do not disturb the other draws of a seed.
};

}  // namespace kimberlite::simulation
