// Decides which of a participant's nodes may change its office's records. Nothing merges two copies of them, so at each
// height of the log at most one registered node may. Thread-safe: pure.
#pragma once

#include <string_view>

#include "proto/crypto/ed25519.h"
#include "proto/state/state_reader.h"

namespace kimberlite::office {

/// Returns true if `node_key` is the key of the participant's validator or, while it has none, of the node that it has
/// registered to become one. If the participant has neither, no node has replaced this one, and the result is true.
/// REQUIRES: the genesis state is applied.
bool is_current_node(const StateReader& state, std::string_view participant, const PublicKey& node_key);

}  // namespace kimberlite::office
