// Simulates disaster recovery. More than f validators are lost at once, and the surviving operators end the epoch with
// root keys, as deploy/manual/operations/disaster-recovery.md describes. A node that was presumed lost may return at
// any time. Not thread-safe.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "node/runtime/daemon/disaster_recovery.h"
#include "proto/base/error.h"
#include "tests/simulation/random.h"
#include "tests/simulation/whole_node/deployment.h"

namespace kimberlite::whole_node {

class Disaster {
 public:
  /// `deployment` must outlive this object.
  Disaster(Deployment& deployment, std::uint64_t seed);

  /// Draws whether this run has a disaster.
  [[nodiscard]] bool is_drawn();
  /// Loses the validators and runs the recovery. Does nothing if too few nodes could make a statement, because no
  /// recovery is promised then. Throws Violation L1 if the manual's procedure fails. REQUIRES: no further disks are
  /// lost.
  void strike();

 private:
  /// Draws the survivors from the newest validator set. Returns false if too few nodes could make a statement.
  bool choose();
  /// Stops the survivors while all others run undisturbed. If those are a quorum, they finalize blocks that no
  /// statement shows, and the oracle reports their loss.
  void let_survivors_fall_behind();
  void lose_others();
  /// Returns a statement that shows no block, signed with a lost node's key.
  [[nodiscard]] std::string empty_statement() const;
  /// Runs one recovery. Returns whether the epoch's last block is a recovery block, which names the new nodes.
  bool end_epoch();
  /// Returns whether the participant has a slot in the newest validator set.
  [[nodiscard]] bool is_validator(NodeId id) const;
  /// Collects statements and returns a proposal. Returns nullopt and sets `last_error_` if the survivors cannot propose
  /// yet.
  std::optional<std::string> propose();
  /// Stops the node if it is running, and calls `what` with its opened store and journal.
  template <typename What>
  auto while_stopped(NodeId id, const What& what);
  void collect_statement(NodeId id, std::vector<std::string>& files);
  [[nodiscard]] std::vector<std::string> sign(const std::string& proposal);
  /// Returns the block that ended the epoch.
  BlockHeader carry_out(const std::vector<std::string>& signed_copies);
  /// Advances time until `done` returns true. Throws Violation L1 after too many attempts.
  void wait_until(const std::function<bool()>& done);
  void install_key(NodeId id);
  void wait();

  Deployment& deployment_;
  simulation::Random random_;
  bool survivors_fall_behind_;
  std::vector<NodeId> survivors_;  ///< Nodes whose disks are intact.
  std::vector<NodeId> lost_;
  std::map<NodeId, std::string> registrations_;  ///< Signed registrations of the replacement node keys.
  NodeId proposer_{};
  Error last_error_;
};

}  // namespace kimberlite::whole_node
