// An unlinked temporary file for audit data that does not fit in memory. It disappears when the process ends, even
// after a crash. Not thread-safe.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "proto/base/error.h"

namespace kimberlite::cli {

class ScratchFile {
 public:
  /// Creates the file in $TMPDIR, /var/tmp or /tmp. Falls back to an in-memory file if none of them is writable.
  ScratchFile();
  ~ScratchFile();
  ScratchFile(const ScratchFile&) = delete;
  ScratchFile& operator=(const ScratchFile&) = delete;

  /// Writes the bytes at offset `at`. Fails with STORE_IO, for example if the disk is full.
  Result<void> write(std::uint64_t at, std::string_view bytes);
  /// Fills `bytes` from offset `at`. REQUIRES: the whole range was written before.
  void read(std::uint64_t at, std::span<char> bytes) const;

 private:
  int file_;
};

}  // namespace kimberlite::cli
