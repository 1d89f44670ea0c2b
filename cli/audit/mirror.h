// Keeps a complete copy of a log in a folder, which any web server can publish. Not thread-safe.
#pragma once

#include <filesystem>

#include "cli/nodes/tile_source.h"
#include "cli/witness/tile_copy.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/genesis/genesis.h"

namespace kimberlite::cli {

struct MirrorReport : CopiedTiles {
  LogSize size;
};

/// Mirrors the log up to the source's checkpoint, and verifies all tiles, old and new. Errors:
/// - UNAVAILABLE: the source's log is shorter than the folder's. A mirror never shrinks.
/// - WRONG_NETWORK: the log does not belong to this genesis document.
/// - Those of read_signed_log and LogMemory, such as LOG_INCONSISTENT for a fork.
Result<MirrorReport> mirror_log(TileSource& source, const GenesisDocument& genesis, const std::filesystem::path& folder,
                                const CopyProgress& progress);

}  // namespace kimberlite::cli
