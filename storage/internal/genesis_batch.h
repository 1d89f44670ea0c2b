// Writes the initial content of a new store: format version, chain id, the genesis state with its Merkle map, and a tip
// at height 0.
#pragma once

#include <memory>

#include "storage/internal/database.h"
#include "storage/state_overlay.h"
#include "storage/store.h"

namespace kimberlite::storage {

/// Returns the genesis state as an overlay on an empty state, with its Merkle root and map pages computed.
std::shared_ptr<const StateOverlay> genesis_overlay(const StateChanges& genesis_state);

/// Writes the initial content in one synced batch. Fails with STORE_IO.
Result<void> write_genesis(const Database& database, const StoreOptions& options);

}  // namespace kimberlite::storage
