// A high-water mark of the store's height, kept in a small file next to RocksDB's files. RocksDB opens without an error
// when its newest write-ahead log is lost, and this mark detects the resulting loss of blocks. The mark is written
// after each commit and never synced. After a power cut it may be too low, which hides a loss, but it is never higher
// than a height that was durable. Not thread-safe.
#pragma once

#include <rocksdb/env.h>

#include <filesystem>
#include <memory>

#include "proto/base/error.h"
#include "proto/base/types.h"

namespace kimberlite::storage {

class HeightMark {
 public:
  /// Opens or creates the mark of the store in `directory`. Fails with STORE_IO.
  static Result<HeightMark> open(const std::filesystem::path& directory, rocksdb::Env& env);

  /// The greatest height recorded; 0 if the mark is new or damaged.
  [[nodiscard]] Height reached() const { return reached_; }
  /// Raises the mark to `height`, which must be durable. Does nothing if the mark is already as high. Fails with
  /// STORE_IO.
  Result<void> note(Height height);

 private:
  std::unique_ptr<rocksdb::RandomRWFile> file_;
  Height reached_;
};

}  // namespace kimberlite::storage
