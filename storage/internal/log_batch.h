// A RocksDB write batch that appends to the log: leaves, tile hashes and the envelope and block indices. Nothing is
// stored until the caller writes the batch. Not thread-safe.
#pragma once

#include <rocksdb/write_batch.h>

#include <string_view>

#include "proto/log/block.h"
#include "storage/internal/database.h"
#include "storage/internal/records.h"

namespace kimberlite::storage {

class LogBatch {
 public:
  /// `record` is the current end of the log.
  LogBatch(const Database& database, TipRecord record);

  void put(Family family, std::string_view key, std::string_view value);
  void remove(Family family, std::string_view key);
  /// Adds a merge operand, which the family's merge operator applies to the stored value.
  void merge(Family family, std::string_view key, std::string_view value);

  /// Appends the leaf of an accepted envelope, and indexes it by `id` as part of the block that follows the current
  /// tip.
  void append_envelope(std::string_view leaf, const Digest& id);
  /// Appends the record leaf of the next block and makes that block the tip. REQUIRES: `header` is the decoded leaf.
  void append_record(std::string_view leaf, const BlockHeader& header);

  /// The end of the log, including everything appended so far.
  [[nodiscard]] const TipRecord& record() const { return record_; }
  [[nodiscard]] rocksdb::WriteBatch& batch() { return batch_; }

 private:
  void append_leaf(std::string_view leaf);

  const Database& database_;
  TipRecord record_;
  rocksdb::WriteBatch batch_;
};

}  // namespace kimberlite::storage
