// Simulates a power cut at every step of creating a store and of several commits. After each cut, all acknowledged
// commits must be present, blocks must be whole, the recomputed state root must match the tip, the envelope index must
// be complete, and the store must accept further commits. Does not cover disks that ignore syncs, or directory entries
// that reappear after a rename.
#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>
#include <limits>

#include "storage/internal/database_store.h"
#include "tests/unit/storage/crash_scenario.h"
#include "tests/unit/storage/naive_map.h"

namespace kimberlite::storage {
namespace {

using testing::ChainBuilder;
using testing::Crash;
using testing::Crashes;
using testing::crashes_of_script;
using testing::CrashRound;
using testing::CutWhile;
using testing::ForgetfulEnv;
using testing::TemporaryFolder;
using testing::test_options;

// The expected content of the store after a number of rounds.
struct Expected {
  std::vector<std::string> leaves;
  std::uint64_t envelopes{};
  std::uint64_t height{};
  StateChanges state;
  std::string finalization;
};

std::vector<Expected> expectations(const std::filesystem::path& folder) {
  ForgetfulEnv disk;
  const auto store = open_store(test_options(folder), disk.env());
  EXPECT_TRUE(store);
  ChainBuilder chain((*store)->snapshot());
  std::vector<Expected> after(1);
  after[0].state = test_options(folder).genesis_state;
  for (int number = 0; number < testing::kCrashRounds; ++number) {
    Expected next = after.back();
    const CrashRound round = testing::crash_round(chain, number);
    for (const FinalBlock& block : round.blocks) {
      for (const auto& [key, value] : block.state->changes()) next.state.insert_or_assign(key, value);
      next.height = block.header.height.value;
    }
    next.leaves = chain.leaves();
    next.envelopes = chain.envelopes();
    next.finalization = round.finalization;
    after.push_back(next);
  }
  return after;
}

StateChanges all_values(const Snapshot& snapshot) {
  StateChanges state;
  for (const StateItem& item : snapshot.list("", "", std::numeric_limits<std::size_t>::max()))
    state.emplace(item.key, item.value);
  return state;
}

void expect_whole(const Store& store, const Expected& expected) {
  const auto snapshot = store.snapshot();
  EXPECT_EQ(snapshot->tip().height.value, expected.height);
  EXPECT_EQ(*snapshot->leaves(LogIndex{0}, 1000, std::numeric_limits<std::size_t>::max()), expected.leaves);
  CompactRange range;
  for (const std::string& leaf : expected.leaves) range.append(leaf_hash(leaf));
  EXPECT_EQ(snapshot->tip().log_root, range.root());
  EXPECT_EQ(all_values(*snapshot), expected.state);
  EXPECT_EQ(testing::naive_root(expected.state), snapshot->state_root());
  for (const auto& [key, value] : expected.state)
    EXPECT_TRUE(verify_state_map(snapshot->state_root(), key, value, prove_state(*snapshot, key))) << key;
  for (std::uint64_t number = 0; number < expected.envelopes; ++number) {
    const auto location = snapshot->find_envelope(testing::envelope_id_of(number));
    ASSERT_TRUE(location) << number;
    EXPECT_EQ(expected.leaves[location->index.value], testing::envelope_leaf_of(number));
  }
  EXPECT_FALSE(snapshot->find_envelope(testing::envelope_id_of(expected.envelopes)));
  EXPECT_EQ(store.finalization(), expected.finalization);
}

class CrashTest : public ::testing::Test {
 protected:
  void SetUp() override {
    expected_ = expectations(folder_.path() / "expected");
    ASSERT_EQ(expected_.back().height, 7U);
  }

  [[nodiscard]] std::filesystem::path script_folder() const { return folder_.path() / "script"; }

  // Returns a folder with the files that the crash left.
  [[nodiscard]] std::filesystem::path restore(const Crash& crash) const {
    std::filesystem::path folder = folder_.path() / "crashed";
    std::filesystem::remove_all(folder);
    std::filesystem::create_directory(folder);
    for (const auto& [name, bytes] : crash.files) std::ofstream(folder / name, std::ios::binary) << bytes;
    return folder;
  }

  void check_each(const Crashes& crashes) {
    for (const Crash& crash : crashes.distinct) {
      std::string files;
      for (const auto& [name, bytes] : crash.files) files += " " + name + ":" + std::to_string(bytes.size());
      SCOPED_TRACE("after " + std::to_string(crash.committed) + " commits, with the files" + files);
      check(restore(crash), crash.committed, crash.bodies_put);
      if (HasFailure()) return;
    }
  }

  void check(const std::filesystem::path& folder, std::size_t committed, std::size_t bodies_put) {
    ForgetfulEnv disk;
    const auto store = open_store(test_options(folder), disk.env());
    ASSERT_TRUE(store) << store.error().to_string();
    EXPECT_FALSE((*store)->height_before_loss());
    // The round in progress may be fully present: written, but not yet acknowledged.
    const std::uint64_t height = (*store)->snapshot()->tip().height.value;
    std::size_t round = committed;
    if (round < expected_.size() - 1 && height == expected_[round + 1].height) ++round;
    expect_whole(**store, expected_[round]);

    const std::vector<Store::Body> bodies = testing::bodies_of(**store);
    for (const Store::Body& body : bodies)
      EXPECT_GT(body.height.value, height) << "the commit drops bodies up to its height";
    const std::size_t at_least = bodies_put > round ? 3 : round > 0 ? 1 : 0;
    EXPECT_GE(bodies.size(), at_least)
        << "the acknowledged bodies of the current round and the body kept by the last commit survive";

    ChainBuilder chain((*store)->snapshot());
    const CrashRound next = testing::crash_round(chain, static_cast<int>(round));
    ASSERT_TRUE((*store)->commit(next.blocks, next.finalization));
    if (round + 1 < expected_.size()) expect_whole(**store, expected_[round + 1]);
  }

  TemporaryFolder folder_;
  std::vector<Expected> expected_;
};

TEST_F(CrashTest, AtEveryStepOfSeveralCommits) {
  const Crashes crashes =
      crashes_of_script(script_folder(), CutWhile::kCommitting, {{0, false}, {37, false}, {100, false}});
  EXPECT_GT(crashes.steps, 50U) << "the test covers five commits and the reopening between them";
  check_each(crashes);
  check(script_folder(), testing::kCrashRounds, testing::kCrashRounds);
}

TEST_F(CrashTest, LeavingZerosAtEveryStepOfSeveralCommits) {
  const Crashes crashes = crashes_of_script(script_folder(), CutWhile::kCommitting, {{0, true}, {50, true}});
  EXPECT_GT(crashes.steps, 50U);
  check_each(crashes);
}

TEST_F(CrashTest, AtEveryStepOfStoreCreation) {
  const Crashes crashes = crashes_of_script(script_folder(), CutWhile::kCreating, {{0, false}, {50, false}});
  EXPECT_GT(crashes.steps, 20U);
  check_each(crashes);
}

// A canary: on a disk that ignores syncs, acknowledged commits must be lost. This shows that the other tests can fail.
TEST_F(CrashTest, DetectsDiskThatIgnoresSyncs) {
  const Crashes crashes = crashes_of_script(script_folder(), CutWhile::kCommittingWithoutSyncs, {{0, false}});
  const auto crash = std::ranges::find(crashes.distinct, std::size_t{1}, &Crash::committed);
  ASSERT_TRUE(crash != crashes.distinct.end());
  ForgetfulEnv disk;
  const auto store = open_store(test_options(restore(*crash)), disk.env());
  EXPECT_TRUE(!store || (*store)->snapshot()->tip().height.value < expected_[1].height);
}

}  // namespace
}  // namespace kimberlite::storage
