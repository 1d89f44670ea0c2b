// Tests how often a checkpoint that keeps gaining signatures is stored.
#include "node/runtime/core/checkpoint_saver.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "tests/unit/runtime/core_harness.h"

namespace kimberlite::runtime {
namespace {

class CheckpointSaverTest : public ::testing::Test {
 protected:
  void pass(std::int64_t ms) {
    time_.advance(ms);
    context_.restart();
    context_.poll();
  }

  ManualTime time_;
  boost::asio::io_context context_;
  std::vector<std::string> stored_;
  CheckpointSaver saver_{context_, [this](std::string note) { stored_.push_back(std::move(note)); }};
};

TEST_F(CheckpointSaverTest, StoresOnlyTheCompleteCheckpoint) {
  saver_.update("31 signatures", false);
  saver_.update("45 signatures", false);
  saver_.update("46 signatures", true);
  EXPECT_EQ(stored_, std::vector<std::string>{"46 signatures"});
  pass(2 * kCheckpointSaveDelayMs);
  EXPECT_EQ(stored_.size(), 1U);
}

TEST_F(CheckpointSaverTest, NewSignaturesDoNotPostponeTheWrite) {
  saver_.update("31 signatures", false);
  pass(kCheckpointSaveDelayMs - 1);
  saver_.update("32 signatures", false);
  EXPECT_TRUE(stored_.empty());
  pass(1);
  EXPECT_EQ(stored_, std::vector<std::string>{"32 signatures"});
}

TEST_F(CheckpointSaverTest, FlushStoresTheWaitingCheckpointOnce) {
  saver_.update("31 signatures", false);
  saver_.flush();
  saver_.flush();
  EXPECT_EQ(stored_, std::vector<std::string>{"31 signatures"});
}

}  // namespace
}  // namespace kimberlite::runtime
