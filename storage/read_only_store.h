// Reads a store without changing it, for diagnosis and backups. Thread-safe.
#pragma once

#include <filesystem>
#include <memory>
#include <optional>
#include <string>

#include "proto/base/error.h"
#include "proto/crypto/digest.h"
#include "proto/crypto/ed25519.h"
#include "storage/store.h"

namespace kimberlite::storage {

/// Returns the final state of the store in `directory`, or null if no store has been created there. Takes no lock and
/// changes no file, so it works on a full disk and cannot keep a node from starting.
/// Errors: STORE_OTHER_NETWORK, STORE_NEWER_FORMAT, STORE_CORRUPT, STORE_IO.
Result<std::shared_ptr<const Snapshot>> open_read_only(const std::filesystem::path& directory, const Digest& chain_id);

/// The final state of a store, and the newest checkpoint that the node has stored.
struct PublishedState {
  std::shared_ptr<const Snapshot> snapshot;  ///< null if no store has been created
  std::string checkpoint;                    ///< empty if there is none; it may cover less than `snapshot`
  std::string finalization;                  ///< as Store::finalization() returns it
};
/// Like open_read_only(), but a node may be writing to the store. If the node deletes a write-ahead log at that moment,
/// the call can fail or return a log with a gap. The caller must therefore verify what it reads, and may try again.
Result<PublishedState> open_while_running(const std::filesystem::path& directory, const Digest& chain_id);

/// What a store has recorded about one node key.
struct KeyHistory {
  bool has_had_journal{};  ///< as Store::journal_created() returns it
  bool is_retired{};       ///< as Store::key_retired() returns it
};
/// Reads and fails like open_while_running(). REQUIRES: a store has been created in `directory`.
Result<KeyHistory> read_key_history(const std::filesystem::path& directory, const PublicKey& node_key);

/// Returns true if another process has the store in `directory` open for writing. REQUIRES: this process does not have
/// it open, because closing any descriptor of the lock file would release its lock.
bool is_in_use(const std::filesystem::path& directory);

/// Returns the chain id of the store in `directory`, or nullopt if there is no readable store. Takes no lock and
/// changes no file.
std::optional<Digest> stored_chain_id(const std::filesystem::path& directory);

}  // namespace kimberlite::storage
