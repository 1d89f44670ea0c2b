// Writes a new network's folder: genesis.json, client.toml, keys/ and nodes/<PARTY>/{kimberlited.toml,node.key,data/}.
// With confidential values, it and each node's folder also get viewing-keys/. All validation happens before the first
// file is written. Not thread-safe.
#pragma once

#include <cstdint>
#include <filesystem>

#include "cli/home/home.h"
#include "cli/network/network_template.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

/// Offsets from the base port. Node i listens for peers at base + i, gRPC at base + 100 + i and HTTP at base + 200 + i.
inline constexpr std::uint16_t kGrpcPortOffset = 100;
inline constexpr std::uint16_t kHttpPortOffset = 200;

/// The result of write_network. `keys` is the number of generated signing keys.
struct NewNetwork {
  GenesisDocument genesis;
  ClientConfig client;
  std::size_t keys{};
};

/// Generates the keys, validates the genesis document and writes the folder. Fails with BAD_REQUEST if the folder is
/// not empty or a port is unusable, with BAD_CONFIGURATION if the genesis document is invalid, or with STORE_IO.
Result<NewNetwork> write_network(const NetworkTemplate& wanted, const std::filesystem::path& folder,
                                 std::uint16_t base_port);

}  // namespace kimberlite::cli
