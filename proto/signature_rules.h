// Which signatures are valid, by example. Implementations of Ed25519 differ on keys and points that no honest signer
// makes, and a newer release of a library may differ from an older one. Nodes that judge one signature differently hold
// different logs. Thread-safe.
#pragma once

#include <span>
#include <string_view>

#include "proto/base/error.h"
#include "proto/ed25519.h"
#include "proto/frequent_signer.h"

namespace kimberlite {

/// Key and signature in hex.
struct SignatureExample {
  std::string_view name;
  bool valid{};
  std::string_view key;
  std::string_view message;
  std::string_view signature;
  bool valid_key = true;  ///< false: no signature of this key is valid, and it must not get tables
};
/// One for each rule of proto/README.md. They are among the vectors of tests/data.
std::span<const SignatureExample> signature_examples();

using VerifySignature = bool (*)(const PublicKey&, std::string_view message, const Signature&);
/// Verifies every example with libsodium. Returns BAD_CONFIGURATION, naming the example, if a verdict is wrong.
Result<void> check_signature_library(VerifySignature verify = libsodium_accepts);
/// Verifies every example with the fast path. Returns BAD_CONFIGURATION, naming the example, if a verdict is wrong or
/// an invalid key gets tables.
Result<void> check_fast_verification();

}  // namespace kimberlite
