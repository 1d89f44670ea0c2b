// Finds out whether a node answers at the address that the ledger has for it. Thread-safe.
#pragma once

#include <string>

#include "proto/base/error.h"
#include "proto/crypto/digest.h"
#include "proto/crypto/ed25519.h"
#include "storage/store.h"

namespace kimberlite::runtime {

/// Returns the address at which peers connect to the validator with this key, or an empty string if there is none.
std::string registered_address(const storage::Snapshot& state, const PublicKey& key);

/// Returns the node key that answers at a peer address. Blocks, and fails, like net::OneShotClient::key_at().
Result<PublicKey> node_key_at(const std::string& address, const Digest& chain_id);

}  // namespace kimberlite::runtime
