// Simulates a power cut at every step of creating a store and of several commits. After each cut, all acknowledged
// commits must be present, blocks must be whole, the recomputed state root must match the tip, the envelope index must
// be complete, and the store must accept further commits. Does not cover disks that ignore syncs, or directory entries
// that reappear after a rename.
#include <gtest/gtest.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <limits>
#include <tuple>

#include "storage/internal/database_store.h"
#include "tests/unit/storage/crash_scenario.h"
#include "tests/unit/storage/naive_map.h"

namespace kimberlite::storage {
namespace {

using testing::ChainBuilder;
using testing::CrashRound;
using testing::ForgetfulEnv;
using testing::TemporaryFolder;
using testing::test_options;

struct Crash {
  int exit_code{};
  std::string acknowledged;

  [[nodiscard]] std::size_t count(char what) const {
    return static_cast<std::size_t>(std::ranges::count(acknowledged, what));
  }
};

// Runs this program as the crashing child and waits for it to exit.
Crash crash(const std::filesystem::path& folder, std::uint64_t at_step, std::uint64_t torn_percent, const char* what) {
  int ends[2];
  EXPECT_EQ(::pipe(ends), 0);
  const pid_t child = ::fork();
  if (child == 0) {
    ::close(ends[0]);
    ::execl("/proc/self/exe", "unit_storage", testing::kCrashChildFlag, folder.c_str(), std::to_string(at_step).c_str(),
            std::to_string(torn_percent).c_str(), what, std::to_string(ends[1]).c_str(), static_cast<char*>(nullptr));
    ::_exit(1);
  }
  ::close(ends[1]);
  Crash result;
  char byte = 0;
  while (::read(ends[0], &byte, 1) == 1) result.acknowledged.push_back(byte);
  ::close(ends[0]);
  int status = 0;
  EXPECT_EQ(::waitpid(child, &status, 0), child);
  result.exit_code = WIFEXITED(status) ? WEXITSTATUS(status) : -1;
  return result;
}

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

class CrashScenarioTest : public ::testing::Test {
 protected:
  void SetUp() override {
    expected_ = expectations(folder_.path() / "expected");
    ASSERT_EQ(expected_.back().height, 7U);
  }

  // Crashes at `step` and checks the store. Returns whether the power cut happened.
  bool crash_at(std::uint64_t step, std::uint64_t torn_percent, const char* what = testing::kCutCommitting) {
    SCOPED_TRACE("step " + std::to_string(step) + ", torn " + std::to_string(torn_percent) + "%, " + what);
    const std::filesystem::path folder = folder_.path() / "crashed";
    std::filesystem::remove_all(folder);
    const Crash result = crash(folder, step, torn_percent, what);
    EXPECT_TRUE(result.exit_code == testing::kPowerCutExitCode || result.exit_code == 0) << result.exit_code;
    check(folder, result);
    return result.exit_code == testing::kPowerCutExitCode;
  }

  void check(const std::filesystem::path& folder, const Crash& crashed) {
    ForgetfulEnv disk;
    const auto store = open_store(test_options(folder), disk.env());
    ASSERT_TRUE(store) << store.error().to_string();
    EXPECT_FALSE((*store)->height_before_loss());
    const std::size_t committed = crashed.count(testing::kCommitted);
    const std::size_t bodies_put = crashed.count(testing::kBodiesPut);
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

using CrashCanaryTest = CrashScenarioTest;

// The steps are split into this many interleaved shards, to keep each test short. The test parameters are the torn
// percentage and the shard.
constexpr std::uint64_t kShards = 5;
class CrashTest : public CrashScenarioTest,
                  public ::testing::WithParamInterface<std::tuple<std::uint64_t, std::uint64_t>> {};

TEST_P(CrashTest, AtEveryStepOfSeveralCommits) {
  const auto [torn_percent, shard] = GetParam();
  std::uint64_t step = shard;
  while (crash_at(step, torn_percent) && !HasFailure()) step += kShards;
  EXPECT_GT(step, 50U) << "the test covers five commits and the reopening between them";
}

INSTANTIATE_TEST_SUITE_P(Torn, CrashTest,
                         ::testing::Combine(::testing::Values(0, 37, 100),
                                            ::testing::Range<std::uint64_t>(0, kShards)));

class CrashLeavingZerosTest : public CrashTest {};

TEST_P(CrashLeavingZerosTest, AtEveryStepOfSeveralCommits) {
  const auto [torn_percent, shard] = GetParam();
  std::uint64_t step = shard;
  while (crash_at(step, torn_percent, testing::kCutLeavingZeros) && !HasFailure()) step += kShards;
  EXPECT_GT(step, 50U);
}

INSTANTIATE_TEST_SUITE_P(Torn, CrashLeavingZerosTest,
                         ::testing::Combine(::testing::Values(0, 50), ::testing::Range<std::uint64_t>(0, kShards)));

class CrashWhileOpeningTest : public CrashTest {};

TEST_P(CrashWhileOpeningTest, AtEveryStepOfStoreCreation) {
  const auto [torn_percent, shard] = GetParam();
  const std::filesystem::path folder = folder_.path() / "counted";
  std::uint64_t step = shard;
  for (bool opened = false; !opened && !HasFailure(); step += kShards) {
    std::filesystem::remove_all(folder);
    const Crash result = crash(folder, step, torn_percent, testing::kCutOpening);
    ASSERT_EQ(result.exit_code, testing::kPowerCutExitCode);
    opened = result.count(testing::kOpened) > 0;
    SCOPED_TRACE("step " + std::to_string(step));
    check(folder, result);
  }
  EXPECT_GT(step, 20U);
}

INSTANTIATE_TEST_SUITE_P(Torn, CrashWhileOpeningTest,
                         ::testing::Combine(::testing::Values(0, 50), ::testing::Range<std::uint64_t>(0, kShards)));

// A canary: on a disk that ignores syncs, acknowledged commits must be lost. This shows that the other tests can fail.
TEST_F(CrashCanaryTest, DetectsDiskThatIgnoresSyncs) {
  const std::filesystem::path folder = folder_.path() / "lied";
  const Crash result = crash(folder, 20, 0, testing::kCutIgnoringSyncs);
  ASSERT_EQ(result.exit_code, testing::kPowerCutExitCode);
  const std::size_t committed = result.count(testing::kCommitted);
  ASSERT_GT(committed, 0U);
  ForgetfulEnv disk;
  const auto store = open_store(test_options(folder), disk.env());
  EXPECT_TRUE(!store || (*store)->snapshot()->tip().height.value < expected_[committed].height);
}

}  // namespace
}  // namespace kimberlite::storage
