// Deterministic test keys, derived from a name or a number. Thread-safe.
#pragma once

#include <string>

#include "proto/crypto/ed25519.h"

namespace kimberlite::test {

/// Returns the key for `name`. The reference is valid for the life of the process.
const SecretKey& key_named(const std::string& name);
/// Returns the key with this public key if key_named() has made it, and null otherwise.
const SecretKey* find_named_key(std::string_view public_key);
/// Returns the key whose seed is 32 copies of `byte`.
SecretKey sample_key(unsigned char byte);
/// Returns the public key of sample_key(byte) as raw bytes.
std::string sample_public_key(unsigned char byte);

/// The signer of an envelope: the party that it names, and the key.
struct Signer {
  std::string party;
  const SecretKey* key{};
  [[nodiscard]] const PublicKey& public_key() const { return key->public_key(); }
  /// Returns the public key as raw bytes.
  [[nodiscard]] std::string public_bytes() const { return std::string(public_key().view()); }
};

Signer root(const std::string& participant);
Signer node(const std::string& participant);
/// Returns the signer for one of the participant's offices. The default office both exports and imports.
Signer office_key(const std::string& participant, const std::string& holder = "");
/// Returns the signer for one of the participant's traders, by default the first.
Signer trader(const std::string& participant, const std::string& holder = "");
Signer observer(const std::string& code);
Signer sanctions();
Signer clock_signer();

/// Returns the name of the participant's default office, such as "BW-AUTHORITY".
std::string default_office(const std::string& participant);
/// Returns the name of the participant's default trader, such as "BW-TRADER-01".
std::string default_trader(const std::string& participant);

}  // namespace kimberlite::test
