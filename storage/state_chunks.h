// Splits the state into independently verifiable chunks. There are 16^depth chunks. Chunk i holds the items whose path
// (the hash of the key) starts with the hex digits of i, so each chunk is a subtree of the sparse Merkle map. The map
// pages above the chunks (the "top") link them to the state root. A node that trusts the root can verify each chunk on
// arrival, from any source. Thread-safe: plain values.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "proto/base/error.h"
#include "proto/crypto/digest.h"
#include "storage/map_page.h"
#include "storage/state_overlay.h"
#include "storage/store.h"

namespace kimberlite::storage {

/// Maximum number of leading hex digits of a key's hash that select its chunk. This allows 65,536 chunks, and the map
/// pages above them take at most 2.3 MB.
inline constexpr unsigned kChunkDepthMax = 4;
/// Target size of a state chunk. Keys are assigned to chunks by their hash, so chunks are evenly filled and stay far
/// below the size limit of a peer message. Only a deliberate search for keys with a common hash prefix could produce an
/// oversized chunk, and such a chunk is not served.
inline constexpr std::size_t kChunkBytesTarget = 256 * 1024;

/// Returns the number of chunks at this depth.
constexpr std::uint32_t chunk_count(unsigned depth) {
  return std::uint32_t{1} << (kPageBits * depth);
}
/// Returns the smallest depth, up to kChunkDepthMax, at which the average chunk has at most `target_bytes`.
/// `state_bytes` is the total size of the state's keys and values.
unsigned chunk_depth(std::uint64_t state_bytes, std::size_t target_bytes = kChunkBytesTarget);
/// Returns the number of the chunk that contains `key`.
std::uint32_t chunk_of(std::string_view key, unsigned depth);

/// The pages of the map above the chunks.
class ChunkTop {
 public:
  /// Reads the top pages from `state`. REQUIRES: depth <= kChunkDepthMax.
  static ChunkTop from_state(const StateSource& state, unsigned depth);
  /// Decodes the output of encode() and verifies it against `state_root`.
  /// Errors: FIELD_OUT_OF_RANGE, MALFORMED, PROOF_TRUNCATED, PROOF_INVALID.
  static Result<ChunkTop> decode(unsigned depth, const Digest& state_root, std::span<const std::string> pages);

  /// Returns the encoded pages in pre-order. Empty at depth 0.
  [[nodiscard]] std::vector<std::string> encode() const;
  [[nodiscard]] unsigned depth() const { return depth_; }
  [[nodiscard]] const std::map<MapPageId, MapPage>& pages() const { return pages_; }

  /// Verifies that `items`, in any order, are exactly the content of `chunk`, and returns the pages of its subtree.
  /// Errors: FIELD_OUT_OF_RANGE (no such chunk), PROOF_INVALID.
  [[nodiscard]] Result<MapPages> check(std::uint32_t chunk, std::span<const StateItem> items) const;

 private:
  // A chunk's content according to the top pages: empty, a single leaf, or the hash of a page.
  struct Expected {
    std::optional<MapLeaf> leaf;
    Digest node;
  };
  ChunkTop(unsigned depth, const Digest& root) : depth_(depth), root_(root) {}
  [[nodiscard]] Expected expected(std::uint32_t chunk) const;

  unsigned depth_;
  Digest root_;
  std::map<MapPageId, MapPage> pages_;
};

}  // namespace kimberlite::storage
