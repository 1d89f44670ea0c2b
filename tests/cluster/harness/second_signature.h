// Creates a second valid signature for the same payload and key. Only the key's owner can do this: Ed25519 lets a
// signer use a different nonce from the one that RFC 8032 derives. Thread-safe.
#pragma once

#include <string>

#include "proto/crypto/ed25519.h"

namespace kimberlite::cluster {

/// Returns the envelope with a different valid signature over the same payload. REQUIRES: `key` signed it.
std::string sign_again(const std::string& signed_envelope, const SecretKey& key);

}  // namespace kimberlite::cluster
