// The Merkle tree hashes that an audit computes incrementally, leaf by leaf. Not thread-safe.
#pragma once

#include <bit>
#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "proto/crypto/digest.h"
#include "proto/log/merkle_log.h"
#include "proto/log/tile_path.h"

namespace kimberlite::cli {

/// The hashes of the log read so far. `range` is a compact Merkle range over its leaves. `levels` holds, for each tile
/// level above 0, the hashes that the tiles of that level must contain.
struct LogHashes {
  CompactRange range;
  std::map<unsigned, std::vector<Digest>> levels;
  bool complete = true;  ///< false once a leaf hash was missing

  void append(const Digest& leaf) {
    range.append(leaf, [this](unsigned level, std::uint64_t, const Digest& hash) {
      if (level > 0 && level % kTileHeight == 0) levels[level / kTileHeight].push_back(hash);
    });
  }

  /// Goes back to the end of the last full entry bundle. An audit continues there, because it reads whole bundles.
  void truncate_to_full_bundles() {
    const LogSize full{range.size().value / kTileWidth * kTileWidth};
    std::vector<Digest> peaks = range.peaks();
    peaks.resize(static_cast<std::size_t>(std::popcount(full.value)));
    range = CompactRange(full, std::move(peaks));
  }
};

}  // namespace kimberlite::cli
