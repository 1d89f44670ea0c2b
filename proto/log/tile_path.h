// C2SP tlog-tiles (c2sp.org/tlog-tiles): the tiles that a log of a given size has, and their paths. Every tile has
// exactly one path: tile/<L>/<N>[.p/<W>] or tile/entries/<N>[.p/<W>]. Thread-safe: pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "proto/base/types.h"

namespace kimberlite {

/// The number of hashes in a full tile, and of entries in a full bundle.
inline constexpr unsigned kTileWidth = 256;
/// The number of Merkle tree levels that one tile spans.
inline constexpr unsigned kTileHeight = 8;
/// The highest level that the specification allows in a path.
inline constexpr unsigned kTileLevelMax = 63;

/// The name of the file in a mirror, or the path on a node, that holds the epoch links as a serialised EpochChain.
inline constexpr std::string_view kEpochsFile = "epochs";

/// Identifies a hash tile or a bundle of log entries. `width` is 1 to 256, and a width below 256 means a partial tile.
struct TileId {
  bool entries = false;     ///< true for an entry bundle; `level` is then 0
  unsigned level = 0;       ///< 0 to kTileLevelMax
  std::uint64_t index = 0;  ///< position within the level
  unsigned width = kTileWidth;

  /// Returns the tile's path, such as "tile/0/x001/234.p/7" or "tile/entries/000".
  [[nodiscard]] std::string path() const;
  /// Returns the path of the full tile at the same position.
  [[nodiscard]] std::string full_path() const;

  friend bool operator==(const TileId&, const TileId&) = default;
};

/// Parses a tile path with a leading "/". Returns nullopt unless the path is canonical. <N> is written in groups of
/// three digits, with an "x" before all but the last: 1234067 is x001/x234/067.
std::optional<TileId> parse_tile_path(std::string_view path);

/// Returns true if a log of this size contains every hash or entry of the tile.
bool tile_exists(const TileId& tile, LogSize size);

/// Returns the number of hash tiles at a level, in a log of `size` leaves. There are as many bundles as tiles at level
/// 0.
std::uint64_t tile_count(LogSize size, unsigned level);
/// Returns the hash tile at this position, with the width that it has in a log of `size` leaves. REQUIRES: index <
/// tile_count(size, level).
TileId tile_at(LogSize size, unsigned level, std::uint64_t index);
/// Like tile_at, for an entry bundle.
TileId bundle_at(LogSize size, std::uint64_t index);
/// Returns the number of levels that have at least one tile.
unsigned tile_levels(LogSize size);
/// Returns every bundle and hash tile of a log of `size` leaves.
std::vector<TileId> all_tiles(LogSize size);

}  // namespace kimberlite
