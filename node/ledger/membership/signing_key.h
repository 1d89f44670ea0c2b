// Checks that the key that signed an envelope is valid for the party that the envelope names. Thread-safe: no state.
#pragma once

#include <string_view>

#include "node/ledger/transaction.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/crypto/ed25519.h"

namespace kimberlite::v1 {
class KeyRecord;
}

namespace kimberlite::ledger {

/// Returns the key's record if the key may sign for `party` at `now`: it is not revoked, needs no approval,
/// and its validity period [from, to) includes `now`. Only the ledger's time counts, never a time that the signer
/// claims. Fails with UNKNOWN_KEY, KEY_REVOKED, KEY_NOT_YET_VALID, KEY_EXPIRED, WRONG_PARTY or
/// NOT_CONNECTED (the key is suspended, because its participant has returned to paper), in that order.
Result<v1::KeyRecord> key_in_force(const Transaction& transaction, const PublicKey& key, std::string_view party,
                                   TimeMs now, std::uint32_t rules_version);

}  // namespace kimberlite::ledger
