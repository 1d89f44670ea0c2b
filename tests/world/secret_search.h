// Searches this process's memory for copies of a secret, which a core dump or a swapped page would expose.
#pragma once

#include <cstddef>
#include <filesystem>
#include <string>

namespace kimberlite::test {

/// A secret that is stored masked, so that the search does not find this copy.
class MaskedSecret {
 public:
  /// Reads the base64 seed from a key file without leaving a plain copy in memory.
  static MaskedSecret seed_in(const std::filesystem::path& key_file);
  /// Reads the first `size` bytes of a file without leaving a plain copy in memory.
  static MaskedSecret line_of(const std::filesystem::path& file, std::size_t size);

  /// Returns how often the secret occurs in writable memory, up to 100.
  [[nodiscard]] std::size_t copies_in_memory() const;

 private:
  [[nodiscard]] std::size_t count_copies() const;
  static MaskedSecret bytes_of(const std::filesystem::path& file, std::size_t from, std::size_t size);

  std::string masked_;
};

}  // namespace kimberlite::test
