// Signs with keys on a smart card, hardware token or HSM, through a PKCS#11 module. A key file refers to such a key by
// its URI (RFC 7512). Thread-safe.
//
// Tokens lock after a few wrong PINs. A process therefore tries a PIN on only one token, and attempts no further login
// after any rejection.
#pragma once

#include <iosfwd>
#include <optional>
#include <stdexcept>
#include <string>
#include <type_traits>
#include <utility>

#include "proto/base/error.h"
#include "proto/crypto/ed25519.h"

namespace kimberlite::cli {

/// Prefix of the line in a key file that holds a PKCS#11 URI.
inline constexpr std::string_view kTokenLinePrefix = "kimberlite-key-token-v1 ";

/// What a token's key throws if it cannot sign, for example because its card has been removed. The key stays usable,
/// and logs in again once the card is back.
struct TokenFailure : std::runtime_error {
  explicit TokenFailure(Error why) : std::runtime_error(why.to_string()), error(std::move(why)) {}
  Error error;
};

/// Returns the result of the callback `sign`, or the error of a token that failed during it. A program that keeps
/// running, or that signs on another thread, must sign through this function.
template <typename Sign>
Result<std::invoke_result_t<Sign>> catch_token_failure(const Sign& sign) {
  try {
    return sign();
  } catch (const TokenFailure& failure) {
    return std::unexpected(failure.error);
  }
}

/// Returns the public key if exactly one Ed25519 key matches the URI without a login, and otherwise nullopt.
std::optional<PublicKey> visible_token_key(const std::string& uri);

/// Returns a key that signs on the token. Logs in with the PIN from --passphrase-file, from the file in the URI's
/// `pin-source`, or from the terminal; the prompt names `file`. Ignores `pin-value`, with a warning.
///
/// Fails with BAD_REQUEST if the URI does not match exactly one key, if there is no PIN, or if the token rejects the
/// PIN or is locked.
Result<SecretKey> open_token_key(const std::string& uri, const std::string& file, std::ostream& warnings);

/// A token's key, as a new key file describes it.
struct TokenKeyReference {
  std::string uri;  ///< without any PIN
  PublicKey public_key;
  bool has_signed{};  ///< false if no PIN was available for a trial signature
};
/// Finds the key and makes a trial signature with it. The URI's `pin-value` is used for this one login. Fails like
/// open_token_key, or if the key cannot sign.
Result<TokenKeyReference> test_token_key(const std::string& uri, const std::string& file, std::ostream& warnings);

/// Signs a text that is valid for no other purpose. Fails with the token's error.
Result<void> make_trial_signature(const SecretKey& key);

/// Returns true if the key is on a token that wants the PIN for each signature.
bool needs_pin_for_each_signature(const SecretKey& key);

/// Fails if a token has rejected a PIN in this process. A command that signs many events calls this to stop early.
Result<void> check_no_pin_rejected();

}  // namespace kimberlite::cli
