#include "cli/audit/mirror.h"

#include <algorithm>
#include <tuple>

#include "cli/audit/checkpoint_check.h"
#include "cli/audit/leaf_bundle.h"
#include "cli/audit/tile_fetch.h"
#include "cli/audit/witness.h"
#include "cli/home/files.h"
#include "proto/base/text_file.h"
#include "proto/block.h"
#include "proto/envelope.h"
#include "proto/genesis_copy.h"
#include "proto/merkle_log.h"
#include "proto/tile_path.h"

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

/// Checks that the source's log (`presented`) extends the log in the folder. Returns the number of leaves in the
/// folder's log, or 0 if the folder has no log yet.
Result<LogSize> check_extends_mirror(const fs::path& folder, const GenesisDocument& genesis,
                                     const ObservedCheckpoint& presented) {
  const auto note = read_text_file(folder / "checkpoint");
  if (!note) return note.error().reason == Reason::NOT_FOUND ? Result<LogSize>{} : std::unexpected(note.error());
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
  return stored.checkpoint.size;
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

/// Verifies a mirror's tiles against the checkpoint's root. The top-level and partial tiles must yield that root. Each
/// full hash tile must hash to its entry in the parent tile, and each bundle's leaves must match their level-0 tile.
class MirrorVerifier {
 public:
  MirrorVerifier(TileSource& copy, const Checkpoint& checkpoint) : copy_(copy), checkpoint_(checkpoint) {}

  /// Verifies `tiles`, adds the invalid ones to `wrong`, and returns the first error. If the root itself does not
  /// match, all tiles count as invalid.
  Result<void> check(std::vector<TileId> tiles, std::vector<TileId>& wrong) const {
    if (auto valid = check_root(); !valid) {
      wrong = std::move(tiles);
      return valid;
    }
    // Verify from the top down, so that each parent tile has been checked before a child is compared with it.
    std::ranges::sort(tiles, [](const TileId& a, const TileId& b) {
      return std::tuple(a.entries, b.level, a.index) < std::tuple(b.entries, a.level, b.index);
    });
    Result<void> first;
    for (const TileId& tile : tiles) {
      auto valid = tile.entries ? check_bundle(tile) : check_hashes(tile);
      if (valid) continue;
      wrong.push_back(tile);
      if (first) first = std::move(valid);
    }
    return first;
  }

 private:
  [[nodiscard]] Result<void> check_root() const {
    TRY_ASSIGN(const auto root, log_root(checkpoint_.size, tile_nodes(copy_, checkpoint_.size)));
    if (root == checkpoint_.root) return {};
    return altered("checkpoint", "the hash tiles produce the root " + root.hex() +
                                     ", but the checkpoint has the root " + checkpoint_.root.hex());
  }

  [[nodiscard]] std::unexpected<Error> altered(const std::string& path, std::string what) const {
    return fail(Reason::PROOF_INVALID, path, std::move(what));
  }

  [[nodiscard]] Result<std::string> hashes(const TileId& tile) const {
    auto bytes = fetch_tile(copy_, tile);
    if (bytes && bytes->size() != tile.width * Digest::kSize)
      return altered(tile.path(), "the tile has " + std::to_string(bytes->size()) + " bytes instead of " +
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
      return altered(tile.path(), "the hashes in this tile do not match the parent tile " + above.path());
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

/// Returns whether the tile is already full in a log of `size` leaves. If that log is the existing mirror, an earlier
/// run has verified the tile.
bool is_within(const TileId& tile, LogSize size) {
  std::uint64_t leaves = (tile.index + 1) * kTileWidth;
  for (unsigned level = 0; level < tile.level; ++level) leaves *= kTileWidth;
  return leaves <= size.value;
}

/// Fetches and verifies the tiles that the folder lacks. Deletes invalid tiles, because a full tile that exists on disk
/// is never fetched again.
Result<void> copy_tiles(TileSource& source, const fs::path& folder, LogSize mirrored_size, const Checkpoint& checkpoint,
                        MirrorReport& report, const std::function<void(std::uint64_t, std::uint64_t)>& progress) {
  const auto tiles = all_tiles(checkpoint.size);
  std::vector<TileId> unchecked;
  std::uint64_t done = 0;
  for (const TileId& tile : tiles) {
    TRY(copy_tile(source, folder, tile, report));
    if (!is_within(tile, mirrored_size)) unchecked.push_back(tile);
    progress(++done, tiles.size());
  }
  TRY_ASSIGN(const auto copy, open_tiles(folder.string(), 0));
  std::vector<TileId> wrong;
  auto valid = MirrorVerifier(*copy, checkpoint).check(std::move(unchecked), wrong);
  std::error_code status;
  for (const TileId& tile : wrong) fs::remove(folder / tile.path(), status);
  return valid;
}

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
  TRY_ASSIGN(const auto mirrored_size, check_extends_mirror(folder, genesis, presented));
  TRY(check_genesis(source, genesis, report.size, folder));
  TRY(make_folder(folder));
  TRY(replace_file(folder / "genesis.json", genesis.bytes));
  if (chain && !chain->empty()) TRY(replace_file(folder / kEpochsFile, *chain));
  TRY(copy_tiles(source, folder, mirrored_size, verified.checkpoint, report, progress));
  TRY(replace_file(folder / "checkpoint", note));
  for (const auto& tile : all_tiles(report.size))
    if (tile.width == kTileWidth) report.removed += remove_partial_tiles(folder, tile);
  return report;
}

}  // namespace kimberlite::cli
