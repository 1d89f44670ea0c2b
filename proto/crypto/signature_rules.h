// Examples that define which signatures are valid, and start-up checks against them. Ed25519 implementations, and even
// releases of one library, differ on keys and points that no honest signer produces. Nodes that disagree on one
// signature would end up with different logs. Thread-safe.
#pragma once

#include <span>
#include <string_view>

#include "proto/base/error.h"
#include "proto/crypto/ed25519.h"
#include "proto/crypto/frequent_signer.h"

namespace kimberlite {

/// A signature with its expected verdict. The key and signature are in hex.
struct SignatureExample {
  std::string_view name;
  bool valid{};
  std::string_view key;
  std::string_view message;
  std::string_view signature;
  bool valid_key = true;  ///< if false, the key itself is invalid: the fast path must not build tables for it
};
/// Returns at least one example for each signature rule in proto/README.md. They are also part of the golden vectors in
/// tests/data.
std::span<const SignatureExample> signature_examples();

using VerifySignature = bool (*)(const PublicKey&, std::string_view message, const Signature&);
/// Verifies every example with libsodium. Fails with BAD_CONFIGURATION, naming the example, if libsodium accepts an
/// invalid signature or rejects a valid one.
Result<void> check_signature_library(VerifySignature verify = libsodium_accepts);
/// Verifies every example with the fast path (frequent_signer.h). Fails with BAD_CONFIGURATION, naming the example, if
/// the fast path gives the wrong result or builds tables for an invalid key.
Result<void> check_fast_verification();

}  // namespace kimberlite
