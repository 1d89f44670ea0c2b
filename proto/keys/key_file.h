// Reads and formats key files, which the command line writes and the node reads. A key file has the line
// "kimberlite-key-v1 <base64 of the 32-byte seed>" or an encrypted key (protected_key.h). Lines that begin with '#' are
// comments. These functions wipe secrets before they free memory. Thread-safe.
#pragma once

#include <cstddef>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "proto/crypto/ed25519.h"

namespace kimberlite {

inline constexpr std::string_view kKeyLinePrefix = "kimberlite-key-v1 ";
inline constexpr std::string_view kPublicKeyComment = "# public key ";

/// Text that contains a secret. The destructor wipes its memory. Movable, not copyable.
class SecretText {
 public:
  /// REQUIRES: no other copy of `text` exists, because only this one is wiped.
  explicit SecretText(std::string text) : text_(std::move(text)) {}
  SecretText(SecretText&& other) noexcept : text_(std::exchange(other.text_, {})) {}
  SecretText(const SecretText&) = delete;
  SecretText& operator=(const SecretText&) = delete;
  SecretText& operator=(SecretText&&) = delete;
  ~SecretText();

  [[nodiscard]] std::string_view view() const { return text_; }

 private:
  std::string text_;
};

/// Returns the content of an unencrypted key file for this key.
SecretText format_key(const SecretKey& key);
/// Decodes the text that follows kKeyLinePrefix. Returns nullopt unless it is canonical base64 of 32 bytes.
std::optional<SecretKey> decode_key(std::string_view seed);

/// Returns the text of a key file as normalize_text_file() does, without indentation. Also rejoins a key or a public
/// key comment that an e-mail program wrapped over several lines.
SecretText normalize_key_file(std::string_view bytes);

struct KeyFileText {
  SecretText text;
  bool world_readable{};  ///< every user of this machine may read the file
};
/// Reads a key file. Returns nullopt if it cannot be read or is larger than `bytes_max`.
std::optional<KeyFileText> read_key_text(const std::filesystem::path& file, std::size_t bytes_max);

/// Prevents core dumps of this process, which would contain its keys. This covers both dump files and dumps that are
/// piped to a collector. For debugging, you can raise the limit of the running process, unless its hard limit is 0.
void disable_core_dumps();

}  // namespace kimberlite
