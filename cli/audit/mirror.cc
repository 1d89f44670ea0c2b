// Copying a log into a folder: see mirror.h.
#include "cli/audit/mirror.h"

#include <algorithm>
#include <tuple>

#include "cli/audit/checkpoint_check.h"
#include "cli/audit/leaf_bundle.h"
#include "cli/audit/tile_fetch.h"
#include "cli/audit/witness.h"
#include "cli/home/files.h"
#include "proto/block.h"
#include "proto/envelope.h"
#include "proto/merkle_log.h"
#include "proto/tile_path.h"

namespace kimberlite::cli {

namespace {

namespace fs = std::filesystem;

bool is_of_other_network(std::string_view signed_bytes, const GenesisDocument& genesis) {
  const auto opened = open_envelope(signed_bytes, genesis.chain_id);
  return !opened && opened.error().reason == Reason::WRONG_NETWORK;
}

Result<VerifiedCheckpoint> checked(std::string_view note, const GenesisDocument& genesis, const EpochSets& epochs,
                                   const std::string& where) {
  auto verified = check_checkpoint(note, genesis, epochs);
  if (!verified) return fail(verified.error().reason, where, verified.error().place + ": " + verified.error().found);
  return std::move(*verified);
}

/// The folder holds nothing yet, or a log of which the shown one is a continuation: how much it holds.
Result<LogSize> check_continues(const fs::path& folder, const GenesisDocument& genesis, const Sighting& shown) {
  const auto note = read_file(folder / "checkpoint");
  if (!note) return note.error().reason == Reason::NOT_FOUND ? Result<LogSize>{} : std::unexpected(note.error());
  TRY_ASSIGN(const auto copy, open_tiles(folder.string(), 0));
  // By its own epochs: those of the source may be of the other log.
  TRY_ASSIGN(const auto epochs, read_epochs(*copy, genesis));
  TRY_ASSIGN(const auto old, checked(*note, genesis, epochs, (folder / "checkpoint").string()));
  const Sighting held{.note = *note, .checkpoint = old.checkpoint, .log = copy.get()};
  TRY(check_same_log(held, shown, folder));
  if (held.checkpoint.size > shown.checkpoint.size) {
    return fail(Reason::UNAVAILABLE, shown.log->name(),
                "the source has only " + std::to_string(shown.checkpoint.size.value) + " leaves, the folder mirrors " +
                    std::to_string(held.checkpoint.size.value) + " of the same log");
  }
  return held.checkpoint.size;
}

/// The genesis document is that of the log, by its first leaf, and of the folder, if that has one: a copy with another
/// would look whole and be audited in vain.
Result<void> check_genesis(TileSource& source, const GenesisDocument& genesis, LogSize size, const fs::path& folder) {
  if (const auto there = read_file(folder / "genesis.json"); there && *there != genesis.bytes) {
    return fail(Reason::BAD_REQUEST, (folder / "genesis.json").string(),
                "the folder holds another genesis document, and is left as it is");
  }
  if (size.value == 0) return {};
  const TileId first = bundle_at(size, 0);
  TRY_ASSIGN(const auto bundle, fetch_tile(source, first));
  const auto leaves = split_bundle(bundle, first.width, true).leaves;
  if (leaves.empty()) return fail(Reason::PROOF_TRUNCATED, source.name() + "/" + first.path(), "it holds no leaf");
  const auto header = decode_block_leaf(leaves.front());
  const auto envelope = decode_accepted_leaf(leaves.front());
  const bool others =
      header ? header->chain_id != genesis.chain_id : envelope.has_value() && is_of_other_network(*envelope, genesis);
  if (!others) return {};  // what else may be wrong with the leaf the tiles above it tell
  return fail(Reason::WRONG_NETWORK, source.name(), "its first leaf is of another network than this genesis document");
}

/// Removes the partial tiles that are the beginning of this full one: "<full path>.p/<width>". Until it was there,
/// readers of the mirror's earlier checkpoints needed them.
std::uint64_t remove_outgrown(const fs::path& folder, const TileId& tile) {
  std::error_code status;
  const std::uintmax_t removed = fs::remove_all(folder / (tile.full_path() + ".p"), status);
  constexpr std::uintmax_t kFolderItself = 1;
  return status || removed == 0 ? 0 : removed - kFolderItself;
}

Result<void> copy_tile(TileSource& source, const fs::path& folder, const TileId& tile, MirrorReport& report) {
  const fs::path path = folder / tile.path();
  std::error_code status;
  if (tile.width == kTileWidth && fs::exists(path, status)) {
    ++report.kept;
    return {};
  }
  TRY_ASSIGN(const auto bytes, fetch_tile(source, tile));
  TRY(make_folder(path.parent_path()));
  ++report.fetched;
  return replace_file(path, bytes);
}

/// Checks a copy's tiles against the checkpoint's root. Every hash tile's own root is an entry of the tile above it,
/// the uppermost tiles and the partial ones give the root, and a bundle's leaves give the tile beside it.
class CopyCheck {
 public:
  CopyCheck(TileSource& copy, const Checkpoint& checkpoint) : copy_(copy), checkpoint_(checkpoint) {}

  /// The first fault, and in `wrong` every tile that does not hold: all, where they do not even give the root.
  Result<void> check(std::vector<TileId> tiles, std::vector<TileId>& wrong) const {
    if (auto held = check_root(); !held) {
      wrong = std::move(tiles);
      return held;
    }
    // From the top down: the tile above is known to hold, or to be missing, when the one below is compared with it.
    std::ranges::sort(tiles, [](const TileId& a, const TileId& b) {
      return std::tuple(a.entries, b.level, a.index) < std::tuple(b.entries, a.level, b.index);
    });
    Result<void> first;
    for (const TileId& tile : tiles) {
      auto held = tile.entries ? check_bundle(tile) : check_hashes(tile);
      if (held) continue;
      wrong.push_back(tile);
      if (first) first = std::move(held);
    }
    return first;
  }

 private:
  [[nodiscard]] Result<void> check_root() const {
    TRY_ASSIGN(const auto root, log_root(checkpoint_.size, tile_nodes(copy_, checkpoint_.size)));
    if (root == checkpoint_.root) return {};
    return altered("checkpoint",
                   "the hash tiles give the root " + root.hex() + ", the checkpoint says " + checkpoint_.root.hex());
  }

  [[nodiscard]] std::unexpected<Error> altered(const std::string& path, std::string what) const {
    return fail(Reason::PROOF_INVALID, path, std::move(what));
  }

  [[nodiscard]] Result<std::string> hashes(const TileId& tile) const {
    auto bytes = fetch_tile(copy_, tile);
    if (bytes && bytes->size() != tile.width * Digest::kSize)
      return altered(tile.path(), std::to_string(bytes->size()) + " bytes in place of " +
                                      std::to_string(tile.width * Digest::kSize));
    return bytes;
  }

  [[nodiscard]] Result<void> check_hashes(const TileId& tile) const {
    TRY_ASSIGN(const auto bytes, hashes(tile));
    if (tile.width < kTileWidth || tile.level + 1 == tile_levels(checkpoint_.size)) return {};
    CompactRange row;
    for (std::uint64_t at = 0; at < tile.width; ++at) row.append(hash_at(bytes, at));
    const TileId above = tile_at(checkpoint_.size, tile.level + 1, tile.index / kTileWidth);
    TRY_ASSIGN(const auto entries, hashes(above));
    if (hash_at(entries, tile.index % kTileWidth) != row.root())
      return altered(tile.path(), "its hashes do not give what " + above.path() + " says");
    return {};
  }

  [[nodiscard]] Result<void> check_bundle(const TileId& tile) const {
    TRY_ASSIGN(const auto bytes, fetch_tile(copy_, tile));
    const LeafBundle bundle = split_bundle(bytes, tile.width, false);
    if (!bundle.fault.empty()) return altered(tile.path(), bundle.fault);
    TRY_ASSIGN(const auto entries, hashes(tile_at(checkpoint_.size, 0, tile.index)));
    for (std::uint64_t at = 0; at < tile.width; ++at)
      if (leaf_hash(bundle.leaves[at]) != hash_at(entries, at))
        return altered(tile.path(), "leaf " + std::to_string(tile.index * kTileWidth + at) + " was altered");
    return {};
  }

  static Digest hash_at(std::string_view bytes, std::uint64_t at) {
    return Digest::from_bytes(bytes.substr(at * Digest::kSize, Digest::kSize)).value_or(Digest{});
  }

  TileSource& copy_;
  const Checkpoint& checkpoint_;
};

/// Whether a log of this size has the tile already, in full: then it was checked when the folder came to that size.
bool is_within(const TileId& tile, LogSize size) {
  std::uint64_t leaves = (tile.index + 1) * kTileWidth;
  for (unsigned level = 0; level < tile.level; ++level) leaves *= kTileWidth;
  return leaves <= size.value;
}

/// Fetches what is missing of a folder that mirrors `held` leaves. What does not hold is removed again, for a full tile
/// that is there is never fetched twice.
Result<void> copy_tiles(TileSource& source, const fs::path& folder, LogSize held, const Checkpoint& checkpoint,
                        MirrorReport& report, const std::function<void(std::uint64_t, std::uint64_t)>& progress) {
  const auto tiles = all_tiles(checkpoint.size);
  std::vector<TileId> unchecked;
  std::uint64_t done = 0;
  for (const TileId& tile : tiles) {
    TRY(copy_tile(source, folder, tile, report));
    if (!is_within(tile, held)) unchecked.push_back(tile);
    progress(++done, tiles.size());
  }
  TRY_ASSIGN(const auto copy, open_tiles(folder.string(), 0));
  std::vector<TileId> wrong;
  auto checked = CopyCheck(*copy, checkpoint).check(std::move(unchecked), wrong);
  std::error_code status;
  for (const TileId& tile : wrong) fs::remove(folder / tile.path(), status);
  return checked;
}

}  // namespace

Result<MirrorReport> mirror_log(TileSource& source, const GenesisDocument& genesis, const fs::path& folder,
                                const std::function<void(std::uint64_t, std::uint64_t)>& progress) {
  TRY_ASSIGN(const auto note, source.get("checkpoint"));
  // Asked after the checkpoint, so that the links lead at least as far.
  const auto chain = source.get(std::string(kEpochsFile));
  if (!chain && chain.error().reason != Reason::NOT_FOUND) return std::unexpected(chain.error());
  TRY_ASSIGN(const auto epochs, walk_epochs(genesis, chain ? *chain : std::string()));
  TRY_ASSIGN(const auto verified, checked(note, genesis, epochs, source.name() + "/checkpoint"));
  MirrorReport report{.size = verified.checkpoint.size};
  const Sighting shown{.note = note, .checkpoint = verified.checkpoint, .log = &source};
  TRY_ASSIGN(const auto held, check_continues(folder, genesis, shown));
  TRY(check_genesis(source, genesis, report.size, folder));
  TRY(make_folder(folder));
  TRY(replace_file(folder / "genesis.json", genesis.bytes));
  if (chain && !chain->empty()) TRY(replace_file(folder / kEpochsFile, *chain));
  TRY(copy_tiles(source, folder, held, verified.checkpoint, report, progress));
  TRY(replace_file(folder / "checkpoint", note));
  for (const auto& tile : all_tiles(report.size))
    if (tile.width == kTileWidth) report.removed += remove_outgrown(folder, tile);
  return report;
}

}  // namespace kimberlite::cli
