// Stores variable-size records in a temporary file. The space of removed records is reused, so the file stays about as
// large as the live records. Only one thread may add and remove. Another thread may concurrently read records that are
// not being removed.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "cli/audit/scratch_file.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

class RecordFile {
 public:
  /// A record's offset and allocated size in the file, packed into one integer.
  using Location = std::uint64_t;

  /// Writes a record and returns its location. Fails with STORE_IO.
  Result<Location> add(std::string_view key, std::string_view value);
  struct Record {
    std::string key;
    std::string value;
  };
  [[nodiscard]] Record read(Location location) const;
  /// Frees the record's space for reuse.
  void remove(Location location);

 private:
  ScratchFile file_;
  std::uint64_t end_{};                      ///< file size in allocation units
  std::vector<std::vector<Location>> free_;  ///< free lists, indexed by size in allocation units
};

}  // namespace kimberlite::cli
