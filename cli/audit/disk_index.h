// A hash table from digests to numbers, whose memory is limited (disk_array.h). It compares only the first 128 bits of
// a digest. Not thread-safe.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>

#include "cli/audit/disk_array.h"
#include "proto/base/error.h"
#include "proto/crypto/digest.h"

namespace kimberlite::cli {

class DiskIndex {
 public:
  [[nodiscard]] std::optional<std::uint64_t> find(const Digest& digest) const;
  /// Stores the value, and returns the one that it replaces. Fails with STORE_IO.
  Result<std::optional<std::uint64_t>> exchange(const Digest& digest, std::uint64_t value);

 private:
  static constexpr std::size_t kBucketEntriesMax = 42;  // fills 1 KiB
  using Key = std::array<std::uint64_t, 2>;
  struct Bucket {
    std::uint64_t count;
    std::array<Key, kBucketEntriesMax> keys;
    std::array<std::uint64_t, kBucketEntriesMax> values;

    /// Returns `count` if the key is absent.
    [[nodiscard]] std::size_t position_of(const Key& key) const;
  };

  static Key key_of(const Digest& digest);
  /// Returns the key's bucket in a table of `buckets` buckets.
  static std::uint64_t bucket_of(const Key& key, std::uint64_t buckets);
  Result<void> split_next_bucket();

  DiskArray<Bucket> buckets_;
};

}  // namespace kimberlite::cli
