// Builds a store from a state snapshot and the log up to its block. Leaves are added in order, and state chunks in any
// order. Each write also records the progress, so an import resumes after a crash. The import has its own directory
// next to the store's, and is renamed only when it is complete. Not thread-safe.
#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "proto/log/block.h"
#include "storage/state_chunks.h"
#include "storage/state_snapshot.h"
#include "storage/store.h"

namespace kimberlite::storage {

class StoreImport {
 public:
  /// Resumes the import for `options.directory`, or starts one. If an earlier run finished everything but the final
  /// rename, completes the rename and returns null; the store then exists. REQUIRES: !store_exists(options.directory).
  /// Errors: as for Store::open.
  static Result<std::unique_ptr<StoreImport>> open(const StoreOptions& options);
  virtual ~StoreImport() = default;

  /// The snapshot that is being imported; nullopt before begin().
  [[nodiscard]] virtual const std::optional<SnapshotManifest>& manifest() const = 0;
  /// The header of the snapshot's block. REQUIRES: manifest() has a value.
  [[nodiscard]] virtual const BlockHeader& header() const = 0;
  /// Selects the snapshot to import. If a different snapshot was selected before, drops its state chunks. The log
  /// imported so far is kept, unless it extends beyond the new snapshot's block. REQUIRES: the caller has verified that
  /// this block is final. Errors: those of decode_block_leaf and ChunkTop::decode, and STORE_IO.
  virtual Result<void> begin(const SnapshotManifest& manifest) = 0;

  /// log_size() returns the number of imported leaves, and append() adds the next ones, which the caller must have
  /// verified. Errors: LEAF_ALTERED (not a leaf of this network's log), STORE_IO.
  [[nodiscard]] virtual LogSize log_size() const = 0;
  virtual Result<void> append(std::span<const std::string> leaves) = 0;

  /// Returns the numbers of the chunks that have not been imported yet.
  [[nodiscard]] virtual std::vector<std::uint32_t> missing() const = 0;
  /// Verifies and stores a chunk. Errors: PROOF_INVALID or FIELD_OUT_OF_RANGE (wrong items or chunk number; nothing is
  /// written), STORE_IO.
  virtual Result<void> put_chunk(std::uint32_t chunk, std::span<const StateItem> items) = 0;

  /// Turns the import into the store: writes the epoch links, tip and finalization, syncs, and renames the directory.
  /// `epoch_links` holds a FinalBlock::epoch_link for each epoch before that of the snapshot's block. No other call may
  /// follow. REQUIRES: the log is complete and no chunk is missing.
  virtual Result<void> finish(std::span<const std::string> epoch_links) = 0;
};

/// Returns whether `directory` contains a store, even a damaged one.
bool store_exists(const std::filesystem::path& directory);
/// Returns whether another process is importing the store for `directory`. REQUIRES: this process is not.
bool is_importing(const std::filesystem::path& directory);
/// Removes an unfinished import that is no longer needed, because the store in `directory` was created in another way.
/// Returns whether there was an import to remove. REQUIRES: the caller has the store open, so no import is running.
bool drop_import(const std::filesystem::path& directory);

}  // namespace kimberlite::storage
