// Encrypts and decrypts files by running the program `age` (age-encryption.org). Plaintext reaches it through memory
// or from an existing file, so these functions put none on a disk. Thread-safe.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "node/runtime/backup/file_pieces.h"
#include "proto/base/error.h"

namespace kimberlite::runtime::backup {

inline constexpr std::string_view kAgeExtension = ".age";

/// The public keys to which files are encrypted. Any one of their identities can decrypt.
using Recipients = std::vector<std::string>;

/// Reads a recipients file, which has one public key on each line, and returns the keys in sorted order. Fails with
/// NOT_FOUND if the file or `age` is missing, with BAD_REQUEST if the file has no key or has other lines, and with
/// STORE_IO if `age` refuses a key.
Result<Recipients> read_recipients(const std::filesystem::path& file);

/// `age` unlocks only its own identity files once for all files.
inline constexpr std::string_view kSshKeyWarning =
    "if the SSH key has a passphrase, `age` asks for it again for every file of the backup. Decrypt with a copy of the "
    "key from which `ssh-keygen -p` has removed the passphrase, and encrypt new backups to a key from `age-keygen`.";
[[nodiscard]] bool has_ssh_key(const Recipients& recipients);

/// Returns the ciphertext of `plaintext`. The source refers to both arguments, and fails with NOT_FOUND or STORE_IO.
Source encrypted_bytes(const Recipients& recipients, std::string_view plaintext);
/// Like encrypted_bytes(), for the whole content of an open file.
Source encrypted_file(const Recipients& recipients, int descriptor);

/// The secret keys of an identity file.
class AgeIdentity {
 public:
  /// Reads the file, which may be a pipe. If it has a passphrase, `age` prompts for it once. Fails with NOT_FOUND if
  /// the file or `age` is missing, or with STORE_IO.
  static Result<AgeIdentity> read(const std::filesystem::path& file);
  /// Creates a new key in memory. Fails with NOT_FOUND if `age-keygen` is missing, or with STORE_IO.
  static Result<AgeIdentity> generate();

  [[nodiscard]] bool is_ssh_key() const { return keys_.starts_with("-----BEGIN"); }
  /// Writes an identity file without a passphrase. Fails like write_new_file().
  [[nodiscard]] Result<void> save(const std::filesystem::path& file) const;
  /// Returns the public keys, sorted. Fails like generate(), also for an SSH key.
  [[nodiscard]] Result<Recipients> recipients() const;
  /// Returns the plaintext of `file`. The source refers to this object. It fails with NOT_FOUND if the file is missing,
  /// and with STORE_IO if the file is damaged or was encrypted to other keys.
  [[nodiscard]] Source decrypted(const std::filesystem::path& file) const;

 private:
  explicit AgeIdentity(std::string keys) : keys_(std::move(keys)) {}

  std::string keys_;
};

}  // namespace kimberlite::runtime::backup
