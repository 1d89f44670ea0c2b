// Copies a log into a folder in the tlog-tiles layout. The checkpoint is written last, so the folder always contains
// all tiles of its checkpoint. A full tile never changes, so it is fetched again only if it is damaged. Partial tiles
// are kept until the full tile exists, because readers of earlier checkpoints need them. Not thread-safe.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>

#include "cli/nodes/tile_source.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/genesis/genesis.h"

namespace kimberlite::cli {

struct MirrorReport {
  LogSize size;
  std::uint64_t fetched{};   ///< number of tiles and bundles downloaded or computed
  std::uint64_t kept{};      ///< number of full tiles that the folder already had
  std::uint64_t removed{};   ///< number of partial tiles that a full tile replaced
  std::uint64_t repaired{};  ///< number of the fetched tiles that replaced a damaged file
};

/// Mirrors the log up to the source's checkpoint. Verifies the checkpoint's signatures first, and verifies all
/// tiles, old and new, against its root before replacing the folder's checkpoint. Errors:
/// - PROOF_INVALID: a fetched tile is invalid. It is not written.
/// - LOG_INCONSISTENT: the source's log does not extend the folder's log. The mirror is unchanged, and both checkpoints
///   are saved (witness.h).
/// - UNAVAILABLE: the source's log is shorter than the folder's. A mirror never shrinks.
/// - BAD_REQUEST: the folder has a different genesis document.
/// - WRONG_NETWORK: the log does not belong to this genesis document.
/// - STORE_IO, and the errors of the source, verify_epoch_chain and check_checkpoint.
Result<MirrorReport> mirror_log(TileSource& source, const GenesisDocument& genesis, const std::filesystem::path& folder,
                                const std::function<void(std::uint64_t done, std::uint64_t total)>& progress);

}  // namespace kimberlite::cli
