// A slow reference implementation of the state map that follows its definition literally. Tests compare proto/state_map
// with it, and use it to build proofs.
#pragma once

#include <map>
#include <string>

#include "proto/crypto/digest.h"
#include "proto/state/state_map.h"

namespace kimberlite::test {

using StateValues = std::map<std::string, std::string>;

/// Returns the root of the map that holds these values.
Digest naive_map_root(const StateValues& values);
/// Returns a proof that `key` is present or absent.
StateMapProof naive_map_proof(const StateValues& values, const std::string& key);

}  // namespace kimberlite::test
