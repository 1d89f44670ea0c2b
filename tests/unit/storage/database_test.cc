// Tests the RocksDB settings that keep a very large store readable. Other settings are tested through the store, and
// speed in tests/bench.
#include "storage/internal/database.h"

#include <gtest/gtest.h>
#include <rocksdb/perf_context.h>
#include <rocksdb/write_batch.h>

#include <string>

#include "storage/internal/records.h"
#include "tests/unit/storage/test_chain.h"

namespace kimberlite::storage {
namespace {

// Enough keys that an unpartitioned filter would not fit in one shard of the block cache.
constexpr std::uint64_t kManyKeys = 1'200'000;
constexpr std::uint64_t kKeysOfABatch = 10'000;
constexpr std::uint64_t kLookups = 200;

void fill_one_table(const Database& database, Family family) {
  rocksdb::WriteOptions unlogged;
  unlogged.disableWAL = true;
  for (std::uint64_t first = 0; first < kManyKeys; first += kKeysOfABatch) {
    rocksdb::WriteBatch batch;
    for (std::uint64_t number = first; number < first + kKeysOfABatch; ++number)
      ASSERT_TRUE(batch.Put(database.family(family), slice(encode_number(number)), "value").ok());
    ASSERT_TRUE(database.rocks().Write(unlogged, &batch).ok());
  }
  rocksdb::CompactRangeOptions into_one;
  into_one.bottommost_level_compaction = rocksdb::BottommostLevelCompaction::kForce;
  ASSERT_TRUE(database.rocks().CompactRange(into_one, database.family(family), nullptr, nullptr).ok());
}

// Looks up present keys and absent keys (which only the filter rules out), and returns the number of blocks read from
// disk.
std::uint64_t blocks_read(const Database& database, Family family) {
  rocksdb::get_perf_context()->Reset();
  for (std::uint64_t lookup = 0; lookup < kLookups; ++lookup) {
    const std::string present = encode_number(lookup * (kManyKeys / kLookups));
    EXPECT_TRUE(database.get({}, family, present)->has_value());
    EXPECT_FALSE(database.get({}, family, present + "absent")->has_value());
  }
  return rocksdb::get_perf_context()->block_read_count;
}

// An unpartitioned filter would be larger than a cache shard, and so be read and checksummed again for every lookup.
// That stalls a network with a million certificates.
TEST(Database, LookupsInALargeTableReadNothingTwice) {
  const testing::TemporaryFolder folder;
  const auto database = Database::open(folder.path(), *rocksdb::Env::Default(), true);
  ASSERT_TRUE(database) << database.error().to_string();
  for (const Family family : {Family::kState, Family::kEnvelopes}) {
    fill_one_table(**database, family);
    rocksdb::SetPerfLevel(rocksdb::PerfLevel::kEnableCount);
    EXPECT_GT(blocks_read(**database, family), 0U) << "the cache is still empty";
    EXPECT_EQ(blocks_read(**database, family), 0U) << kFamilyNames[static_cast<std::size_t>(family)];
    rocksdb::SetPerfLevel(rocksdb::PerfLevel::kDisable);
  }
}

}  // namespace
}  // namespace kimberlite::storage
