#include "node/runtime/backup/log_copy.h"

#include <chrono>
#include <thread>
#include <utility>

#include "kimberlite/v1/consensus.pb.h"
#include "kimberlite/v1/proof.pb.h"
#include "node/runtime/core/checkpoint_saver.h"
#include "proto/base/assert.h"
#include "proto/base/files.h"
#include "proto/log/leaf_bundle.h"
#include "proto/log/merkle_log.h"
#include "proto/log/tile_path.h"
#include "proto/messages/strict.h"
#include "proto/recovery/lower_bound.h"
#include "proto/validators/epoch_chain.h"
#include "storage/read_only_store.h"

namespace kimberlite::runtime::backup {
namespace {

/// How often the store is read before a failure counts. See storage::open_while_running.
constexpr int kLogCopyAttemptsMax = 3;
constexpr std::string_view kMirrorAdvice =
    ". Use another copy, or repair a mirror by running `kimberlite mirror` again.";

Result<void> write_log_file(const std::filesystem::path& file, std::string_view bytes) {
  TRY(make_folder(file.parent_path()));
  return write_new_file(file, bytes, kSecretMode);
}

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

Result<LogSize> try_log_copy(const std::filesystem::path& store_directory, const GenesisDocument& genesis,
                             const std::filesystem::path& folder) {
  TRY_ASSIGN(const auto state, open_published_state(store_directory, genesis.chain_id));
  const LogSize size = claimed_log_size(state.checkpoint);
  if (size.value == 0) return size;
  for (const TileId& tile : all_tiles(size)) {
    TRY_ASSIGN(const auto bytes, tile.entries ? state.snapshot->entry_bundle(tile.index, tile.width)
                                              : state.snapshot->tile(tile.level, tile.index, tile.width));
    TRY(write_log_file(folder / tile.path(), bytes));
  }
  TRY_ASSIGN(const auto chain, epoch_chain_of(*state.snapshot));
  if (!chain.empty()) TRY(write_log_file(folder / kEpochsFile, chain));
  TRY(write_log_file(folder / "genesis.json", genesis.bytes));
  TRY(write_log_file(folder / "checkpoint", state.checkpoint));
  TRY_ASSIGN(const auto copy, open_log_copy(folder, genesis));
  TRY(verify_entries(copy));
  return size;
}

/// Reads an entry bundle. A mirror deletes a partial bundle once it has the full one, which begins with the same
/// entries.
Result<std::string> read_bundle(const std::filesystem::path& folder, const TileId& tile) {
  auto bytes = read_file(folder / tile.path());
  if (bytes || bytes.error().reason != Reason::NOT_FOUND) return bytes;
  if (auto full = read_file(folder / tile.full_path())) return full;
  return fail(Reason::NOT_FOUND, bytes.error().field, "this file of the log is missing" + std::string(kMirrorAdvice));
}

}  // namespace

Result<LogSize> write_log_copy(const std::filesystem::path& store_directory, const GenesisDocument& genesis,
                               const std::filesystem::path& folder) {
  Result<LogSize> size;
  for (int attempt = 0; attempt < kLogCopyAttemptsMax; ++attempt) {
    size = try_log_copy(store_directory, genesis, folder);
    if (size) break;
    std::error_code ignored;
    std::filesystem::remove_all(folder, ignored);
  }
  return size;
}

Result<LogCopy> open_log_copy(const std::filesystem::path& folder, const GenesisDocument& genesis) {
  auto note = read_text_file(folder / "checkpoint");
  if (!note && note.error().reason == Reason::NOT_FOUND)
    return fail(Reason::NOT_FOUND, folder.string(),
                "the folder contains no copy of the log. Give a folder that `kimberlite mirror` wrote, or the folder "
                "log/ of a backup.");
  TRY(note);
  // A log in its first epoch has no file of epoch links.
  const auto links = read_file(folder / kEpochsFile);
  if (!links && links.error().reason != Reason::NOT_FOUND) return std::unexpected(links.error());
  const auto epochs = verify_epoch_chain(genesis, links.value_or(""));
  if (!epochs) return fail(epochs.error().reason, (folder / kEpochsFile).string(), epochs.error().message);
  TRY_ASSIGN(auto bound, checkpoint_bound((folder / "checkpoint").string(), *note, genesis, *epochs));
  v1::EpochChain chain;
  KIMBERLITE_ASSERT(chain.ParseFromString(links.value_or("")), "a verified epoch chain can be parsed");
  LogCopy copy{folder, *std::move(note), std::move(bound.checkpoint), {}};
  for (const v1::EpochLink& link : chain.links()) copy.epoch_links.push_back(serialize_canonical(link));
  return copy;
}

Result<void> read_entries(const LogCopy& copy, const std::function<Result<void>(std::string_view leaf)>& each) {
  const LogSize size = copy.checkpoint.size;
  CompactRange range;
  for (std::uint64_t index = 0; index < tile_count(size, 0); ++index) {
    const TileId tile = bundle_at(size, index);
    TRY_ASSIGN(const auto bytes, read_bundle(copy.folder, tile));
    const LeafBundle bundle = split_bundle(bytes, tile.width, true);
    if (!bundle.fault.empty())
      return fail(Reason::PROOF_INVALID, (copy.folder / tile.path()).string(),
                  std::string(bundle.fault).append(kMirrorAdvice));
    for (const std::string_view leaf : bundle.leaves) {
      range.append(leaf_hash(leaf));
      TRY(each(leaf));
    }
  }
  if (range.root() == copy.checkpoint.root) return {};
  return fail(Reason::PROOF_INVALID, copy.folder.string(),
              "the entries of this log do not match its signed checkpoint" + std::string(kMirrorAdvice));
}

Result<void> verify_entries(const LogCopy& copy) {
  return read_entries(copy, [](std::string_view) { return Result<void>(); });
}

}  // namespace kimberlite::runtime::backup
