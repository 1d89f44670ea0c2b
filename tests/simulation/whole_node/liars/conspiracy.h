// Coordinates the Byzantine nodes of a run, so that they can collude. Not thread-safe.
#pragma once

#include <map>
#include <vector>

#include "tests/simulation/whole_node/liars/mouth.h"

namespace kimberlite::whole_node {

class Conspiracy {
 public:
  /// While false, the Byzantine nodes behave honestly.
  bool active{true};

  void join(Mouth& mouth) { members_.push_back(&mouth); }
  [[nodiscard]] bool has(NodeId id) const;
  /// Makes each running member send every peer a notarize and a finalize vote for the block that this peer was shown.
  void support(Epoch epoch, View view, const std::map<PublicKey, Digest>& shown) const;

 private:
  std::vector<Mouth*> members_;
};

}  // namespace kimberlite::whole_node
