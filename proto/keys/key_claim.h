// Proofs of possession. A new key signs a claim that names its party and its use, so that nobody else can register the
// key, and nobody can register it for another use. Thread-safe: pure.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "proto/crypto/ed25519.h"

namespace google::protobuf {
class Message;
}

namespace kimberlite {

/// The signature tag of a key claim, for SecretKey::sign_tagged.
inline constexpr std::string_view kKeyClaimTag = "kimberlite/v1/key-claim";

/// The uses of keys that have no holder's code. They are in lower case, so no office or trader can have such a code.
inline constexpr std::string_view kRootKeyUse = "root";
inline constexpr std::string_view kNodeKeyUse = "node";
inline constexpr std::string_view kObserverKeyUse = "observer";
inline constexpr std::string_view kAssignedKeyUse = "assigned";

/// Returns the payload to sign: the chain id, the party's code, a line feed, and `holder`, which is the code of the
/// office, trader or delegate, or one of the uses above. Only `key.register` includes the 32-byte chain id. All other
/// events leave it empty, because an applicant makes its keys before it has the genesis document.
std::string key_claim(std::string_view chain_id, std::string_view party, std::string_view holder);

/// A key that an event would add to the ledger.
struct NewKey {
  std::string public_key;
  std::string description;  ///< The party and the use, such as "LR root" or "LR LR-AUTHORITY".
  std::string claim;        ///< The payload that the key must sign.
  std::string proof;        ///< The signature in the event, or empty if there is none.
  std::string_view field;   ///< The event's field that holds the signature.
};

/// Returns the keys that the event's message would add, if `signer_party` signed it on the network `chain_id`. It does
/// not look into the event that a motion contains.
std::vector<NewKey> new_keys_in(const google::protobuf::Message& event, std::string_view chain_id,
                                std::string_view signer_party);

/// Returns true if `key.proof` is the key's signature on `key.claim`.
bool is_proven(const NewKey& key);

/// Stores `proof` in the event's message as the proof for `public_key`. REQUIRES: new_keys_in() lists that key.
void set_key_proof(google::protobuf::Message& event, std::string_view public_key, const Signature& proof);

}  // namespace kimberlite
