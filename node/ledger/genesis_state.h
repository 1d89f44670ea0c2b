// Builds the state before the first block from the genesis document. Thread-safe: pure.
#pragma once

#include "proto/genesis/genesis.h"
#include "proto/state/state_reader.h"

namespace kimberlite::ledger {

/// Returns all records that the document defines: the network, clock, Chair, participants, keys, prefixes, territories,
/// measures and lots. REQUIRES: parse_genesis() accepted the document.
StateChanges genesis_state(const GenesisDocument& document);

}  // namespace kimberlite::ledger
