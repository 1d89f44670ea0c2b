// Tests when and how fast a node writes its state snapshots. snapshot_sync_test.cc tests their content.
#include "node/runtime/sync/state_snapshots.h"

#include <gtest/gtest.h>

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <chrono>
#include <vector>

#include "node/ledger/genesis_state.h"
#include "node/runtime/daemon/snapshot_thread.h"
#include "tests/unit/runtime/test_network.h"

namespace kimberlite::runtime {
namespace {

/// Provides the store of a stopped node, with one final block.
class StateSnapshotsTest : public ::testing::Test {
 protected:
  StateSnapshotsTest() {
    network_.start_all();
    EXPECT_EQ(network_.submit("BW", network_.issue("BW", "EC", 1)).outcome, Outcome::kFinal);
    network_.stop("BW");
    store_ = storage::Store::open({network_.configuration("BW").data_dir / "store", network_.genesis().chain_id,
                                   ledger::genesis_state(network_.genesis())})
                 .value();
  }

  TestNetwork network_{kFour};
  std::unique_ptr<storage::Store> store_;
};

/// Takes a snapshot as the validator with this index, and returns the pauses that it requested. The pause with the
/// number `refused` fails.
std::vector<std::chrono::microseconds> pauses_of_snapshot(const storage::Store& store,
                                                          const std::filesystem::path& folder, std::size_t validator,
                                                          std::size_t refused = 0) {
  boost::asio::io_context thread;
  std::vector<std::chrono::microseconds> pauses;
  StateSnapshots snapshots(folder, 1, store, thread.get_executor(), [&](std::chrono::microseconds time) {
    pauses.push_back(time);
    return pauses.size() != refused;
  });
  snapshots.take(store.snapshot(), store.finalization(), validator);
  thread.run();
  EXPECT_EQ(snapshots.newest() != nullptr, refused == 0);
  return pauses;
}

TEST_F(StateSnapshotsTest, ValidatorsTakeTurnsToWriteTheirSnapshotsAtALimitedRate) {
  const auto folder = network_.folder() / "paced";
  const auto entries = static_cast<std::int64_t>(store_->snapshot()->tip().log_size.value);
  std::uint64_t bytes = 0;
  for (const auto& item : store_->snapshot()->list("", "", 10'000)) bytes += item.key.size() + item.value.size();
  for (const auto& [validator, turns] : {std::pair{0, 0}, {1, 1}, {3, 3}, {4, 0}, {45, 1}}) {
    const auto pauses = pauses_of_snapshot(*store_, folder, validator);
    ASSERT_EQ(pauses.size(), 3U) << "the turn, and one batch in each of two passes";
    EXPECT_EQ(pauses[0], turns * entries * kSnapshotTurnPerEntry);
    EXPECT_NEAR(std::chrono::duration<double>(pauses[2]).count() * kSnapshotBytesPerSecond, static_cast<double>(bytes),
                10);
  }
}

TEST_F(StateSnapshotsTest, AShutdownAbandonsASnapshotAndLeavesNoFiles) {
  const auto folder = network_.folder() / "abandoned";
  for (std::size_t refused = 1; refused <= 3; ++refused) {
    EXPECT_EQ(pauses_of_snapshot(*store_, folder, 1, refused).size(), refused);
    EXPECT_TRUE(!std::filesystem::exists(folder) || std::filesystem::is_empty(folder));
  }
}

TEST(SnapshotThread, StopEndsALongPause) {
  SnapshotThread thread;
  EXPECT_TRUE(thread.pause(std::chrono::microseconds(1)));
  bool completed = true;
  boost::asio::post(thread.executor(), [&] { completed = thread.pause(std::chrono::hours(1)); });
  thread.stop();
  EXPECT_FALSE(completed);
}

}  // namespace
}  // namespace kimberlite::runtime
