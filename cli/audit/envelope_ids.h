// The set of all envelope ids in a log, for detecting duplicates. Its memory does not grow with their number.
// Not thread-safe.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "cli/audit/disk_index.h"
#include "cli/audit/scratch_file.h"
#include "proto/base/error.h"
#include "proto/crypto/digest.h"

namespace kimberlite::cli {

class EnvelopeIds {
 public:
  /// Adds the id. Returns false if the set already contains it. Fails with STORE_IO.
  Result<bool> add(const Digest& id);
  /// Calls `visit` for each id in insertion order.
  void for_each(const std::function<void(const Digest& id)>& visit) const;
  [[nodiscard]] std::uint64_t count() const { return written_ + unwritten_.size() / Digest::kSize; }

 private:
  [[nodiscard]] bool contains(const Digest& id) const;

  DiskIndex prefixes_;
  ScratchFile file_;
  std::uint64_t written_{};  ///< number of ids in the file
  std::string unwritten_;    ///< buffered ids that are not in the file yet
};

}  // namespace kimberlite::cli
