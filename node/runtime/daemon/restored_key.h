// Keeps a key from the lost machine out of a restored data folder. `kimberlited restore` creates a new node key, and
// names it in a file in that folder. Until the log lists that key as a validator, no other key gets a vote journal
// there, and a key without a journal can neither vote nor make a recovery statement. This also covers a key that was
// registered after the backup, which the backup's log does not show. Thread-safe.
#pragma once

#include <filesystem>
#include <optional>
#include <set>
#include <string>

#include "proto/base/error.h"
#include "proto/crypto/ed25519.h"
#include "proto/genesis/genesis.h"
#include "storage/store.h"

namespace kimberlite::runtime {

/// Returns the path of the file that names the key, as 64 hex digits on its first line.
std::filesystem::path restored_key_path(const std::filesystem::path& data_dir);
/// Returns the key that the file names, or nullopt if the file is missing or damaged.
std::optional<PublicKey> read_restored_key(const std::filesystem::path& data_dir);

/// Returns the path of the file that exists while a restore has not yet written all private data.
std::filesystem::path unfinished_restore_path(const std::filesystem::path& data_dir);
/// Fails with BAD_REQUEST if that file exists, because the node would take the missing data for new and empty.
Result<void> check_restore_finished(const std::filesystem::path& data_dir);

/// Returns every key with which `participant` has been a validator, according to this log.
std::set<PublicKey> validator_keys_of(const GenesisDocument& genesis, const storage::Snapshot& state,
                                      const std::string& participant);

/// Deletes the file once the key that it names is among `validator_keys`, because no earlier key can then become a
/// validator again.
void forget_registered_key(const std::filesystem::path& data_dir, const std::set<PublicKey>& validator_keys);
/// Fails with JOURNAL_MISSING if `key` may not start a vote journal in this data folder. Changes no file.
Result<void> check_restored_key(const std::filesystem::path& data_dir, const PublicKey& key,
                                const std::set<PublicKey>& validator_keys);

}  // namespace kimberlite::runtime
