// Fetches individual tiles of a log, and individual hashes from them. Thread-safe if the source is.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "cli/nodes/tile_source.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/log/merkle_log.h"
#include "proto/log/tile_path.h"

namespace kimberlite::cli {

/// Returns the bytes of a hash tile or entry bundle. If the source has already replaced a partial tile with the full
/// one, returns the matching prefix of the full tile. Fails with the source's errors.
Result<std::string> fetch_tile(TileSource& source, const TileId& tile);

/// Returns the hash at position `at` of a hash tile. REQUIRES: the tile has that many hashes.
Digest hash_in_tile(std::string_view bytes, std::uint64_t at);

/// Returns a reader for the tree hashes of a log of `size` leaves. The reader fetches one tile per hash and does not
/// verify it. It fails with the source's errors, or with PROOF_INVALID if a tile is too short. REQUIRES: the source
/// outlives the reader.
NodeReader tile_nodes(TileSource& source, LogSize size);

}  // namespace kimberlite::cli
