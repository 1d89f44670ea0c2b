// Tests disk corruption. A flipped bit in a table or the write-ahead log is either reported or loses only the newest
// whole commits, and a read never returns wrong data. A read that cannot return an error aborts the process.
#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>
#include <iterator>

#include "storage/internal/database.h"
#include "storage/store.h"
#include "tests/unit/storage/test_chain.h"
#include "tests/world/must.h"

namespace kimberlite::storage {
namespace {

using testing::ChainBuilder;
using testing::kNoLimit;
using testing::TemporaryFolder;
using testing::test_options;

constexpr int kCommits = 12;
constexpr std::size_t kLogBlockBytes = 32 * 1024;  // block size of RocksDB's log

std::string read_file(const std::filesystem::path& path) {
  std::ifstream in(path, std::ios::binary);
  return {std::istreambuf_iterator<char>(in), {}};
}

void write_file(const std::filesystem::path& path, const std::string& bytes) {
  std::ofstream(path, std::ios::binary | std::ios::trunc) << bytes;
}

class DamageTest : public ::testing::Test {
 protected:
  void SetUp() override {
    auto store = test::must(Store::open(test_options(sound())));
    ChainBuilder chain((*store)->snapshot());
    for (int number = 0; number < kCommits; ++number) {
      const FinalBlock block = chain.next(20, {{"key/" + std::to_string(number), std::string(6000, 'v')}});
      ASSERT_TRUE((*store)->commit({&block, 1}, "finalization"));
      sizes_.push_back(block.header.log_size().value);
    }
    leaves_ = chain.leaves();
  }

  [[nodiscard]] std::filesystem::path sound() const { return folder_.path() / "sound"; }
  [[nodiscard]] std::filesystem::path damaged() const { return folder_.path() / "damaged"; }

  // Copies the intact store and flips one bit in one file of the copy.
  void damage(const std::string& file, std::size_t byte) {
    std::string bytes = read_file(sound() / file);
    bytes[byte] = static_cast<char>(bytes[byte] ^ 0x10);
    damage(file, bytes);
  }

  // Copies the intact store and replaces the content of one file of the copy.
  void damage(const std::string& file, const std::string& bytes) {
    std::filesystem::remove_all(damaged());
    std::filesystem::copy(sound(), damaged());
    write_file(damaged() / file, bytes);
  }

  // Returns the name of the largest write-ahead log, which spans several blocks.
  [[nodiscard]] std::string largest_log() const {
    std::string log;
    for (const auto& entry : std::filesystem::directory_iterator(sound())) {
      const bool larger = log.empty() || entry.file_size() > std::filesystem::file_size(sound() / log);
      if (entry.path().extension() == ".log" && larger) log = entry.path().filename().string();
    }
    EXPECT_GT(std::filesystem::file_size(sound() / log), 2 * kLogBlockBytes);
    return log;
  }

  [[nodiscard]] std::string newest_log() const {
    std::string newest;
    for (const auto& entry : std::filesystem::directory_iterator(sound()))
      if (entry.path().extension() == ".log") newest = std::max(newest, entry.path().filename().string());
    return newest;
  }

  bool commit_next(Store& store) {
    ChainBuilder chain(store.snapshot());
    const FinalBlock block = chain.next(2);
    sizes_.push_back(block.header.log_size().value);
    return store.commit({&block, 1}, "finalization").has_value();
  }

  // Checks that the damaged store lacks its newest `blocks`, and reports that at each open until they are committed
  // again.
  void expect_loss_reported_until_restored(std::uint64_t blocks) {
    SCOPED_TRACE(std::to_string(blocks) + " lost");
    const Height full{sizes_.size()};
    for (std::uint64_t left = blocks; left > 0; --left) {
      const auto store = test::must(Store::open(test_options(damaged())));
      EXPECT_EQ((*store)->snapshot()->tip().height.value, full.value - left);
      EXPECT_EQ((*store)->height_before_loss(), full);
      ChainBuilder chain((*store)->snapshot());
      const FinalBlock block = chain.next(2);
      ASSERT_TRUE((*store)->commit({&block, 1}, "finalization"));
    }
    const auto store = test::must(Store::open(test_options(damaged())));
    EXPECT_EQ((*store)->height_before_loss(), std::nullopt);
  }

  // Opens the damaged store. Returns false if the damage was reported. Fails the test on wrong data or a partial
  // commit.
  bool opens_with_whole_commits() {
    const auto store = Store::open(test_options(damaged()));
    if (!store) {
      EXPECT_EQ(store.error().reason, Reason::STORE_CORRUPT) << store.error().to_string();
      return false;
    }
    const auto snapshot = (*store)->snapshot();
    EXPECT_EQ(std::ranges::count(sizes_, snapshot->tip().log_size.value), 1);
    EXPECT_EQ((*store)->height_before_loss().has_value(), snapshot->tip().log_size.value != sizes_.back())
        << "lost blocks are noticed";
    EXPECT_TRUE(reads_correctly(*snapshot));
    return true;
  }

  // Reads all leaves and hashes. Returns false if damage was reported. Fails the test on wrong data.
  bool reads_correctly(const Snapshot& snapshot) {
    const auto leaves = snapshot.leaves(LogIndex{0}, kNoLimit, kNoLimit);
    if (!leaves) {
      EXPECT_EQ(leaves.error().reason, Reason::STORE_CORRUPT) << leaves.error().to_string();
      return false;
    }
    EXPECT_TRUE(std::equal(leaves->begin(), leaves->end(), leaves_.begin()));
    const auto root = log_root(snapshot.tip().log_size,
                               [&](unsigned level, std::uint64_t index) { return snapshot.log_node(level, index); });
    if (!root) {
      EXPECT_EQ(root.error().reason, Reason::STORE_CORRUPT) << root.error().to_string();
      return false;
    }
    EXPECT_EQ(*root, snapshot.tip().log_root);
    return true;
  }

  // Returns the table files of a family, after reopening the store to flush the write-ahead log.
  std::vector<std::string> tables_of(std::string_view family) {
    EXPECT_TRUE(Store::open(test_options(sound())));
    std::vector<rocksdb::LiveFileMetaData> files;
    {
      const auto database = Database::open(sound(), *rocksdb::Env::Default(), false);
      EXPECT_TRUE(database);
      (*database)->rocks().GetLiveFilesMetaData(&files);
    }
    std::vector<std::string> names;
    for (const auto& file : files)
      if (file.column_family_name == family) names.push_back(file.name.substr(file.name.find_last_of('/') + 1));
    return names;
  }

  // Compacts a family into many small tables on one level, as in a large store, and returns their names.
  std::vector<std::string> small_tables_of(Family family) {
    EXPECT_TRUE(Store::open(test_options(sound())));
    {
      const auto database = Database::open(sound(), *rocksdb::Env::Default(), false);
      EXPECT_TRUE(database);
      rocksdb::ColumnFamilyHandle* handle = (*database)->family(family);
      EXPECT_TRUE((*database)->rocks().SetOptions(handle, {{"target_file_size_base", "1"}}).ok());
      rocksdb::CompactRangeOptions forced;
      forced.bottommost_level_compaction = rocksdb::BottommostLevelCompaction::kForce;
      EXPECT_TRUE((*database)->rocks().CompactRange(forced, handle, nullptr, nullptr).ok());
    }
    return tables_of(kFamilyNames[static_cast<std::size_t>(family)]);
  }

  TemporaryFolder folder_;
  std::vector<std::string> leaves_;
  std::vector<std::uint64_t> sizes_;
};

TEST_F(DamageTest, AFlippedBitInTheWriteAheadLogIsReportedOrCostsWholeCommits) {
  const std::string log = largest_log();
  const std::size_t size = std::filesystem::file_size(sound() / log);
  int reported = 0;
  int opened_shorter = 0;
  for (std::size_t byte = 0; byte < size; byte += 2003) {
    SCOPED_TRACE(byte);
    damage(log, byte);
    ++(opens_with_whole_commits() ? opened_shorter : reported);
  }
  EXPECT_GT(reported, 9 * opened_shorter);
}

TEST_F(DamageTest, AFlippedBitInTheManifestIsReportedOrCostsWholeCommits) {
  for (int start = 0; start < 2; ++start) {
    const auto store = Store::open(test_options(sound()));
    ASSERT_TRUE(store && commit_next(**store));
    ASSERT_TRUE((*store)->set_journal_created(SecretKey::generate().public_key())) << "this call writes table files";
    ASSERT_TRUE(commit_next(**store));
  }
  leaves_ = *(*Store::open(test_options(sound())))->snapshot()->leaves(LogIndex{0}, kNoLimit, kNoLimit);
  std::string manifest = read_file(sound() / "CURRENT");
  manifest.pop_back();
  const std::size_t size = std::filesystem::file_size(sound() / manifest);
  for (std::size_t byte = 0; byte < size; byte += 97) {
    SCOPED_TRACE(std::to_string(byte) + " of " + std::to_string(size));
    damage(manifest, byte);
    opens_with_whole_commits();
  }
}

// Zeroes a byte range, as a power cut does when a file was extended but its new data was not written.
std::string with_zeros(std::string bytes, std::size_t from, std::size_t to) {
  std::fill(bytes.begin() + static_cast<std::ptrdiff_t>(from), bytes.begin() + static_cast<std::ptrdiff_t>(to), '\0');
  return bytes;
}

// An idle node's log ends with an unsynced record, the newest checkpoint. Tearing it must not prevent a restart.
TEST_F(DamageTest, ATornRecordAtTheEndOfTheLogIsCutOff) {
  for (const std::size_t note_bytes : {std::size_t{600}, 3 * kLogBlockBytes}) {
    {
      const auto store = Store::open(test_options(sound()));
      ASSERT_TRUE(store && commit_next(**store) && (*store)->put_checkpoint("an older one"));
      ASSERT_TRUE((*store)->put_checkpoint(std::string(note_bytes, 'c')));
    }
    const std::string log = newest_log();
    const std::string bytes = read_file(sound() / log);
    for (std::size_t kept = 1; kept < note_bytes; kept += note_bytes / 7) {
      SCOPED_TRACE(std::to_string(kept) + " of " + std::to_string(note_bytes));
      damage(log, with_zeros(bytes, bytes.size() - note_bytes + kept, bytes.size()));
      const auto store = test::must(Store::open(test_options(damaged())));
      EXPECT_EQ((*store)->checkpoint(), "an older one");
      EXPECT_EQ((*store)->snapshot()->tip().log_size.value, sizes_.back());
      EXPECT_FALSE((*store)->height_before_loss()) << "no final block was lost";
    }
  }
}

// RocksDB treats zeros between records as the end of a block, and would silently skip the commits there.
TEST_F(DamageTest, ZerosInMiddleOfLogAreReported) {
  {
    const auto store = Store::open(test_options(sound()));
    for (int block = 0; block < 40; ++block) ASSERT_TRUE(store && commit_next(**store));
  }
  const std::string log = newest_log();
  const std::string bytes = read_file(sound() / log);
  constexpr std::size_t kPageBytes = 4096;  // more than the last record has
  for (std::size_t page = 0; page + 2 * kPageBytes < bytes.size(); page += kPageBytes) {
    SCOPED_TRACE(page);
    damage(log, with_zeros(bytes, page, page + kPageBytes));
    const Error store = test::error_of(Store::open(test_options(damaged())));
    EXPECT_EQ(store.reason, Reason::STORE_CORRUPT);
    EXPECT_NE(store.message.text().find("valid records follow"), std::string::npos) << store.to_string();
  }
}

// A corrupted last record looks like a torn one even if it was synced. The store must then report the lost blocks.
TEST_F(DamageTest, LostNewestBlockIsReportedUntilRestored) {
  {
    const auto store = Store::open(test_options(sound()));
    ASSERT_TRUE(store && commit_next(**store) && commit_next(**store));
  }
  const std::string log = newest_log();
  std::string bytes = read_file(sound() / log);
  bytes[bytes.size() - 10] ^= 1;
  damage(log, bytes);
  expect_loss_reported_until_restored(1);
  damage(log, "");
  expect_loss_reported_until_restored(2);
  damage(log, "");
  std::filesystem::remove(damaged() / log);
  expect_loss_reported_until_restored(2);
}

// The "retired" and "journal created" flags of a key must survive the loss of the newest write-ahead log.
TEST_F(DamageTest, KeyFlagsSurviveLossOfNewestLog) {
  const PublicKey key = SecretKey::generate().public_key();
  {
    const auto store = Store::open(test_options(sound()));
    ASSERT_TRUE(store && (*store)->set_journal_created(key) && (*store)->retire_key(key) && commit_next(**store));
  }
  const std::string log = newest_log();
  damage(log, "");
  std::filesystem::remove(damaged() / log);
  const auto store = test::must(Store::open(test_options(damaged())));
  EXPECT_TRUE((*store)->height_before_loss());
  EXPECT_TRUE((*store)->journal_created(key));
  EXPECT_TRUE((*store)->key_retired(key));
}

TEST_F(DamageTest, MisdirectedLogWriteIsReportedOrCostsWholeCommits) {
  const std::string log = largest_log();
  const std::string bytes = read_file(sound() / log);
  for (const std::size_t stray_bytes : {std::size_t{4096}, kLogBlockBytes}) {
    const std::size_t places = bytes.size() / stray_bytes;
    for (std::size_t place = 0; place < places * places; place += stray_bytes == kLogBlockBytes ? 1 : 17) {
      const std::size_t from = place % places;
      const std::size_t to = place / places;
      if (from == to) continue;
      SCOPED_TRACE(std::to_string(stray_bytes) + " bytes from offset " + std::to_string(from) + " at " +
                   std::to_string(to));
      std::string damaged_bytes = bytes;
      damaged_bytes.replace(to * stray_bytes, stray_bytes, bytes, from * stray_bytes, stray_bytes);
      damage(log, damaged_bytes);
      opens_with_whole_commits();
    }
  }
}

TEST_F(DamageTest, AFlippedBitInALogTableIsReported) {
  int reported = 0;
  for (const std::string_view family : {"leaves", "tiles"}) {
    const std::vector<std::string> tables = tables_of(family);
    ASSERT_EQ(tables.size(), 1U);
    const std::size_t size = std::filesystem::file_size(sound() / tables[0]);
    for (std::size_t byte = 0; byte < size; byte += size / 16) {
      damage(tables[0], byte);
      const auto store = Store::open(test_options(damaged()));
      if (!store) {
        EXPECT_EQ(store.error().reason, Reason::STORE_CORRUPT) << store.error().to_string();
        ++reported;
      } else {
        EXPECT_EQ((*store)->statistics().damage, "") << "the damaged part has not been read yet";
        const bool right = reads_correctly(*(*store)->snapshot());
        EXPECT_EQ((*store)->statistics().damage.empty(), right);
        if (!right) ++reported;
      }
    }
  }
  EXPECT_GT(reported, 20) << "all damage is reported, except in properties that are never read";
}

using DamageDeathTest = DamageTest;

TEST_F(DamageDeathTest, AReadThatCannotReportStopsTheProcess) {
  const std::vector<std::string> tables = tables_of("state");
  ASSERT_EQ(tables.size(), 1U);
  damage(tables[0], 100);  // in the first block of values
  const auto store = test::must(Store::open(test_options(damaged())));
  const auto snapshot = (*store)->snapshot();
  EXPECT_DEATH(static_cast<void>(snapshot->get("genesis/a")), "STORE_CORRUPT");
  EXPECT_DEATH(static_cast<void>(snapshot->list("", "", 10)), "STORE_CORRUPT");
}

// A plain RocksDB iterator treats a damaged first block of a later table as the end of the data, which would truncate a
// listing without an error.
TEST_F(DamageTest, ScanReportsDamagedTable) {
  for (const Family family : {Family::kState, Family::kLeaves}) {
    const std::vector<std::string> tables = small_tables_of(family);
    ASSERT_GT(tables.size(), 1U);
    for (const std::string& table : tables) {
      SCOPED_TRACE(table);
      damage(table, 10);
      const auto database = test::must(Database::open(damaged(), *rocksdb::Env::Default(), false));
      const auto scanned = (*database)->scan({}, family, {}, [](auto, auto) { return true; });
      ASSERT_FALSE(scanned);
      EXPECT_EQ(scanned.error().reason, Reason::STORE_CORRUPT) << scanned.error().to_string();
    }
  }
}

TEST_F(DamageDeathTest, ListOfDamagedStateAborts) {
  damage(small_tables_of(Family::kState).at(1), 10);
  const auto store = test::must(Store::open(test_options(damaged())));
  EXPECT_DEATH(static_cast<void>((*store)->snapshot()->list("", "", kNoLimit)), "STORE_CORRUPT");
}

TEST_F(DamageTest, ALostTableIsReported) {
  ASSERT_FALSE(tables_of("leaves").empty());
  const std::string table = tables_of("leaves").front();
  std::filesystem::remove(sound() / table);
  EXPECT_EQ(Store::open(test_options(sound())).error().reason, Reason::STORE_CORRUPT);
}

}  // namespace
}  // namespace kimberlite::storage
