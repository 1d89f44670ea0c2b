#include "node/runtime/backup/log_copy.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <thread>
#include <utility>

#include "kimberlite/v1/consensus.pb.h"
#include "kimberlite/v1/proof.pb.h"
#include "kimberlite/v1/rescue.pb.h"
#include "node/runtime/core/checkpoint_saver.h"
#include "proto/base/assert.h"
#include "proto/base/files.h"
#include "proto/log/block.h"
#include "proto/log/leaf_bundle.h"
#include "proto/log/merkle_log.h"
#include "proto/log/tile_path.h"
#include "proto/messages/strict.h"
#include "proto/recovery/lower_bound.h"
#include "proto/validators/epoch_chain.h"
#include "storage/read_only_store.h"

namespace kimberlite::runtime::backup {
namespace {

constexpr std::string_view kMirrorAdvice = "Use another copy, or repair a mirror by running `kimberlite mirror` again.";

/// A checkpoint is at most a few blocks behind, unless the node is catching up.
constexpr std::uint64_t kLeavesAfterCheckpointMax = kRecoveryFileLimits.repeated_max;
constexpr std::size_t kBytesAfterCheckpointMax = 64UL * 1024 * 1024;

Result<std::string> epoch_chain_of(const storage::Snapshot& state) {
  v1::EpochChain chain;
  for (Epoch epoch{1}; const auto link = state.epoch_link(epoch); ++epoch.value)
    if (!chain.add_links()->ParseFromString(*link))
      return fail(Reason::STORE_CORRUPT, "store", "the link of epoch " + std::to_string(epoch.value) + " is damaged");
  return serialize_canonical(chain);
}

/// Opens the store. A node stores a checkpoint shortly after its block, so this waits once for the newest checkpoint.
Result<storage::PublishedState> open_published_state(const std::filesystem::path& directory, const Digest& chain_id) {
  auto state = storage::open_while_running(directory, chain_id);
  if (!state || !state->snapshot || claimed_log_size(state->checkpoint) == state->snapshot->tip().log_size)
    return state;
  std::this_thread::sleep_for(std::chrono::milliseconds(2 * kCheckpointSaveDelayMs));
  return storage::open_while_running(directory, chain_id);
}

/// Fails with NOT_FOUND if the store has none, as during a catch-up. A recovery's certificate is in its epoch's link.
Result<std::string> newest_finalization_of(const storage::PublishedState& state) {
  const auto none = fail(Reason::NOT_FOUND, kFinalizationFile, "the store has no finalization of its newest block");
  v1::NewestFinalization file;
  v1::QuorumCertificate& votes = *file.mutable_certificate();
  const storage::Tip& tip = state.snapshot->tip();
  if (!votes.ParseFromString(state.finalization) || votes.block() != tip.block.view() || !votes.rescue().empty())
    return none;
  const LogSize covered = claimed_log_size(state.checkpoint);
  if (covered < tip.log_size) {
    const std::uint64_t count = tip.log_size.value - covered.value;
    TRY_ASSIGN(const auto leaves,
               state.snapshot->leaves(LogIndex{covered.value}, std::min(count, kLeavesAfterCheckpointMax),
                                      kBytesAfterCheckpointMax));
    if (leaves.size() < count) return none;
    file.mutable_leaves()->Add(leaves.begin(), leaves.end());
  }
  return serialize_canonical(file);
}

Result<std::string> read_from_store(const storage::PublishedState& state, std::string_view path) {
  if (path == kCheckpointFile) return state.checkpoint;
  if (path == kEpochsFile) return epoch_chain_of(*state.snapshot);
  if (path == kFinalizationFile) return newest_finalization_of(state);
  const auto tile = parse_tile_path("/" + std::string(path));
  KIMBERLITE_ASSERT(tile.has_value(), "every other file of a log is a tile");
  return tile->entries ? state.snapshot->entry_bundle(tile->index, tile->width)
                       : state.snapshot->tile(tile->level, tile->index, tile->width);
}

/// Reads an entry bundle. A mirror deletes a partial bundle once it has the full one, which begins with the same
/// entries.
Result<std::string> read_bundle(const LogFiles& files, const TileId& tile) {
  auto bytes = files.read(tile.path());
  if (bytes || bytes.error().reason != Reason::NOT_FOUND) return bytes;
  if (auto full = files.read(tile.full_path())) return full;
  return fail(Reason::NOT_FOUND, bytes.error().field, "this file of the log is missing", kMirrorAdvice);
}

Result<std::optional<NewestFinalization>> read_newest_finalization(const LogFiles& files,
                                                                   const GenesisDocument& genesis,
                                                                   const EpochSets& epochs) {
  const auto bytes = files.read(kFinalizationFile);
  if (!bytes && bytes.error().reason == Reason::NOT_FOUND) return std::nullopt;
  TRY(bytes);
  auto newest = verify_newest_finalization(*bytes, genesis, epochs);
  if (newest) return *std::move(newest);
  return fail(newest.error().reason, (files.folder / kFinalizationFile).string(), newest.error().message);
}

/// Returns true if the log consists of `range`, and then of the entries that end with the finalized block. `last` is
/// the hash of the last leaf in `range`.
bool leads_to_finalization(CompactRange range, const Digest& last, const NewestFinalization& newest) {
  if (newest.leaves.empty()) return last == newest.block;
  for (std::size_t i = 0; i + 1 < newest.leaves.size(); ++i) range.append(leaf_hash(newest.leaves[i]));
  const auto header = decode_block_leaf(newest.leaves.back());
  return header && header->events_root == range.root();
}

}  // namespace

LogFiles log_files_in(const std::filesystem::path& folder, const std::optional<AgeIdentity>& identity) {
  if (identity)
    return {folder, [folder, key = &*identity](std::string_view path) {
              return content_of(key->decrypted((folder / path).concat(kAgeExtension)));
            }};
  return {folder, [folder](std::string_view path) {
            return path == kCheckpointFile ? read_text_file(folder / path) : read_file(folder / path);
          }};
}

Result<std::optional<LogFiles>> log_files_of_store(const std::filesystem::path& directory,
                                                   const GenesisDocument& genesis) {
  TRY_ASSIGN(const auto state, open_published_state(directory, genesis.chain_id));
  if (claimed_log_size(state.checkpoint).value == 0) return std::nullopt;
  return LogFiles{directory, [state](std::string_view path) { return read_from_store(state, path); }};
}

Result<LogCopy> verify_log_copy(LogFiles files, const GenesisDocument& genesis) {
  const std::filesystem::path folder = files.folder;
  auto note = files.read(kCheckpointFile);
  if (!note && note.error().reason == Reason::NOT_FOUND)
    return fail(Reason::NOT_FOUND, folder.string(), "the folder contains no copy of the log",
                "Give a folder that `kimberlite mirror` wrote, or a full backup.");
  TRY(note);
  // A log in its first epoch has no file of epoch links.
  const auto links = files.read(kEpochsFile);
  if (!links && links.error().reason != Reason::NOT_FOUND) return std::unexpected(links.error());
  const auto epochs = verify_epoch_chain(genesis, links.value_or(""));
  if (!epochs) return fail(epochs.error().reason, (folder / kEpochsFile).string(), epochs.error().message);
  TRY_ASSIGN(auto bound, checkpoint_bound((folder / kCheckpointFile).string(), *note, genesis, *epochs));
  v1::EpochChain chain;
  KIMBERLITE_ASSERT(chain.ParseFromString(links.value_or("")), "a verified epoch chain can be parsed");
  LogCopy copy{std::move(files), *std::move(note), std::move(bound.checkpoint), {}};
  for (const v1::EpochLink& link : chain.links()) copy.epoch_links.push_back(serialize_canonical(link));
  TRY_ASSIGN(copy.newest, read_newest_finalization(copy.files, genesis, *epochs));
  TRY(read_entries(copy, [](std::string_view) { return Result<void>(); }));
  return copy;
}

Result<void> read_entries(const LogCopy& copy, const std::function<Result<void>(std::string_view leaf)>& each) {
  const LogSize size = copy.checkpoint.size;
  CompactRange range;
  Digest last;
  for (std::uint64_t index = 0; index < tile_count(size, 0); ++index) {
    const TileId tile = bundle_at(size, index);
    TRY_ASSIGN(const auto bytes, read_bundle(copy.files, tile));
    const LeafBundle bundle = split_bundle(bytes, tile.width, true);
    if (!bundle.fault.empty())
      return fail(Reason::PROOF_INVALID, (copy.files.folder / tile.path()).string(), bundle.fault, kMirrorAdvice);
    for (const std::string_view leaf : bundle.leaves) {
      last = leaf_hash(leaf);
      range.append(last);
      TRY(each(leaf));
    }
  }
  if (range.root() != copy.checkpoint.root)
    return fail(Reason::PROOF_INVALID, copy.files.folder.string(),
                "the entries of this log do not match its signed checkpoint", kMirrorAdvice);
  if (!copy.newest) return {};
  if (!leads_to_finalization(std::move(range), last, *copy.newest))
    return fail(Reason::PROOF_INVALID, (copy.files.folder / kFinalizationFile).string(),
                "the file belongs to another copy of the log", "Use another copy.");
  for (const std::string& leaf : copy.newest->leaves) TRY(each(leaf));
  return {};
}

}  // namespace kimberlite::runtime::backup
