// Coordinates the Byzantine nodes of a run, so that they can collude. Not thread-safe.
#pragma once

#include <map>
#include <vector>

#include "tests/simulation/whole_node/byzantine/context.h"

namespace kimberlite::whole_node {

class Coalition {
 public:
  /// While false, the Byzantine nodes behave honestly.
  bool active{true};

  void join(ByzantineContext& context) { members_.push_back(&context); }
  [[nodiscard]] bool has(NodeId id) const;
  /// Makes each running member send every peer a notarize and a finalize vote for the block that this peer was shown.
  void support(Epoch epoch, View view, const std::map<PublicKey, Digest>& shown) const;

 private:
  std::vector<ByzantineContext*> members_;
};

}  // namespace kimberlite::whole_node
