// Defines the hashes of the sparse Merkle map that commits to the ledger state, and verifies its proofs. A key's path
// is SHA-256(key). An empty subtree hashes to zero. A subtree with one leaf has the hash of that leaf, at any depth.
// Any other subtree hashes its two children. storage/ stores the tree. Thread-safe.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "proto/base/error.h"
#include "proto/crypto/digest.h"

namespace kimberlite {

/// Returns the path of a key, SHA-256(key). Its most significant bit selects the child of the root.
Digest map_path(std::string_view key);
/// Returns SHA-256(value), which a leaf commits to.
Digest map_value_digest(std::string_view value);
/// Returns SHA-256("kimberlite/v1/map-leaf" || 0x0a || path || value_digest).
Digest map_leaf_hash(const Digest& path, const Digest& value_digest);
/// Returns zero if both children are zero, and otherwise SHA-256("kimberlite/v1/map-node" || 0x0a || left || right).
Digest map_node_hash(const Digest& left, const Digest& right);
/// Returns bit `depth` (0 to 255) of a path. False selects the left child.
bool map_path_bit(const Digest& path, unsigned depth);

/// A proof that a key is present or absent. It lists the sibling hashes from the root down to where the lookup ends: at
/// an empty subtree, at the key's own leaf, or at another key's leaf.
struct StateMapProof {
  struct OtherLeaf {
    Digest path;
    Digest value_digest;
  };
  std::vector<Digest> siblings;         ///< at most 256
  std::optional<OtherLeaf> other_leaf;  ///< for a proof of absence: the leaf that the lookup ended at, if any
};

/// Checks that `key` has `value` in the map with this `root`, or is absent if `value` is nullopt. Fails with
/// PROOF_TRUNCATED or PROOF_INVALID.
Result<void> verify_state_map(const Digest& root, std::string_view key, std::optional<std::string_view> value,
                              const StateMapProof& proof);

}  // namespace kimberlite
