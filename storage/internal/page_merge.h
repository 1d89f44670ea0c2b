// The RocksDB merge operator that applies changed slots to a stored map page, so that a commit need not write whole
// pages. Thread-safe: has no state.
#pragma once

#include <rocksdb/merge_operator.h>

#include <string>

namespace kimberlite::storage {

class PageMerge final : public rocksdb::AssociativeMergeOperator {
 public:
  /// Returns false, which RocksDB reports as corruption, if either value is not a valid page encoding.
  bool Merge(const rocksdb::Slice& key, const rocksdb::Slice* existing, const rocksdb::Slice& slots,
             std::string* result, rocksdb::Logger* logger) const override;
  [[nodiscard]] const char* Name() const override { return "kimberlite.PageMerge"; }
};

}  // namespace kimberlite::storage
