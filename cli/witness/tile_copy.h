// Copies a log's tiles into a folder, and writes only those that match a checkpoint. Not thread-safe.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <vector>

#include "cli/nodes/tile_source.h"
#include "proto/base/error.h"
#include "proto/log/checkpoint.h"
#include "proto/log/tile_path.h"

namespace kimberlite::cli {

struct CopiedTiles {
  std::uint64_t fetched{};   ///< number of tiles and bundles downloaded or computed
  std::uint64_t kept{};      ///< number of full tiles that the folder already had
  std::uint64_t removed{};   ///< number of partial tiles that a full tile replaced
  std::uint64_t repaired{};  ///< number of the fetched tiles that replaced a damaged file
};

/// Receives the number of tiles done so far, and the total. It may be empty.
using CopyProgress = std::function<void(std::uint64_t done, std::uint64_t total)>;

/// Returns the tiles of a log of `size` leaves that were not full when it had `earlier` leaves.
std::vector<TileId> tiles_since(LogSize earlier, LogSize size, bool with_entries);

/// Verifies the folder's copy of each of `tiles`, and fetches those that are missing or damaged. Fails with
/// PROOF_INVALID if a fetched tile is invalid, with STORE_IO, or with the source's errors. REQUIRES: `tiles` is a
/// result of tiles_since() for the checkpoint's size.
Result<CopiedTiles> copy_tiles(TileSource& source, const Checkpoint& checkpoint, const std::vector<TileId>& tiles,
                               const std::filesystem::path& folder, const CopyProgress& progress);

/// Deletes the partial versions of the full ones among `tiles`, and returns how many there were. Until a tile is full,
/// readers of earlier checkpoints need them.
std::uint64_t remove_partial_tiles(const std::filesystem::path& folder, const std::vector<TileId>& tiles);

}  // namespace kimberlite::cli
