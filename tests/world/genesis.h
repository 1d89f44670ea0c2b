// Builds genesis documents for test networks. They are valid by default; a test changes the fields that it needs.
#pragma once

#include <string>
#include <vector>

#include "kimberlite/v1/genesis.pb.h"
#include "proto/base/types.h"
#include "proto/crypto/ed25519.h"
#include "proto/genesis/genesis.h"

namespace kimberlite::test {

/// The default start of a test network: 2007-01-01.
inline constexpr TimeMs kGenesisTime{1'167'609'600'000};

/// Returns a genesis document that uses the wall clock and has no participants.
v1::Genesis new_genesis(const std::string& network_name, TimeMs begin = kGenesisTime);

struct ParticipantKeys {
  PublicKey root;
  PublicKey node;
  PublicKey office;
  PublicKey trader;
};

/// Adds a participant with a validator, an office that exports and imports, a trader, and its code as number prefix.
v1::GenesisParticipant& add_participant(v1::Genesis& genesis, const std::string& code, const ParticipantKeys& keys);
/// Adds a participant with the standard test keys for `code` from keys.h.
v1::GenesisParticipant& add_participant(v1::Genesis& genesis, const std::string& code);
void add_observer(v1::Genesis& genesis, const std::string& code, const PublicKey& key);

/// Returns a complete genesis document with these participants. The first is the Chair and the last is the Vice-Chair.
v1::Genesis network_of(const std::vector<std::string>& codes, TimeMs begin = kGenesisTime);

/// Serializes and parses the document, as a node does. REQUIRES: the document is valid.
GenesisDocument document_of(const v1::Genesis& genesis);

}  // namespace kimberlite::test
