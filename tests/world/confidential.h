// Turns test networks into networks with confidential values. Viewing keys are deterministic. Thread-safe.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/genesis.pb.h"
#include "proto/confidential/keyring.h"
#include "proto/crypto/digest.h"

namespace kimberlite::test {

/// Returns a participant's viewing key with this serial number.
ViewingKey viewing_key_of(const std::string& participant, std::uint32_t serial = 1);
/// Returns a `key.viewing` for viewing_key_of().
v1::Event register_viewing_key(const std::string& participant, std::uint32_t serial = 1);
/// Returns a keyring with the first three viewing keys of each of the participants.
Keyring keyring_of(const std::vector<std::string>& participants, const Digest& chain_id);

/// Sets the newest rules version and confidential values, and gives each connected participant its first viewing key.
void make_confidential(v1::Genesis& genesis);

}  // namespace kimberlite::test
