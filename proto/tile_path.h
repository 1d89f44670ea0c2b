// C2SP tlog-tiles (c2sp.org/tlog-tiles): which tiles a log of a given size has, and their paths. Every tile has exactly
// one path: tile/<L>/<N>[.p/<W>] or tile/entries/<N>[.p/<W>]. Thread-safe: pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "proto/base/types.h"

namespace kimberlite {

/// Hashes of a full tile, entries of a full bundle.
inline constexpr unsigned kTileWidth = 256;
/// Levels of the log's tree in a tile.
inline constexpr unsigned kTileHeight = 8;
/// The highest level that the specification allows in a path.
inline constexpr unsigned kTileLevelMax = 63;

/// The file of a mirror, or path at a node, that holds the epoch links as a serialised EpochChain.
inline constexpr std::string_view kEpochsFile = "epochs";

/// A hash tile, or with `entries` a bundle of leaves. `width` 1 to 256; below 256 it is partial.
struct TileId {
  bool entries = false;     ///< a bundle; `level` is then 0
  unsigned level = 0;       ///< 0 to kTileLevelMax
  std::uint64_t index = 0;  ///< within its level
  unsigned width = kTileWidth;

  /// "tile/0/x001/234.p/7", "tile/entries/000", ...
  [[nodiscard]] std::string path() const;
  /// The path of the full tile at the same place.
  [[nodiscard]] std::string full_path() const;

  friend bool operator==(const TileId&, const TileId&) = default;
};

/// The tile that a path with "/" before it names; nullopt if it is not a canonical tile path. <N> is written in groups
/// of three digits, with an "x" before all but the last: 1234067 is x001/x234/067.
std::optional<TileId> parse_tile_path(std::string_view path);

/// Whether a log of this size has all of the tile.
bool tile_exists(const TileId& tile, LogSize size);

/// Number of tiles at a level (hash tiles) of a log of `size` leaves; bundles count as level 0.
std::uint64_t tile_count(LogSize size, unsigned level);
/// The tile at a place, with the width that it has in a log of `size`. REQUIRES index < tile_count.
TileId tile_at(LogSize size, unsigned level, std::uint64_t index);
/// The same for entry bundles.
TileId bundle_at(LogSize size, std::uint64_t index);
/// Number of levels that have at least one tile.
unsigned tile_levels(LogSize size);
/// Every bundle and hash tile of a log of `size`.
std::vector<TileId> all_tiles(LogSize size);

}  // namespace kimberlite
