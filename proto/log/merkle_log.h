// The RFC 6962 Merkle tree over SHA-256: hashing, appending, and creating and verifying proofs. Proofs are built from
// stored hashes, which the caller supplies through a NodeReader. Thread-safe: plain values.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string_view>
#include <vector>

#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/crypto/digest.h"

namespace kimberlite {

/// Returns SHA-256(0x00 || leaf), as in RFC 6962 section 2.1.
Digest leaf_hash(std::string_view leaf);
/// Returns SHA-256(0x01 || left || right).
Digest node_hash(const Digest& left, const Digest& right);
/// Returns the root of the empty tree, which is the SHA-256 of the empty string.
Digest empty_log_root();

/// The peaks of a tree: the roots of the perfect subtrees that cover its leaves. These digests, at most 64, are enough
/// to append leaves and compute the root.
class CompactRange {
 public:
  CompactRange() = default;
  /// Restores a range from the peaks of a tree of `size` leaves, largest first. REQUIRES: one peak per set bit of
  /// `size`.
  CompactRange(LogSize size, std::vector<Digest> peaks);

  /// append() calls this for each perfect subtree that the new leaf completes, lowest first. It receives the subtree's
  /// level, its index at that level, and its hash. Level 0 is the leaf itself.
  using Completed = std::function<void(unsigned level, std::uint64_t index, const Digest& hash)>;
  /// Appends a leaf hash.
  void append(const Digest& leaf, const Completed& completed = {});

  [[nodiscard]] LogSize size() const { return size_; }
  [[nodiscard]] Digest root() const;
  [[nodiscard]] const std::vector<Digest>& peaks() const { return peaks_; }

 private:
  LogSize size_;
  std::vector<Digest> peaks_;  // largest first
};

/// Returns the stored hash of a perfect subtree. Level 0 is a leaf hash. It must be able to read every perfect subtree
/// of the tree.
using NodeReader = std::function<Result<Digest>(unsigned level, std::uint64_t index)>;

/// Returns the peaks of the first `size` leaves, largest first, for constructing a CompactRange. Reads at most 64
/// nodes.
Result<std::vector<Digest>> log_peaks(LogSize size, const NodeReader& read);
/// Returns the root of the first `size` leaves. Reads at most 64 nodes.
Result<Digest> log_root(LogSize size, const NodeReader& read);
/// Returns the audit path of leaf `index` in the tree of `size` leaves (RFC 6962 section 2.1.1). REQUIRES: index <
/// size.
Result<std::vector<Digest>> inclusion_proof(LogIndex index, LogSize size, const NodeReader& read);
/// Returns the consistency proof between two tree sizes (RFC 6962 section 2.1.2). REQUIRES: old_size <= new_size.
Result<std::vector<Digest>> consistency_proof(LogSize old_size, LogSize new_size, const NodeReader& read);

/// Checks that `leaf` is at `index` in the tree with this `size` and `root` (RFC 9162 section 2.1.3.2). Fails with
/// PROOF_TRUNCATED if the proof has too few or too many digests, and otherwise with PROOF_INVALID.
Result<void> verify_inclusion(const Digest& leaf, LogIndex index, LogSize size, const std::vector<Digest>& proof,
                              const Digest& root);
/// Checks that the old tree is a prefix of the new one (RFC 9162 section 2.1.4.2). Fails like verify_inclusion, or with
/// LOG_INCONSISTENT if the sizes are equal and the roots differ.
Result<void> verify_consistency(LogSize old_size, const Digest& old_root, LogSize new_size, const Digest& new_root,
                                const std::vector<Digest>& proof);

}  // namespace kimberlite
