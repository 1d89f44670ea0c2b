// Signs with keys on a smart card, hardware token or HSM, through the PKCS#11 modules registered with p11-kit. A key
// file refers to such a key by its URI (RFC 7512). Thread-safe.
#pragma once

#include <string>

#include "proto/base/error.h"
#include "proto/ed25519.h"

namespace kimberlite::cli {

/// Prefix of the line in a key file that holds a PKCS#11 URI.
inline constexpr std::string_view kTokenLinePrefix = "kimberlite-key-token-v1 ";

/// Returns the public key, without asking for a PIN. Fails with BAD_REQUEST unless the URI matches exactly one Ed25519
/// key on the connected tokens.
Result<PublicKey> token_public_key(const std::string& uri);

/// Returns a key that signs on the token. Logs in with a PIN from the terminal or from --passphrase-file; the prompt
/// names `file`. Tokens lock after a few wrong PINs, so a process asks for each token's PIN once, and attempts no
/// further login after any rejection.
///
/// Fails with BAD_REQUEST if the URI does not match exactly one key, if there is no PIN, or if the token rejects the
/// PIN or is locked. If the token later fails to sign, the key throws std::runtime_error.
Result<SecretKey> open_token_key(const std::string& uri, const std::string& file);

/// Fails if a token has rejected a PIN in this process. A command that signs many events calls this to stop early.
Result<void> check_no_pin_rejected();

}  // namespace kimberlite::cli
