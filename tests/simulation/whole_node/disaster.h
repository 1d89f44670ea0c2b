// More than f voters are gone at once, for good as it seems. The operators of the others end the epoch with root keys,
// as deploy/manual/rescue.md says. Who was taken for lost may come back at any moment. Not thread-safe.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "node/runtime/daemon/rescue.h"
#include "proto/base/error.h"
#include "tests/simulation/random.h"
#include "tests/simulation/whole_node/deployment.h"

namespace kimberlite::whole_node {

class Disaster {
 public:
  /// `deployment` outlives it.
  Disaster(Deployment& deployment, std::uint64_t seed);

  /// Whether the seed has one.
  [[nodiscard]] bool is_drawn();
  /// Does nothing if too few nodes could make a statement: no recovery is promised then. Violation L1 if operators
  /// who do as the manual says do not get the network going. REQUIRES: no more disks are lost from now on.
  void strike();

 private:
  /// Draws who is left of the newest set; false if that is nobody whose word would do.
  bool choose();
  /// Stops the survivors while all others run undisturbed. If those are a quorum, they finalize blocks that no
  /// statement shows, and the oracle reports their loss.
  void let_survivors_fall_behind();
  void lose_others();
  /// A statement, signed with a lost node's key, that shows no block at all.
  [[nodiscard]] std::string empty_statement() const;
  /// Whether the last block names the new nodes.
  bool end_epoch();
  /// Whether the newest set names a node of this participant.
  [[nodiscard]] bool has_seat(NodeId id) const;
  /// Nothing, with `why_`, until the nodes that are left know enough.
  std::optional<std::string> propose();
  /// Calls `what` with the node, which does not run.
  template <typename What>
  auto while_stopped(NodeId id, const What& what);
  void testify(NodeId id, std::vector<std::string>& files);
  [[nodiscard]] std::vector<std::string> sign(const std::string& proposal);
  /// Returns the block that ended the epoch.
  BlockHeader carry_out(const std::vector<std::string>& signed_copies);
  /// Operators try, and go on trying while time passes.
  void wait_until(const std::function<bool()>& done);
  void install_key(NodeId id);
  void wait();

  Deployment& deployment_;
  simulation::Random random_;
  bool survivors_fall_behind_;
  std::vector<NodeId> left_;  ///< their disks are whole
  std::vector<NodeId> lost_;
  std::map<NodeId, std::string> letters_;  ///< signed, each names a new node
  NodeId proposer_{};
  Error why_;
};

}  // namespace kimberlite::whole_node
