// Obtains passphrases and PINs for key files, either from the terminal without echo or from --passphrase-file. Each key
// is decrypted at most once per process. Thread-safe.
#pragma once

#include <string>
#include <string_view>

#include "proto/base/error.h"
#include "proto/crypto/ed25519.h"
#include "proto/keys/key_file.h"
#include "proto/keys/protected_key.h"

namespace kimberlite::cli {

/// Minimum length of a new passphrase. The web console has the same limit.
inline constexpr std::size_t kPassphraseCharactersMin = 10;
/// Maximum length of a passphrase, which is the longest line that a terminal accepts.
inline constexpr std::size_t kPassphraseBytesMax = 4095;
/// Number of attempts to type a passphrase before the command fails.
inline constexpr int kPassphraseTriesMax = 3;
inline constexpr std::string_view kLastPinWarning = "One more wrong PIN locks this token. ";

/// Sets the process-wide source of passphrases: a file or a descriptor such as /dev/fd/3, or "" for the terminal. The
/// file's first line decrypts existing keys, and its last line is used as a new passphrase.
void set_passphrase_source(const std::string& file);
/// Decrypts the key that was read from `file`. Fails with BAD_REQUEST if the passphrase is wrong, or if there is
/// neither a terminal nor a passphrase file.
Result<SecretKey> open_by_passphrase(const ProtectedKey& key, const std::string& file);
/// Returns the PIN for the hardware token that the key file `file` refers to. Reads it from the passphrase file, or
/// else from `pin_file` unless that is empty, or else from the terminal. Set `last_try` if one more wrong PIN locks the
/// token. The PIN is then read only from the terminal, after a warning. Fails with BAD_REQUEST.
Result<SecretText> read_token_pin(const std::string& file, const std::string& pin_file, bool last_try);
/// Return whether read_token_pin() would read a file, and whether it has a file or a terminal to read.
bool has_pin_file(const std::string& pin_file);
bool can_read_token_pin(const std::string& pin_file);
/// Returns a new passphrase for the key in `file`. On a terminal the user types it twice. Fails with BAD_REQUEST if it
/// is too short, or if there is neither a terminal nor a passphrase file.
Result<SecretText> new_passphrase(const std::string& file);

}  // namespace kimberlite::cli
