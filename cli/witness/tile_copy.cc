#include "cli/witness/tile_copy.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <system_error>
#include <utility>

#include "cli/home/files.h"
#include "cli/witness/tile_fetch.h"
#include "proto/log/leaf_bundle.h"
#include "proto/log/merkle_log.h"

namespace kimberlite::cli {

namespace {

namespace fs = std::filesystem;

/// The partial hash tiles of a log, in memory. They are the right edge of its Merkle tree, and determine its root.
struct EdgeTiles final : TileSource {
  Result<std::string> get(const std::string& path) override {
    const auto found = tiles.find(path);
    return found == tiles.end() ? fail(Reason::NOT_FOUND, path, "the tile is missing")
                                : Result<std::string>(found->second);
  }
  [[nodiscard]] std::string name() const override { return source; }

  std::string source;
  std::map<std::string, std::string> tiles;
};

/// Brings a folder's tiles up to a checkpoint. It verifies every tile against the checkpoint's root, whether the tile
/// comes from the folder or from the source, and it writes only verified tiles. If it copies bundles, it computes the
/// full tiles of level 0 from them, which saves about a sixth of the download.
class TileCopier {
 public:
  TileCopier(TileSource& source, const Checkpoint& checkpoint, const std::vector<TileId>& tiles, const fs::path& folder,
             const CopyProgress& progress)
      : source_(source), folder_(folder), checkpoint_(checkpoint), progress_(progress), tiles_(tiles) {}

  // Works from the top down, so that each tile's parent is verified and in the folder.
  Result<CopiedTiles> copy_all() {
    TRY(copy_edge());
    const unsigned lowest = std::ranges::any_of(tiles_, &TileId::entries) ? 1 : 0;
    for (unsigned levels = tile_levels(checkpoint_.size); levels > lowest; --levels)
      TRY(copy_selected([levels](const TileId& tile) { return tile.level == levels - 1 && !is_edge(tile); }));
    TRY(copy_selected(&TileId::entries));
    return report_;
  }

 private:
  static bool is_edge(const TileId& tile) { return !tile.entries && tile.width < kTileWidth; }

  static std::unexpected<Error> altered(const std::string& path, const std::string& cause) {
    return fail(Reason::PROOF_INVALID, path, cause);
  }

  static Result<void> check_size(const TileId& tile, std::string_view bytes) {
    if (bytes.size() == tile.width * Digest::kSize) return {};
    return altered(tile.path(), "the tile has " + std::to_string(bytes.size()) + " bytes instead of " +
                                    std::to_string(tile.width * Digest::kSize));
  }

  Result<void> copy_edge() {
    EdgeTiles edge;
    edge.source = source_.name();
    std::vector<TileId> wanted = tiles_;
    std::erase_if(wanted, std::not_fn(is_edge));
    TileReader reader(source_, wanted);
    for (const TileId& tile : wanted) {
      TRY_ASSIGN(auto bytes, reader.next());
      TRY(check_size(tile, bytes));
      edge.tiles.emplace(tile.path(), std::move(bytes));
    }
    TRY_ASSIGN(const auto root, log_root(checkpoint_.size, tile_nodes(edge, checkpoint_.size)));
    if (root != checkpoint_.root)
      return altered("checkpoint", "the hash tiles produce the root " + root.hex() +
                                       ", but the checkpoint has the root " + checkpoint_.root.hex());
    for (const auto& [path, bytes] : edge.tiles) TRY(store(folder_ / path, bytes));
    return {};
  }

  /// Verifies the folder's copies of the selected tiles, and fetches those that are missing or damaged.
  Result<void> copy_selected(const std::function<bool(const TileId&)>& is_selected) {
    std::vector<TileId> wanted;
    for (const TileId& tile : tiles_) {
      if (!is_selected(tile)) continue;
      const auto present = read_file(folder_ / tile.path());
      const auto hashes = present && tile.width == kTileWidth ? verified_hashes(tile, *present) : std::nullopt;
      if (!hashes) {
        wanted.push_back(tile);
        continue;
      }
      if (tile.entries) TRY(store_leaf_hashes(tile, *hashes));
      count(report_.kept);
    }
    TileReader reader(source_, wanted);
    for (const TileId& tile : wanted) {
      TRY_ASSIGN(const auto bytes, reader.next());
      if (!tile.entries)
        TRY(check_hashes(tile, bytes));
      else
        TRY(accept_bundle(tile, bytes));
      TRY(store(folder_ / tile.path(), bytes));
    }
    return {};
  }

  /// Returns the hashes in a full hash tile, or of the leaves of a full bundle, if they match the parent tile.
  [[nodiscard]] std::optional<std::string> verified_hashes(const TileId& tile, const std::string& bytes) const {
    if (!tile.entries) return check_hashes(tile, bytes) ? std::optional(bytes) : std::nullopt;
    const LeafBundle bundle = split_bundle(bytes, tile.width, false);
    std::string hashes;
    for (const std::string_view leaf : bundle.leaves) hashes += leaf_hash(leaf).view();
    if (!bundle.fault.empty() || !check_hashes(leaf_hash_tile(tile), hashes)) return std::nullopt;
    return hashes;
  }

  /// Verifies a fetched bundle, and makes sure that the folder has its level-0 tile.
  Result<void> accept_bundle(const TileId& bundle, const std::string& bytes) {
    const TileId tile = leaf_hash_tile(bundle);
    if (is_edge(tile)) {
      TRY_ASSIGN(const auto hashes, read_file(folder_ / tile.path()));
      return check_bundle(bundle, bytes, hashes);
    }
    if (const auto hashes = verified_hashes(bundle, bytes)) return store_leaf_hashes(bundle, *hashes);
    // The source's hash tile shows which leaf was altered.
    TRY_ASSIGN(const auto hashes, fetch_tile(source_, tile));
    TRY(check_hashes(tile, hashes));
    TRY(check_bundle(bundle, bytes, hashes));
    return store_leaf_hashes(bundle, hashes);
  }

  [[nodiscard]] TileId leaf_hash_tile(const TileId& bundle) const { return tile_at(checkpoint_.size, 0, bundle.index); }

  Result<void> store_leaf_hashes(const TileId& bundle, const std::string& hashes) {
    const fs::path path = folder_ / leaf_hash_tile(bundle).path();
    if (read_file(path) != hashes) return store(path, hashes);
    count(report_.kept);
    return {};
  }

  Result<void> store(const fs::path& path, std::string_view bytes) {
    const auto present = read_file(path);
    if (present ? *present != bytes : present.error().reason != Reason::NOT_FOUND) ++report_.repaired;
    count(report_.fetched);
    if (present && *present == bytes) return {};
    TRY(make_folder(path.parent_path()));
    return replace_output_file(path, bytes);
  }

  void count(std::uint64_t& tiles) {
    ++tiles;
    if (progress_) progress_(report_.kept + report_.fetched, tiles_.size());
  }

  /// Checks a full hash tile against its parent in the folder.
  [[nodiscard]] Result<void> check_hashes(const TileId& tile, std::string_view bytes) const {
    TRY(check_size(tile, bytes));
    const TileId parent = tile_at(checkpoint_.size, tile.level + 1, tile.index / kTileWidth);
    TRY_ASSIGN(const auto parent_hashes, read_file(folder_ / parent.path()));
    CompactRange row;
    for (std::uint64_t at = 0; at < tile.width; ++at) row.append(hash_in_tile(bytes, at));
    if (hash_in_tile(parent_hashes, tile.index % kTileWidth) == row.root()) return {};
    return altered(tile.path(), "the hashes in this tile do not match the parent tile " + parent.path());
  }

  static Result<void> check_bundle(const TileId& tile, std::string_view bytes, std::string_view hashes) {
    const LeafBundle bundle = split_bundle(bytes, tile.width, false);
    if (!bundle.fault.empty()) return altered(tile.path(), bundle.fault);
    for (std::uint64_t at = 0; at < tile.width; ++at)
      if (leaf_hash(bundle.leaves[at]) != hash_in_tile(hashes, at))
        return altered(tile.path(), "leaf " + std::to_string(tile.index * kTileWidth + at) + " was altered");
    return {};
  }

  TileSource& source_;
  const fs::path& folder_;
  const Checkpoint& checkpoint_;
  CopiedTiles report_;
  const CopyProgress& progress_;
  const std::vector<TileId>& tiles_;
};

}  // namespace

std::vector<TileId> tiles_since(LogSize earlier, LogSize size, bool with_entries) {
  std::vector<TileId> tiles;
  std::uint64_t full = earlier.value;
  for (unsigned level = 0; level < tile_levels(size); ++level) {
    full /= kTileWidth;
    for (std::uint64_t index = full; index < tile_count(size, level); ++index) {
      tiles.push_back(tile_at(size, level, index));
      if (with_entries && level == 0) tiles.push_back(bundle_at(size, index));
    }
  }
  return tiles;
}

Result<CopiedTiles> copy_tiles(TileSource& source, const Checkpoint& checkpoint, const std::vector<TileId>& tiles,
                               const fs::path& folder, const CopyProgress& progress) {
  return TileCopier(source, checkpoint, tiles, folder, progress).copy_all();
}

std::uint64_t remove_partial_tiles(const fs::path& folder, const std::vector<TileId>& tiles) {
  constexpr std::uintmax_t kFolderItself = 1;
  std::uint64_t count = 0;
  for (const TileId& tile : tiles) {
    if (tile.width < kTileWidth) continue;
    std::error_code status;
    const std::uintmax_t removed = fs::remove_all(folder / (tile.full_path() + ".p"), status);
    if (!status && removed > 0) count += removed - kFolderItself;
  }
  return count;
}

}  // namespace kimberlite::cli
