// Fetches tiles of a log, and individual hashes from them. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "cli/nodes/tile_source.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/log/merkle_log.h"
#include "proto/log/tile_path.h"

namespace kimberlite::cli {

/// Returns the bytes of a hash tile or entry bundle. If the source has already replaced a partial tile with the full
/// one, returns the matching prefix of the full tile. Fails with the source's errors.
Result<std::string> fetch_tile(TileSource& source, const TileId& tile);

/// Fetches a list of tiles in order, and lets the source prefetch the following ones.
class TileReader {
 public:
  /// Starts prefetching. REQUIRES: the source outlives the reader.
  TileReader(TileSource& source, std::vector<TileId> tiles);
  /// Returns the result of fetch_tile() for the next tile. REQUIRES: the list has another tile.
  Result<std::string> next();

 private:
  void prefetch();

  TileSource& source_;
  std::vector<TileId> tiles_;
  std::size_t returned_{};
  std::size_t announced_{};
};

/// Returns the hash at position `at` of a hash tile. REQUIRES: the tile has that many hashes.
Digest hash_in_tile(std::string_view bytes, std::uint64_t at);

/// Returns a reader for the tree hashes of a log of `size` leaves. The reader caches the tiles that it fetches, and
/// does not verify them. It fails with the source's errors, or with PROOF_INVALID if a tile is too short. REQUIRES: the
/// source outlives the reader.
NodeReader tile_nodes(TileSource& source, LogSize size);

/// Prefetches the hash tiles that a reader from tile_nodes() needs to prove that a log of `size` leaves contains the
/// first `prefix` leaves, or the last of them. REQUIRES: `prefix` is at most `size`.
void prefetch_proof_tiles(TileSource& source, LogSize size, LogSize prefix);

}  // namespace kimberlite::cli
