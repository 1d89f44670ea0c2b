// Passphrases of key files: people type them on the terminal, without echo; for programs they stand in the file that
// --passphrase-file names. Each key is opened once a run, however many parts of a command want it. Thread-safe.
#pragma once

#include <string>

#include "proto/base/error.h"
#include "proto/ed25519.h"
#include "proto/key_file.h"
#include "proto/protected_key.h"

namespace kimberlite::cli {

/// Of a new one. The pages ask for as many.
inline constexpr std::size_t kPassphraseCharactersMin = 10;
/// As many as a terminal takes in a line.
inline constexpr std::size_t kPassphraseBytesMax = 4095;
/// How often somebody may mistype before the command ends.
inline constexpr int kPassphraseTriesMax = 3;

/// Where the process finds passphrases from now on: a file, or a descriptor such as /dev/fd/3. Its first line opens
/// keys, its last line is what a new passphrase is to be. Empty: the terminal.
void take_passphrases_from(const std::string& file);
/// The key in `file`. BAD_REQUEST: the passphrase is wrong, or there is neither a terminal nor a file that has it.
Result<SecretKey> open_by_passphrase(const ProtectedKey& key, const std::string& file);
/// Returns the PIN of the token that `file` names, from the terminal or the passphrase file. `last_try`: one more wrong
/// PIN locks the token. The prompt then warns of that, and the passphrase file is not used (BAD_REQUEST).
Result<SecretText> pin_of(const std::string& file, bool last_try);
/// The passphrase that the key in `file` is to have, which a person types twice. BAD_REQUEST: it is too short, or as
/// above.
Result<SecretText> new_passphrase(const std::string& file);

}  // namespace kimberlite::cli
