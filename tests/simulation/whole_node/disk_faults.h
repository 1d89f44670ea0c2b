// Injects lost stores, wiped and damaged disks, and crashes during snapshot joins, in addition to the faults of
// tests/simulation/chaos.h. It uses separate random streams, so it does not change the runs of seeds that draw none of
// these faults. At most f nodes are impaired at any time. Not thread-safe.
#pragma once

#include <cstdint>
#include <optional>

#include "tests/simulation/random.h"
#include "tests/simulation/whole_node/deployment.h"

namespace kimberlite::whole_node {

class DiskFaults {
 public:
  /// `deployment` must outlive this object, and this object must outlive the world's events.
  DiskFaults(Deployment& deployment, std::uint64_t seed);
  /// Schedules faults, if the seed selects any.
  void begin();
  /// Schedules frequent store losses, regardless of the seed.
  void begin_store_losses();
  /// Schedules frequent disk damage, regardless of the seed.
  void begin_damage();
  /// Stops injecting faults, possibly after one last store loss.
  void end();

 private:
  void lose_stores(std::int64_t times);
  void lose_store();
  void kill_joining();
  /// Schedules damage to the journal of any node, or to the stores of at most f nodes.
  void damage_disks(std::int64_t times);
  void damage_disk();
  /// Wipes a node that keeps its key, as soon as the validators have changed.
  void wipe_in_later_epoch();
  void start_soon(NodeId id, simulation::Random& random);
  /// Picks a node that may lose its store without exceeding f impaired nodes. Skips nodes that are impaired for another
  /// reason.
  [[nodiscard]] std::optional<NodeId> victim();

  Deployment& deployment_;
  simulation::Random random_;
  simulation::Random damage_;
  simulation::Random wipes_;
  std::optional<NodeId> last_;
  bool active_{};
};

}  // namespace kimberlite::whole_node
