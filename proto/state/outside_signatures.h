// Prepares what a node or its proxy returned for the strict verifiers of files, which reject every signature that they
// cannot check. Thread-safe: pure.
#pragma once

#include <string>

#include "proto/genesis/genesis.h"

namespace kimberlite {

/// Returns a fetched proof whose checkpoint has only one log signature of each validator. Returns a damaged proof
/// unchanged, so that its verifier reports the damage.
std::string proof_without_outside_signatures(std::string bytes, const GenesisDocument& genesis);
/// Does the same for a fetched evidence file, with the validators of its own genesis document.
std::string evidence_without_outside_signatures(std::string bytes);

}  // namespace kimberlite
