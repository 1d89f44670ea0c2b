// Fetches an evidence file from a node, and checks that it is for the network that the user trusts. Thread-safe.
#pragma once

#include <string>
#include <string_view>

#include "cli/terminal/context.h"
#include "proto/genesis/genesis.h"

namespace kimberlite::cli {

/// Returns the unverified evidence file for a certificate's id or printed number. `with_related` requests the records
/// in which a verifier looks for concerns. Fails like download_from_nodes().
Result<std::string> fetch_evidence(const Context& context, const std::string& number, bool with_related);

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
