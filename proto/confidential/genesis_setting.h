// Tells a client whether values are confidential without trusting a node. Thread-safe: pure.
#pragma once

#include "kimberlite/v1/genesis.pb.h"
#include "proto/genesis/genesis.h"

namespace kimberlite {

/// Returns true if the network has confidential values. No motion can change this parameter.
inline bool has_confidential_values(const GenesisDocument& document) {
  return document.genesis->parameters().confidential_values();
}

}  // namespace kimberlite
