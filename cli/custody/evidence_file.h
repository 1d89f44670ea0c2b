// Checks that an evidence file is for the network that the user trusts. Thread-safe.
#pragma once

#include <string>
#include <string_view>

#include "proto/genesis/genesis.h"

namespace kimberlite::cli {

/// Shown for a file whose own genesis document was compared with nothing.
inline constexpr std::string_view kUnconfirmedNetworkWarning =
    "Anyone can create a network with this name. Before you rely on this file, get the fingerprint of the real\n"
    "network from a source that you trust, and pass it with --fingerprint.\n";

/// What the user has given to identify the real network.
struct TrustedNetwork {
  std::string fingerprint;   ///< 64 hexadecimal digits, or empty.
  std::string genesis_file;  ///< The path of a genesis document, or empty.
};

/// Compares the genesis document of an evidence file with all that `trusted` has. Returns what it was compared with, or
/// "" if `trusted` is empty. Fails with WRONG_NETWORK, with BAD_REQUEST for a malformed fingerprint, or like
/// load_genesis().
Result<std::string> compare_network(const GenesisDocument& genesis, const TrustedNetwork& trusted);

}  // namespace kimberlite::cli
