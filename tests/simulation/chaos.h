// The fault injector for the safety phase of a run. The seed selects the kinds of fault, their times and their targets,
// and client events are submitted in between. At most f validators are permanently impaired (Byzantine, disk lost or
// rolled back); all other faults can hit any node at any time. The object must outlive the world's scheduled events.
// Not thread-safe.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "tests/simulation/target.h"

namespace kimberlite::simulation {

class Chaos {
 public:
  Chaos(Target& target, World& world);
  /// Injects faults for 10 to 150 Δ of virtual time.
  void run();
  /// Ends the ongoing restart storms, and removes link delays and packet loss.
  void stop();

 private:
  struct Kind {
    std::uint64_t weight;
    void (Chaos::*inject)();
  };
  void one_step();
  [[nodiscard]] NodeId random_node() { return static_cast<NodeId>(world_.random().below(target_.size())); }
  /// Returns a random running node, or nullopt if all are down.
  [[nodiscard]] std::optional<NodeId> random_running_node();
  /// Returns the current leader as seen by a random running node.
  [[nodiscard]] NodeId leader();
  /// Picks a random node to impair permanently. Returns nullopt if that node is already impaired or f nodes are.
  [[nodiscard]] std::optional<NodeId> victim();

  // Each function injects one fault and counts it.
  void draw_network_conditions();
  void slow_links();
  void replay();
  void partition();
  void isolate();
  void cut_leader_off();
  void cut_one_way();
  void bridge();
  void cut_one_pair();
  void cut_at_random();
  void cut_one_more_link();
  void restore_one_link();
  void restore_links();
  void crash();
  void restart_some();
  void restart_storm();
  void cut_power();
  void stall_disk();
  void lose_disk();
  void roll_back();
  void pause();
  void jump_clock();
  void drift_clock();

  void cut_pair(NodeId a, NodeId b, bool is_cut);
  void cut_all_of(NodeId id, bool to_it, bool from_it);
  void storm_step(NodeId id, std::uint64_t left);

  Target& target_;
  World& world_;
  std::vector<Kind> kinds_;                           ///< the kinds of fault enabled in this run
  std::vector<std::pair<NodeId, NodeId>> links_cut_;  ///< links cut by cut_one_more_link()
  bool active_{true};
};

}  // namespace kimberlite::simulation
