// Finds the folder of viewing keys of a participant's node on this machine. Thread-safe.
#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "proto/base/error.h"
#include "proto/confidential/viewing_key.h"
#include "proto/crypto/digest.h"

namespace kimberlite::cli {

/// The paths in a node's configuration that a new viewing key concerns.
struct LocalNode {
  std::filesystem::path viewing_keys;
  std::filesystem::path key_file;
};

/// Reads a node's configuration. Fails with BAD_REQUEST unless it is that of `participant` on the network `chain_id`,
/// and with the errors of read_file and load_genesis.
Result<LocalNode> read_local_node(const std::filesystem::path& configuration, const std::string& participant,
                                  const Digest& chain_id);

/// Returns the participant's node if `network create` has put it into `home`, or if the Debian package runs it.
std::optional<LocalNode> find_local_node(const std::filesystem::path& home, const std::string& participant,
                                         const Digest& chain_id);

/// Saves a key in the node's folder of viewing keys, and returns its path. If root has to create that folder, it gets
/// the owner of the node key. Fails as save_viewing_key() does.
Result<std::filesystem::path> install_viewing_key(const LocalNode& node, const std::string& file_name,
                                                  const ViewingKey& key);

}  // namespace kimberlite::cli
