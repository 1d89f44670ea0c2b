// Tests state snapshots and imports: chunks verify against the root, forged data is rejected, an import resumes after
// an interruption at any step, and the result equals the source store. Does not simulate power cuts with a fake disk;
// an import that lost unsynced writes resumes from what RocksDB kept, as after a kill.
#include "storage/store_import.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>

#include "storage/internal/database.h"
#include "storage/internal/records.h"
#include "storage/state_chunks.h"
#include "storage/state_snapshot.h"
#include "tests/unit/storage/test_chain.h"
#include "tests/world/must.h"

namespace kimberlite::storage::testing {
namespace {

constexpr std::size_t kSmallChunk = 64;  // gives a small state up to about 4,096 chunks
constexpr std::uint64_t kBlocks = 40;

StateChanges changes_of(std::uint64_t block) {
  StateChanges changes;
  for (std::uint64_t i = 0; i < 25; ++i)
    changes["certificate/" + std::to_string(block % 7) + "-" + std::to_string(i * block)] =
        "value " + std::to_string(block * i);
  return changes;
}

class StoreImportTest : public ::testing::Test {
 protected:
  void SetUp() override {
    store = *Store::open(test_options(folder.path() / "source"));
    ChainBuilder chain(store->snapshot());
    for (std::uint64_t block = 1; block <= kBlocks; ++block) {
      const FinalBlock next = chain.next(block % 4, changes_of(block));
      ASSERT_TRUE(store->commit({&next, 1}, "finalization " + std::to_string(block)));
    }
    leaves = chain.leaves();
    source = store->snapshot();
    snapshot = *StateSnapshot::take(folder.path() / "snapshots", *source, store->finalization(), kSmallChunk);
    ASSERT_GE(snapshot->manifest().depth, 2U);
  }

  [[nodiscard]] std::unique_ptr<StoreImport> open_import() const {
    auto import = StoreImport::open(test_options(folder.path() / "store"));
    EXPECT_TRUE(import) << (import ? "" : import.error().to_string());
    return import ? *std::move(import) : nullptr;
  }
  void expect_same_as_source(const Store& made) const {
    const auto other = made.snapshot();
    EXPECT_EQ(other->tip().block, source->tip().block);
    EXPECT_EQ(other->tip().log_root, source->tip().log_root);
    EXPECT_EQ(other->tip().state_root, source->tip().state_root);
    EXPECT_EQ(made.finalization(), store->finalization());
    EXPECT_EQ(other->log_range().peaks(), source->log_range().peaks());
    EXPECT_EQ(*other->leaves(LogIndex{}, leaves.size(), 1U << 30U), leaves);
    const auto here = source->list("", "", 10'000);
    const auto there = other->list("", "", 10'000);
    ASSERT_EQ(there.size(), here.size());
    for (std::size_t i = 0; i < here.size(); ++i) {
      EXPECT_EQ(there[i].key, here[i].key);
      EXPECT_EQ(there[i].value, here[i].value);
      const auto proof = prove_state(*other, here[i].key);
      EXPECT_TRUE(verify_state_map(source->state_root(), here[i].key, here[i].value, proof));
    }
    for (std::uint64_t number = 0; number < leaves.size() - kBlocks; ++number) {
      const auto found = test::must(other->find_envelope(envelope_id_of(number)));
      EXPECT_EQ(found->index, source->find_envelope(envelope_id_of(number))->index);
      EXPECT_EQ(found->height, source->find_envelope(envelope_id_of(number))->height);
    }
    for (std::uint64_t height = 1; height <= kBlocks; ++height)
      EXPECT_EQ(other->record_leaf(Height{height}), source->record_leaf(Height{height}));
    EXPECT_EQ(*other->tile(0, 0, 50), *source->tile(0, 0, 50));
  }

  TemporaryFolder folder;
  std::unique_ptr<Store> store;
  std::shared_ptr<const Snapshot> source;
  std::vector<std::string> leaves;
  std::shared_ptr<const StateSnapshot> snapshot;
};

TEST_F(StoreImportTest, ReproducesSourceStore) {
  auto import = open_import();
  ASSERT_TRUE(import->begin(snapshot->manifest()));
  auto missing = import->missing();
  std::ranges::reverse(missing);
  for (const std::uint32_t chunk : missing) ASSERT_TRUE(import->put_chunk(chunk, *snapshot->chunk(chunk)));
  ASSERT_TRUE(import->append(leaves));
  const std::vector<std::string> links = {"how epoch 1 ended"};
  ASSERT_TRUE(import->finish(links));
  import.reset();
  auto made = test::must(Store::open(test_options(folder.path() / "store")));
  expect_same_as_source(**made);
  EXPECT_EQ((*made)->snapshot()->epoch_link(Epoch{1}), links.front());
  // The imported store must also produce the same next block as the source.
  ChainBuilder here(source);
  ChainBuilder there((*made)->snapshot());
  const FinalBlock next = here.next(3, changes_of(99));
  const FinalBlock same = there.next(3, changes_of(99));
  EXPECT_EQ(next.record_leaf, same.record_leaf);
  EXPECT_TRUE((*made)->commit({&same, 1}, "finalization"));
}

TEST_F(StoreImportTest, ResumesAfterInterruptionAtEveryStep) {
  constexpr std::size_t kLeavesAStep = 7;
  constexpr std::size_t kChunksAStep = 300;
  std::size_t steps = 0;
  while (true) {
    auto import = open_import();  // reopens the import as if the process had been killed
    if (!import->manifest()) {
      ASSERT_TRUE(import->begin(snapshot->manifest()));
    } else if (import->log_size().value < leaves.size()) {
      EXPECT_EQ(*import->manifest(), snapshot->manifest());
      const auto from = leaves.begin() + static_cast<std::ptrdiff_t>(import->log_size().value);
      const auto count = std::min<std::ptrdiff_t>(kLeavesAStep, leaves.end() - from);
      ASSERT_TRUE(import->append(std::vector(from, from + count)));
    } else if (auto missing = import->missing(); !missing.empty()) {
      missing.resize(std::min(missing.size(), kChunksAStep));
      for (const std::uint32_t chunk : missing) ASSERT_TRUE(import->put_chunk(chunk, *snapshot->chunk(chunk)));
    } else {
      EXPECT_FALSE(store_exists(folder.path() / "store")) << "the folder is renamed only when the import is complete";
      ASSERT_TRUE(import->finish({}));
      break;
    }
    ++steps;
  }
  EXPECT_GT(steps, 10U);
  auto made = test::must(Store::open(test_options(folder.path() / "store")));
  expect_same_as_source(**made);
}

// An import does not sync its writes, so a power cut can lose any page of its write-ahead log.
TEST_F(StoreImportTest, ResumesAfterLostLogPage) {
  constexpr std::size_t kPageBytes = 4096;
  constexpr std::size_t kPagesApart = 9;
  const auto finish = [this](StoreImport& import) {
    ASSERT_TRUE(import.begin(snapshot->manifest())) << "begin() is repeated in case its record was lost";
    ASSERT_TRUE(import.append(
        std::vector(leaves.begin() + static_cast<std::ptrdiff_t>(import.log_size().value), leaves.end())));
    for (const std::uint32_t chunk : import.missing()) ASSERT_TRUE(import.put_chunk(chunk, *snapshot->chunk(chunk)));
  };
  finish(*open_import());
  const auto sound = folder.path() / "sound";
  std::filesystem::rename(folder.path() / "store.import", sound);
  std::filesystem::path log;
  for (const auto& file : std::filesystem::directory_iterator(sound))
    if (file.path().extension() == ".log") log = std::max(log, file.path());
  const std::size_t pages = std::filesystem::file_size(log) / kPageBytes;
  ASSERT_GT(pages, 2 * kPagesApart);
  for (std::size_t page = 0; page < pages; page += kPagesApart) {
    SCOPED_TRACE("page " + std::to_string(page) + " of " + std::to_string(pages));
    std::filesystem::remove_all(folder.path() / "store");
    std::filesystem::copy(sound, folder.path() / "store.import");
    {
      std::fstream file(folder.path() / "store.import" / log.filename(),
                        std::ios::in | std::ios::out | std::ios::binary);
      file.seekp(static_cast<std::streamoff>(page * kPageBytes));
      file << std::string(kPageBytes, '\0');
    }
    auto import = open_import();
    ASSERT_NE(import, nullptr);
    finish(*import);
    ASSERT_TRUE(import->finish({}));
    const auto made = test::must(Store::open(test_options(folder.path() / "store")));
    expect_same_as_source(**made);
  }
}

// Simulates a crash between the last sync and the rename.
TEST_F(StoreImportTest, CompleteImportIsRenamedOnOpen) {
  auto import = open_import();
  ASSERT_TRUE(import->begin(snapshot->manifest()));
  for (const std::uint32_t chunk : import->missing()) ASSERT_TRUE(import->put_chunk(chunk, *snapshot->chunk(chunk)));
  ASSERT_TRUE(import->append(leaves));
  ASSERT_TRUE(import->finish({}));
  import.reset();
  std::filesystem::rename(folder.path() / "store", folder.path() / "store.import");
  EXPECT_EQ(open_import(), nullptr);
  ASSERT_TRUE(store_exists(folder.path() / "store"));
  auto made = test::must(Store::open(test_options(folder.path() / "store")));
  expect_same_as_source(**made);
}

TEST_F(StoreImportTest, AbandonedImportIsDropped) {
  auto import = open_import();
  ASSERT_TRUE(import->begin(snapshot->manifest()));
  ASSERT_TRUE(import->append(leaves));
  import.reset();
  const auto made = test::must(Store::open(test_options(folder.path() / "store")));
  EXPECT_TRUE(drop_import(folder.path() / "store"));
  EXPECT_FALSE(drop_import(folder.path() / "store"));
  EXPECT_EQ(std::ranges::distance(std::filesystem::directory_iterator(folder.path())), 3)
      << "only the source, the snapshots and the new store remain";
}

TEST_F(StoreImportTest, AnotherSnapshotKeepsTheLogAndDropsTheChunks) {
  auto import = open_import();
  ASSERT_TRUE(import->begin(snapshot->manifest()));
  for (const std::uint32_t chunk : import->missing()) ASSERT_TRUE(import->put_chunk(chunk, *snapshot->chunk(chunk)));
  ASSERT_TRUE(import->append(std::vector(leaves.begin(), leaves.begin() + 11)));
  ChainBuilder chain(source);
  const FinalBlock next = chain.next(2, changes_of(41));
  ASSERT_TRUE(store->commit({&next, 1}, "finalization 41"));
  source = store->snapshot();
  std::ranges::move(chain.leaves(), std::back_inserter(leaves));
  const auto later = *StateSnapshot::take(folder.path() / "snapshots", *source, store->finalization());
  EXPECT_EQ(later->manifest().depth, 0U) << "a small state fits in one chunk of the default size";
  ASSERT_TRUE(import->begin(later->manifest()));
  EXPECT_EQ(import->missing().size(), 1U);
  EXPECT_EQ(import->log_size().value, 11U);
  ASSERT_TRUE(import->put_chunk(0, *later->chunk(0)));
  ASSERT_TRUE(import->append(std::vector(leaves.begin() + 11, leaves.end())));
  ASSERT_TRUE(import->finish({}));
  auto made = test::must(Store::open(test_options(folder.path() / "store")));
  EXPECT_EQ((*made)->snapshot()->tip().state_root, source->tip().state_root);
  EXPECT_EQ((*made)->snapshot()->list("", "", 10'000).size(), source->list("", "", 10'000).size());
}

// Leaves after the snapshot's block must not end up in the store.
TEST_F(StoreImportTest, SnapshotOlderThanLogRestartsLog) {
  ChainBuilder chain(source);
  const FinalBlock next = chain.next(2, changes_of(kBlocks + 1));
  auto import = open_import();
  ASSERT_TRUE(import->begin({next.record_leaf, "finalization 41", 0, ChunkTop::from_state(*next.state, 0).encode()}));
  ASSERT_TRUE(import->append(leaves));
  ASSERT_TRUE(import->append(chain.leaves()));
  ASSERT_TRUE(import->begin(snapshot->manifest()));
  EXPECT_EQ(import->log_size().value, 0U);
  import.reset();
  import = open_import();
  EXPECT_EQ(*import->manifest(), snapshot->manifest());
  EXPECT_EQ(import->log_size().value, 0U);
  EXPECT_EQ(import->missing().size(), chunk_count(snapshot->manifest().depth));
  for (const std::uint32_t chunk : import->missing()) ASSERT_TRUE(import->put_chunk(chunk, *snapshot->chunk(chunk)));
  ASSERT_TRUE(import->append(leaves));
  ASSERT_TRUE(import->finish({}));
  import.reset();
  auto made = test::must(Store::open(test_options(folder.path() / "store")));
  expect_same_as_source(**made);
  EXPECT_FALSE((*made)->snapshot()->record_leaf(next.header.height));
  EXPECT_FALSE((*made)->snapshot()->height_of(block_digest(next.record_leaf)));
  for (const Digest& id : next.envelope_ids) EXPECT_FALSE((*made)->snapshot()->find_envelope(id));
}

// Simulates a crash after one snapshot's progress records were deleted and before the next snapshot was selected.
TEST_F(StoreImportTest, DataWithoutProgressRecordIsCleared) {
  ChainBuilder chain(source);
  const FinalBlock next = chain.next(2, {{"of another snapshot", "value"}});
  {
    auto import = open_import();
    ASSERT_TRUE(import->begin({next.record_leaf, "finalization 41", 0, ChunkTop::from_state(*next.state, 0).encode()}));
    StateChanges state = next.state->changes();
    for (const StateItem& item : source->list("", "", kNoLimit)) state.emplace(item.key, item.value);
    std::vector<StateItem> items;
    for (const auto& [key, value] : state) items.push_back({key, value});
    ASSERT_TRUE(import->put_chunk(0, items));
    ASSERT_TRUE(import->append(leaves));
    ASSERT_TRUE(import->append(chain.leaves()));
  }
  {
    const auto database = *Database::open(folder.path() / "store.import", *rocksdb::Env::Default(), false);
    for (const std::string& key :
         std::vector<std::string>{"import-manifest", "import-log", "import-chunk-" + encode_number(0)}) {
      ASSERT_TRUE(*database->get({}, Family::kMeta, key)) << key;
      ASSERT_TRUE(database->rocks().Delete({}, database->family(Family::kMeta), key).ok());
    }
  }
  auto import = open_import();
  EXPECT_EQ(import->manifest(), std::nullopt);
  EXPECT_EQ(import->log_size().value, 0U);
  ASSERT_TRUE(import->begin(snapshot->manifest()));
  for (const std::uint32_t chunk : import->missing()) ASSERT_TRUE(import->put_chunk(chunk, *snapshot->chunk(chunk)));
  ASSERT_TRUE(import->append(leaves));
  ASSERT_TRUE(import->finish({}));
  import.reset();
  const auto made = test::must(Store::open(test_options(folder.path() / "store")));
  expect_same_as_source(**made);
  EXPECT_FALSE((*made)->snapshot()->record_leaf(next.header.height));
}

// The imported log ends exactly at the new snapshot's block.
TEST_F(StoreImportTest, ASnapshotAtTheEndOfTheLogKeepsTheLog) {
  auto import = open_import();
  ASSERT_TRUE(
      import->begin({snapshot->manifest().record_leaf, "another", 0, ChunkTop::from_state(*source, 0).encode()}));
  ASSERT_TRUE(import->append(leaves));
  ASSERT_TRUE(import->begin(snapshot->manifest()));
  EXPECT_EQ(import->log_size().value, leaves.size());
}

TEST_F(StoreImportTest, RefusesForgedChunkWithoutWriting) {
  auto import = open_import();
  ASSERT_TRUE(import->begin(snapshot->manifest()));
  std::size_t rejected = 0;
  for (const std::uint32_t chunk : import->missing()) {
    const auto good = *snapshot->chunk(chunk);
    std::vector<std::vector<StateItem>> corrupted;
    corrupted.push_back(good);
    corrupted.back().push_back({"invented", "x"});
    if (!good.empty()) {
      corrupted.push_back(good);
      corrupted.back().front().value += "!";
      corrupted.push_back(good);
      corrupted.back().pop_back();
      corrupted.push_back(good);
      corrupted.back().push_back(good.front());
    }
    for (const auto& items : corrupted) {
      EXPECT_EQ(test::error_of(import->put_chunk(chunk, items)).reason, Reason::PROOF_INVALID);
      ++rejected;
    }
  }
  EXPECT_GT(rejected, 500U);
  EXPECT_EQ(import->missing().size(), chunk_count(snapshot->manifest().depth));
  EXPECT_EQ(import->put_chunk(chunk_count(snapshot->manifest().depth), {}).error().reason, Reason::FIELD_OUT_OF_RANGE);
}

TEST_F(StoreImportTest, RefusesForgedTopPages) {
  const SnapshotManifest& good = snapshot->manifest();
  const Digest root = snapshot->header().state_root;
  ASSERT_TRUE(ChunkTop::decode(good.depth, root, good.top));
  for (std::size_t page = 0; page < good.top.size(); ++page) {
    auto altered = good.top;
    altered[page].back() = static_cast<char>(altered[page].back() ^ 1);
    EXPECT_FALSE(ChunkTop::decode(good.depth, root, altered));
  }
  auto shortened = good.top;
  shortened.pop_back();
  EXPECT_EQ(ChunkTop::decode(good.depth, root, shortened).error().reason, Reason::PROOF_TRUNCATED);
  auto lengthened = good.top;
  lengthened.push_back(good.top.back());
  EXPECT_EQ(ChunkTop::decode(good.depth, root, lengthened).error().reason, Reason::MALFORMED);
  EXPECT_EQ(ChunkTop::decode(kChunkDepthMax + 1, root, good.top).error().reason, Reason::FIELD_OUT_OF_RANGE);
}

// A page with a single leaf has the same hash as the leaf, so substituting it gives the right root but an invalid tree.
TEST(ChunkTop, APageOfOneLeafIsRefused) {
  const MapLeaf first(map_path("a"), map_value_digest("1"));
  std::string other = "b";
  // find a key in the sibling slot
  while (path_nibble(map_path(other), 0) != (path_nibble(first.path, 0) ^ 1U)) other += "b";
  const MapLeaf second(map_path(other), map_value_digest("2"));
  MapPage honest;
  honest.set_leaf(path_nibble(first.path, 0), first);
  honest.set_leaf(path_nibble(second.path, 0), second);
  const Digest root = honest.hash();
  ASSERT_TRUE(ChunkTop::decode(2, root, std::vector{honest.encode()}));
  MapPage top;
  top.set_node(path_nibble(first.path, 0), first.hash);
  top.set_leaf(path_nibble(second.path, 0), second);
  ASSERT_EQ(top.hash(), root);
  MapPage below;
  below.set_leaf(path_nibble(first.path, 1), first);
  EXPECT_EQ(test::error_of(ChunkTop::decode(2, root, std::vector{top.encode(), below.encode()})).reason,
            Reason::PROOF_INVALID);
  // The same applies when the single-leaf page would be the chunk's root page.
  const auto shallow = test::must(ChunkTop::decode(1, root, std::vector{top.encode()}));
  EXPECT_FALSE(shallow->check(path_nibble(first.path, 0), std::vector<StateItem>{{"a", "1"}}));
}

// A lone leaf gives the same hash in any slot of its range. If it were moved, both chunks would verify as empty, and a
// joining node would lose the leaf.
TEST(ChunkTop, LeafInWrongSlotIsRefused) {
  const MapLeaf leaf(map_path("a"), map_value_digest("1"));
  const unsigned slot = path_nibble(leaf.path, 0);
  MapPage honest;
  honest.set_leaf(slot, leaf);
  std::string other = "b";
  while ((path_nibble(map_path(other), 0) ^ slot) < 8) other += "b";  // find a key in the other half
  const MapLeaf far(map_path(other), map_value_digest("2"));
  honest.set_leaf(path_nibble(far.path, 0), far);
  const Digest root = honest.hash();
  ASSERT_TRUE(ChunkTop::decode(1, root, std::vector{honest.encode()}));
  MapPage moved;
  moved.set_leaf(slot ^ 1U, leaf);
  moved.set_leaf(path_nibble(far.path, 0), far);
  ASSERT_EQ(moved.hash(), root);
  EXPECT_EQ(test::error_of(ChunkTop::decode(1, root, std::vector{moved.encode()})).reason, Reason::PROOF_INVALID);
}

TEST_F(StoreImportTest, RefusesInvalidOrOutOfOrderLeaves) {
  auto import = open_import();
  ASSERT_TRUE(import->begin(snapshot->manifest()));
  EXPECT_EQ(import->append(std::vector<std::string>{"no leaf"}).error().reason, Reason::LEAF_ALTERED);
  const auto second = source->record_leaf(Height{2});
  EXPECT_EQ(import->append(std::vector{*second}).error().reason, Reason::LEAF_ALTERED);
  EXPECT_EQ(import->log_size().value, 0U);
}

TEST_F(StoreImportTest, CorruptChunkIsNotServed) {
  const auto files = folder.path() / "snapshots";
  std::filesystem::path victim;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(files))
    if (entry.is_regular_file() && entry.path().filename() != "manifest") victim = entry.path();
  std::fstream stream(victim, std::ios::in | std::ios::out | std::ios::binary);
  stream.seekp(-1, std::ios::end);
  stream.put('~');
  stream.close();
  const auto chunk = static_cast<std::uint32_t>(std::stoul(victim.filename().string()));
  EXPECT_EQ(snapshot->chunk(chunk).error().reason, Reason::STORE_CORRUPT);
}

TEST_F(StoreImportTest, FindsNewestCompleteSnapshot) {
  const auto files = folder.path() / "snapshots";
  std::filesystem::create_directories(files / "99999999999999999999.new");
  const auto found = StateSnapshot::newest(files);
  ASSERT_NE(found, nullptr);
  EXPECT_EQ(found->manifest(), snapshot->manifest());
  EXPECT_FALSE(std::filesystem::exists(files / "99999999999999999999.new")) << "an incomplete snapshot is removed";
  EXPECT_EQ(StateSnapshot::newest(folder.path() / "nothing"), nullptr);
}

}  // namespace
}  // namespace kimberlite::storage::testing
