// Keys that lie on a smart card, a token or an HSM and never leave it: PKCS#11, by the modules that p11-kit knows. A
// key file names such a key by its URI (RFC 7512). Thread-safe.
#pragma once

#include <string>

#include "proto/base/error.h"
#include "proto/ed25519.h"

namespace kimberlite::cli {

/// What stands before the URI in a key file.
inline constexpr std::string_view kTokenLinePrefix = "kimberlite-key-token-v1 ";

/// The public half; asks for no PIN. BAD_REQUEST: the URI names no Ed25519 key, or more than one, of any token that is
/// there.
Result<PublicKey> token_public_key(const std::string& uri);

/// Returns the key, which signs on the token. Logs in with the PIN that the user types or that --passphrase-file holds;
/// the prompt names `file`. Tokens lock after a few wrong PINs, so a process asks for a token's PIN once and logs in to
/// no token after one has rejected a PIN. Fails with BAD_REQUEST as above, if there is no PIN, or if the token rejects
/// it or is locked. If the token refuses to sign later, the key throws std::runtime_error.
Result<SecretKey> open_token_key(const std::string& uri, const std::string& file);

/// Fails with the first rejection of a PIN in this process. A command that signs many events calls this to end early.
Result<void> check_no_pin_rejected();

}  // namespace kimberlite::cli
