// Reads and writes key files (proto/keys/key_file.h), with or without a passphrase. Key files are written with mode
// 0600, and are never overwritten with a different key. Thread-safe.
#pragma once

#include <filesystem>
#include <iostream>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "proto/base/error.h"
#include "proto/crypto/ed25519.h"
#include "proto/keys/key_file.h"
#include "proto/keys/protected_key.h"

namespace kimberlite::cli {

inline constexpr std::size_t kKeyFileBytesMax = 4096;

/// The parsed content of a key file.
struct StoredKey {
  /// a plain key, a passphrase-protected key, or the URI of a key on a hardware token (token_key.h)
  std::variant<SecretKey, ProtectedKey, std::string> key;
  /// The key in the file's "# public key HEX" comment. It is not authenticated, so use it only for display.
  std::optional<PublicKey> commented_public_key;

  /// Returns whether signing requires a passphrase or a PIN.
  [[nodiscard]] bool needs_unlocking() const { return !std::holds_alternative<SecretKey>(key); }
};

/// Parses the text of a key file. Fails with BAD_REQUEST; `name` identifies the file in the error.
Result<StoredKey> parse_key_file(std::string_view text, const std::string& name);
/// Reads a key file, and warns if it is world-readable. Fails with BAD_REQUEST if the file is missing or invalid, or
/// with STORE_IO.
Result<StoredKey> read_stored_key(const std::filesystem::path& path, std::ostream& warnings = std::cerr);
/// Reads a key file and unlocks the key, prompting for a passphrase or PIN if necessary (passphrase.h). Warns if the
/// file's public key comment does not match the key. Fails as read_stored_key does, or if the key cannot be unlocked.
Result<SecretKey> load_key(const std::filesystem::path& path, std::ostream& warnings = std::cerr);
/// Returns the file's public key for display. For a locked key, uses the file's comment if possible, to avoid a prompt.
Result<PublicKey> public_key_for_display(const std::filesystem::path& path, std::ostream& warnings = std::cerr);

/// Writes a new key file with mode 0600, and creates its folder. `passphrase` may be null. Fails with BAD_REQUEST if
/// the file exists.
Result<void> save_new_key(const std::filesystem::path& path, const SecretKey& key,
                          const SecretText* passphrase = nullptr);
/// Writes a new key file that refers to a key on a hardware token. Fails with BAD_REQUEST if the file exists.
Result<void> save_token_key(const std::filesystem::path& path, const std::string& uri, const PublicKey& public_key);
/// Atomically rewrites a key file with a new passphrase, or with none if `passphrase` is null. Preserves the file's
/// owner and comments. Fails with BAD_REQUEST if the file no longer holds `key`.
Result<void> rewrite_key(const std::filesystem::path& path, const SecretKey& key, const SecretText* passphrase);

}  // namespace kimberlite::cli
