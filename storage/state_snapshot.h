// An on-disk snapshot of the state at one final block, served to joining nodes. It is written from a consistent view
// while the node keeps running, and kept until the next snapshot is complete. The files are neither synced nor trusted:
// each chunk is verified before it is served. The layout is in storage/FORMAT.md. One writer; reading is thread-safe.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "proto/log/block.h"
#include "storage/state_chunks.h"
#include "storage/store.h"

namespace kimberlite::storage {

/// Describes a state snapshot: the block at which it was taken, and the Merkle map pages that link its chunks to the
/// state root.
struct SnapshotManifest {
  std::string record_leaf;       ///< record of the final block whose state this is
  std::string finalization;      ///< finalization of that same block (opaque bytes)
  unsigned depth{};              ///< there are 16^depth chunks
  std::vector<std::string> top;  ///< the map pages above the chunks, from ChunkTop::encode()

  friend bool operator==(const SnapshotManifest&, const SnapshotManifest&) = default;
};
/// Serialise and parse a manifest. decode_manifest returns nullopt for invalid bytes.
std::string encode_manifest(const SnapshotManifest& manifest);
std::optional<SnapshotManifest> decode_manifest(std::string_view bytes);
/// Serialise and parse the items of a chunk. decode_items returns nullopt for invalid bytes.
std::string encode_items(std::span<const StateItem> items);
std::optional<std::vector<StateItem>> decode_items(std::string_view bytes);

class StateSnapshot {
 public:
  /// Receives the size of each batch of state items that was read, in bytes. It may block to slow the snapshot down,
  /// and returns false to abandon it.
  using Pace = std::function<bool(std::uint64_t bytes)>;
  /// Writes `state` to `folder`/<height> and removes older snapshots. The directory gets its final name only when it is
  /// complete. Buffers at most kSnapshotBufferBytes of items. `target_bytes` is the target chunk size. Errors:
  /// - NO_SPACE if the snapshot would not leave the disk's reserve.
  /// - STORE_IO if a write fails.
  /// - STORE_CORRUPT if the files cannot be read back.
  /// - UNAVAILABLE if `pace` abandons the snapshot.
  static Result<std::shared_ptr<const StateSnapshot>> take(const std::filesystem::path& folder, const Snapshot& state,
                                                           std::string finalization,
                                                           std::size_t target_bytes = kChunkBytesTarget,
                                                           const Pace& pace = {});
  /// Returns the newest complete snapshot in `folder`, or null if none is readable. Removes incomplete snapshots.
  static std::shared_ptr<const StateSnapshot> newest(const std::filesystem::path& folder);

  [[nodiscard]] const SnapshotManifest& manifest() const { return manifest_; }
  [[nodiscard]] const BlockHeader& header() const { return header_; }
  /// Reads and verifies a chunk. Errors: FIELD_OUT_OF_RANGE (no such chunk), STORE_CORRUPT (the file is damaged).
  [[nodiscard]] Result<std::vector<StateItem>> chunk(std::uint32_t chunk) const;

 private:
  StateSnapshot(std::filesystem::path folder, SnapshotManifest manifest, BlockHeader header, ChunkTop top);
  static std::shared_ptr<const StateSnapshot> open(const std::filesystem::path& folder);

  std::filesystem::path folder_;
  SnapshotManifest manifest_;
  BlockHeader header_;
  ChunkTop top_;
};

/// Maximum size of the items buffered in memory while a snapshot is written.
inline constexpr std::size_t kSnapshotBufferBytes = 8 * 1024 * 1024;

}  // namespace kimberlite::storage
