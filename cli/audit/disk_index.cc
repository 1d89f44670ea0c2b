// Linear hashing (Litwin, 1980) without overflow pages: buckets are split in order until a full one has room.
#include "cli/audit/disk_index.h"

#include <absl/hash/hash.h>

#include <algorithm>
#include <bit>
#include <cstring>

namespace kimberlite::cli {

std::size_t DiskIndex::Bucket::position_of(const Key& key) const {
  return static_cast<std::size_t>(std::find(keys.data(), keys.data() + count, key) - keys.data());
}

DiskIndex::Key DiskIndex::key_of(const Digest& digest) {
  Key key{};
  std::memcpy(key.data(), digest.bytes.data(), sizeof key);
  return key;
}

// Abseil's hash differs in each process, so a participant cannot search for digests that all fall into one bucket.
std::uint64_t DiskIndex::bucket_of(const Key& key, std::uint64_t buckets) {
  const std::uint64_t half = std::bit_floor(buckets);
  const std::uint64_t bucket = absl::HashOf(key[0], key[1]) & (2 * half - 1);
  return bucket < buckets ? bucket : bucket - half;
}

std::optional<std::uint64_t> DiskIndex::find(const Digest& digest) const {
  const Key key = key_of(digest);
  const Bucket bucket = buckets_.get(bucket_of(key, buckets_.size()));
  const std::size_t at = bucket.position_of(key);
  return at < bucket.count ? std::optional(bucket.values[at]) : std::nullopt;
}

Result<std::optional<std::uint64_t>> DiskIndex::exchange(const Digest& digest, std::uint64_t value) {
  const Key key = key_of(digest);
  Bucket bucket = buckets_.get(bucket_of(key, buckets_.size()));
  std::size_t at = bucket.position_of(key);
  while (at == kBucketEntriesMax) {
    TRY(split_next_bucket());
    bucket = buckets_.get(bucket_of(key, buckets_.size()));
    at = bucket.count;
  }
  const auto replaced = at < bucket.count ? std::optional(bucket.values[at]) : std::nullopt;
  if (!replaced) ++bucket.count;
  bucket.keys[at] = key;
  bucket.values[at] = value;
  TRY(buckets_.set(bucket_of(key, buckets_.size()), bucket));
  return replaced;
}

Result<void> DiskIndex::split_next_bucket() {
  const std::uint64_t number = buckets_.size() - std::bit_floor(buckets_.size());
  const Bucket whole = buckets_.get(number);
  Bucket kept{};
  Bucket moved{};
  for (std::size_t at = 0; at < whole.count; ++at) {
    Bucket& part = bucket_of(whole.keys[at], buckets_.size() + 1) == number ? kept : moved;
    part.keys[part.count] = whole.keys[at];
    part.values[part.count++] = whole.values[at];
  }
  TRY(buckets_.push_back(moved));
  return buckets_.set(number, kept);
}

}  // namespace kimberlite::cli
