#include "cli/witness/tile_fetch.h"

#include <algorithm>
#include <map>
#include <memory>
#include <string_view>
#include <utility>

#include "proto/log/leaf_bundle.h"

namespace kimberlite::cli {

namespace {

/// How many tiles a TileReader announces in advance. It is several windows of requests, so that one slow response does
/// not leave the link idle.
constexpr std::size_t kTilesAnnouncedMax = 128;
/// A proof needs at most two tiles of each level. The cache is cleared when it is full.
constexpr std::size_t kCachedHashTilesMax = 32;

/// Returns the length of the prefix of `full`, a full tile's bytes, that makes up the partial `tile`. Returns the whole
/// length if `full` is a damaged entry bundle.
std::size_t partial_bytes(const TileId& tile, std::string_view full) {
  if (!tile.entries) return std::min<std::size_t>(full.size(), tile.width * Digest::kSize);
  const LeafBundle beginning = split_bundle(full, tile.width, true);
  if (!beginning.fault.empty()) return full.size();
  const std::string_view last = beginning.leaves.back();
  return static_cast<std::size_t>(last.data() + last.size() - full.data());
}

}  // namespace

Result<std::string> fetch_tile(TileSource& source, const TileId& tile) {
  auto bytes = source.get(tile.path());
  if (bytes || bytes.error().reason != Reason::NOT_FOUND || tile.width == kTileWidth) return bytes;
  bytes = source.get(tile.full_path());
  if (bytes) bytes->resize(partial_bytes(tile, *bytes));
  return bytes;
}

TileReader::TileReader(TileSource& source, std::vector<TileId> tiles) : source_(source), tiles_(std::move(tiles)) {
  prefetch();
}

void TileReader::prefetch() {
  while (announced_ < std::min(tiles_.size(), returned_ + kTilesAnnouncedMax))
    source_.prefetch(tiles_[announced_++].path());
}

Result<std::string> TileReader::next() {
  prefetch();
  return fetch_tile(source_, tiles_.at(returned_++));
}

void prefetch_proof_tiles(TileSource& source, LogSize size, LogSize prefix) {
  for (const LogSize end : {size, prefix}) {
    for (unsigned level = 0; end.value > 0 && level < tile_levels(size); ++level) {
      const std::uint64_t index = ((end.value - 1) >> (level * kTileHeight)) / kTileWidth;
      if (index < tile_count(size, level)) source.prefetch(tile_at(size, level, index).path());
    }
  }
}

Digest hash_in_tile(std::string_view bytes, std::uint64_t at) {
  return Digest::from_bytes(bytes.substr(at * Digest::kSize, Digest::kSize)).value_or(Digest{});
}

NodeReader tile_nodes(TileSource& source, LogSize size) {
  const auto cache = std::make_shared<std::map<std::string, std::string>>();  // by path
  return [&source, size, cache](unsigned level, std::uint64_t index) -> Result<Digest> {
    // Tiles store only every eighth tree level. Compute a hash on another level from the stored hashes below it.
    const unsigned above = level % kTileHeight;
    const std::uint64_t first = index << above;
    const TileId tile = tile_at(size, level / kTileHeight, first / kTileWidth);
    if (!cache->contains(tile.path())) {
      TRY_ASSIGN(auto fetched, fetch_tile(source, tile));
      if (cache->size() >= kCachedHashTilesMax) cache->clear();
      cache->emplace(tile.path(), std::move(fetched));
    }
    const std::string& bytes = cache->at(tile.path());
    const std::uint64_t begin = first % kTileWidth;
    const std::uint64_t end = begin + (std::uint64_t{1} << above);
    if (bytes.size() < end * Digest::kSize)
      return fail(Reason::PROOF_INVALID, source.name() + "/" + tile.path(),
                  "this tile (a file of the log's hashes) is too short, so some hashes are missing",
                  "Get the log from another node or mirror.");
    CompactRange row;
    for (std::uint64_t at = begin; at < end; ++at)
      row.append(*Digest::from_bytes(std::string_view(bytes).substr(at * Digest::kSize, Digest::kSize)));
    return row.root();
  };
}

}  // namespace kimberlite::cli
