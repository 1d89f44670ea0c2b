#include "cli/audit/mirror.h"

#include <functional>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "cli/audit/checkpoint_check.h"
#include "cli/audit/tile_fetch.h"
#include "cli/audit/witness.h"
#include "cli/home/files.h"
#include "proto/base/text_file.h"
#include "proto/genesis/genesis_copy.h"
#include "proto/log/block.h"
#include "proto/log/leaf_bundle.h"
#include "proto/log/merkle_log.h"
#include "proto/log/tile_path.h"
#include "proto/messages/envelope.h"

namespace kimberlite::cli {

namespace {

namespace fs = std::filesystem;

bool is_of_other_network(std::string_view signed_bytes, const GenesisDocument& genesis) {
  const auto opened = open_envelope(signed_bytes, genesis.chain_id);
  return !opened && opened.error().reason == Reason::WRONG_NETWORK;
}

Result<VerifiedCheckpoint> verify_mirror_checkpoint(std::string_view note, const GenesisDocument& genesis,
                                                    const EpochSets& epochs, const std::string& where) {
  auto verified = check_checkpoint(note, genesis, epochs);
  if (!verified)
    return fail(verified.error().reason, where,
                verified.error().place + ": " + verified.error().found + ". Do not rely on this copy of the log.");
  return std::move(*verified);
}

/// Checks that the source's log (`presented`) extends the log in the folder, if there is one.
Result<void> check_extends_mirror(const fs::path& folder, const GenesisDocument& genesis,
                                  const ObservedCheckpoint& presented) {
  const auto note = read_text_file(folder / "checkpoint");
  if (!note) return note.error().reason == Reason::NOT_FOUND ? Result<void>() : std::unexpected(note.error());
  TRY_ASSIGN(const auto copy, open_tiles(folder.string(), 0));
  // Verify the folder's checkpoint with the validator history (epoch links) stored in the folder, because the source's
  // history may belong to a fork.
  TRY_ASSIGN(const auto epochs, read_epochs(*copy, genesis));
  TRY_ASSIGN(const auto old, verify_mirror_checkpoint(*note, genesis, epochs, (folder / "checkpoint").string()));
  const ObservedCheckpoint stored{.note = *note, .checkpoint = old.checkpoint, .log = copy.get()};
  TRY(check_same_log(stored, presented, folder));
  if (stored.checkpoint.size > presented.checkpoint.size) {
    return fail(Reason::UNAVAILABLE, presented.log->name(),
                "the source has only " + std::to_string(presented.checkpoint.size.value) +
                    " log entries, but the mirror already has " + std::to_string(stored.checkpoint.size.value) +
                    " entries of the same log. Try again when the source has caught up, or choose another source with "
                    "--tiles.");
  }
  return {};
}

/// Checks that the genesis document matches the log's first leaf, and the folder's copy if there is one. A mirror with
/// the wrong genesis document would look complete but fail every audit.
Result<void> check_genesis(TileSource& source, const GenesisDocument& genesis, LogSize size, const fs::path& folder) {
  if (const auto there = read_file(folder / "genesis.json");
      there && normalize_text_file(*there) != normalize_text_file(genesis.bytes)) {
    return fail(
        Reason::BAD_REQUEST, (folder / "genesis.json").string(),
        "the folder contains a different genesis document, so it was not changed. Choose another folder with --out.");
  }
  if (size.value == 0) return {};
  const TileId first = bundle_at(size, 0);
  TRY_ASSIGN(const auto bundle, fetch_tile(source, first));
  const auto leaves = split_bundle(bundle, first.width, true).leaves;
  if (leaves.empty())
    return fail(
        Reason::PROOF_TRUNCATED, source.name() + "/" + first.path(),
        "the first entry bundle (a file of log entries) is empty. Try again, or choose another source with --tiles.");
  const auto header = decode_block_leaf(leaves.front());
  const auto envelope = decode_accepted_leaf(leaves.front());
  const bool others =
      header ? header->chain_id != genesis.chain_id : envelope.has_value() && is_of_other_network(*envelope, genesis);
  if (!others) return {};  // The tile verification detects any other damage to the leaf.
  return fail(Reason::WRONG_NETWORK, source.name(),
              "this log and the genesis document belong to different networks. Check --tiles and --genesis. " +
                  std::string(kGenesisLayoutAdvice));
}

/// Deletes the partial versions of a full tile ("<full path>.p/<width>"), and returns how many there were.
std::uint64_t remove_partial_tiles(const fs::path& folder, const TileId& tile) {
  std::error_code status;
  const std::uintmax_t removed = fs::remove_all(folder / (tile.full_path() + ".p"), status);
  constexpr std::uintmax_t kFolderItself = 1;
  return status || removed == 0 ? 0 : removed - kFolderItself;
}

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
/// comes from the folder or from the source, and it writes only verified tiles. It computes the full tiles of level 0
/// from the bundles, which saves about a sixth of the download.
class TileCopier {
 public:
  TileCopier(TileSource& source, const fs::path& folder, const Checkpoint& checkpoint, MirrorReport& report,
             const std::function<void(std::uint64_t, std::uint64_t)>& progress)
      : source_(source),
        folder_(folder),
        checkpoint_(checkpoint),
        report_(report),
        progress_(progress),
        tiles_(all_tiles(checkpoint.size)) {}

  // Works from the top down, so that each tile's parent is verified and in the folder.
  Result<void> copy_all() {
    TRY(copy_edge());
    for (unsigned levels = tile_levels(checkpoint_.size); levels > 1; --levels)
      TRY(copy_tiles([levels](const TileId& tile) { return tile.level == levels - 1 && !is_edge(tile); }));
    return copy_tiles([](const TileId& tile) { return tile.entries; });
  }

 private:
  static bool is_edge(const TileId& tile) { return !tile.entries && tile.width < kTileWidth; }

  static std::unexpected<Error> altered(const std::string& path, std::string what) {
    return fail(Reason::PROOF_INVALID, path, std::move(what));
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
  Result<void> copy_tiles(const std::function<bool(const TileId&)>& is_selected) {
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
    TRY(make_folder(path.parent_path()));
    return replace_output_file(path, bytes);
  }

  void count(std::uint64_t& tiles) {
    ++tiles;
    progress_(report_.kept + report_.fetched, tiles_.size());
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
  MirrorReport& report_;
  const std::function<void(std::uint64_t, std::uint64_t)>& progress_;
  const std::vector<TileId> tiles_;
};

}  // namespace

Result<MirrorReport> mirror_log(TileSource& source, const GenesisDocument& genesis, const fs::path& folder,
                                const std::function<void(std::uint64_t, std::uint64_t)>& progress) {
  TRY_ASSIGN(const auto note, source.get("checkpoint"));
  // Fetch the proofs of validator changes (epoch links) after the checkpoint, so that they cover the checkpoint's
  // epoch.
  const auto chain = source.get(std::string(kEpochsFile));
  if (!chain && chain.error().reason != Reason::NOT_FOUND) return std::unexpected(chain.error());
  TRY_ASSIGN(const auto epochs, verify_epoch_chain(genesis, chain ? *chain : std::string()));
  TRY_ASSIGN(const auto verified, verify_mirror_checkpoint(note, genesis, epochs, source.name() + "/checkpoint"));
  MirrorReport report{.size = verified.checkpoint.size};
  const ObservedCheckpoint presented{.note = note, .checkpoint = verified.checkpoint, .log = &source};
  if (report.size.value > 0) source.prefetch(bundle_at(report.size, 0).path());
  prefetch_proof_tiles(source, report.size, report.size);
  TRY(check_extends_mirror(folder, genesis, presented));
  TRY(check_genesis(source, genesis, report.size, folder));
  TRY(make_folder(folder));
  TRY(replace_output_file(folder / "genesis.json", genesis.bytes));
  if (chain && !chain->empty()) TRY(replace_output_file(folder / kEpochsFile, *chain));
  TRY(TileCopier(source, folder, verified.checkpoint, report, progress).copy_all());
  TRY(replace_output_file(folder / "checkpoint", note));
  for (const auto& tile : all_tiles(report.size))
    if (tile.width == kTileWidth) report.removed += remove_partial_tiles(folder, tile);
  return report;
}

}  // namespace kimberlite::cli
