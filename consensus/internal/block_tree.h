// The undecided blocks above the last committed block: their parent links and whether each body is available. Memory is
// bounded because the replica prunes blocks that are neither certified nor recent. Not thread-safe.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <vector>

#include "consensus/types.h"

namespace kimberlite::consensus {

class BlockTree {
 public:
  explicit BlockTree(const BlockRef& root) : root_(root) {}

  /// The last committed block. Its body always counts as available.
  [[nodiscard]] const BlockRef& root() const { return root_; }
  /// Adds a block. Ignores blocks at or below the root's height.
  void learn(const BlockRef& block);
  /// Adds the block if needed and marks its body as available, executed and durable.
  void set_ready(const BlockRef& block);
  [[nodiscard]] const BlockRef* find(const Digest& digest) const;
  [[nodiscard]] bool ready(const Digest& digest) const;
  /// Returns the blocks above the root up to `tip`, lowest first. Returns nullopt if one of them is unknown or `tip`
  /// does not descend from the root.
  [[nodiscard]] std::optional<std::vector<BlockRef>> path(const Digest& tip) const;
  /// Makes a newly committed block the root and removes all blocks at or below its height.
  void set_root(const BlockRef& root);
  /// Removes every block that has no body and for which the predicate `unneeded` returns true.
  void forget_if(const std::function<bool(const BlockRef&)>& unneeded);

 private:
  struct Entry {
    BlockRef block;
    bool ready{};
  };
  BlockRef root_;
  std::map<Digest, Entry> blocks_;
};

}  // namespace kimberlite::consensus
