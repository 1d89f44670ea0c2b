// Ties a node key to the data folder that has its votes. The folder has a random id, and a file beside the key lists
// each key that has run there with that id. An emptied folder, or the mount point of a missing disk, has no id, so the
// node can refuse to start before it writes anything. An old copy of the folder has the right id, and is left to
// core/voting_eligibility.h. Thread-safe, but only one process at a time may tie a node's keys.
#pragma once

#include <filesystem>

#include "node/runtime/daemon/configuration.h"
#include "proto/base/error.h"
#include "proto/crypto/digest.h"
#include "proto/crypto/ed25519.h"

namespace kimberlite::runtime {

/// Returns the file that lists the ties. Each line has a chain id, a public key and a folder's id, in hex.
std::filesystem::path key_ties_path(const Configuration& configuration);

/// Returns whether the key is tied to the data folder. Fails with JOURNAL_MISSING if it is tied to another one, or with
/// STORE_IO. Changes no file.
Result<bool> check_key_tie(const Configuration& configuration, const Digest& chain_id, const PublicKey& key);

/// Gives the data folder an id unless it has one, so that tie_key() does not take it for an emptied one. Fails with
/// STORE_IO. REQUIRES: the folder exists.
Result<void> adopt_data_folder(const std::filesystem::path& data_dir);

/// Ties the key to the data folder, unless it is tied already. If the folder has no id although an earlier key had one,
/// first records its private data as lost. Fails like check_key_tie(). If only the list cannot be written, as in a
/// read-only folder, the key stays untied. REQUIRES: the folder exists, and this process has locked its store.
Result<void> tie_key(const Configuration& configuration, const Digest& chain_id, const PublicKey& key);

}  // namespace kimberlite::runtime
