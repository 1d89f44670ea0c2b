// Tests that a node key runs only in the data folder that has its votes.
#include "node/runtime/daemon/key_ties.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <string>

#include "node/runtime/daemon/snapshot_start.h"
#include "node/runtime/daemon/startup.h"
#include "node/runtime/platform/clock.h"
#include "node/runtime/private_data/inventory.h"
#include "proto/base/release.h"
#include "tests/unit/runtime/test_network.h"
#include "tests/world/keys.h"
#include "tests/world/must.h"

namespace kimberlite::runtime {
namespace {

using testing::HasSubstr;

/// BW's node has run once, without peers, so its key has never voted.
class KeyTies : public testing::Test {
 protected:
  void SetUp() override {
    network_.start("BW");
    network_.stop("BW");
  }

  [[nodiscard]] Result<Startup> start() const { return prepare(node_, wall_now_ms()); }
  void unmount() const {
    std::filesystem::rename(node_.data_dir, unmounted_);
    std::filesystem::create_directory(node_.data_dir);
  }
  void mount() const {
    std::filesystem::remove_all(node_.data_dir);
    std::filesystem::rename(unmounted_, node_.data_dir);
  }
  [[nodiscard]] std::size_t lost_parts() const {
    const auto findings = private_data::inspect({node_.data_dir, node_.viewing_keys_dir, network_.genesis().chain_id});
    return static_cast<std::size_t>(
        std::ranges::count_if(findings, [](const auto& one) { return !one.problem.empty(); }));
  }

  TestNetwork network_{kFour};
  const Configuration& node_ = network_.configuration("BW");
  const std::filesystem::path unmounted_ = network_.folder() / "unmounted";
};

TEST_F(KeyTies, AnEmptyFolderIsRefusedAndLeftEmpty) {
  unmount();
  const Error error = test::error_of(start());
  EXPECT_EQ(error.reason, Reason::JOURNAL_MISSING);
  EXPECT_THAT(error.to_string(), HasSubstr("`kimberlited setup BW --restore BACKUP`"));
  EXPECT_EQ(test::error_of(make_store_from_snapshot(node_, node_software())).reason, Reason::JOURNAL_MISSING);
  EXPECT_TRUE(std::filesystem::is_empty(node_.data_dir));
  mount();
  EXPECT_NE(test::must(start())->journal, nullptr);
}

TEST_F(KeyTies, AnInstallationOfAnEarlierReleaseIsTiedAtItsNextStart) {
  std::filesystem::remove(node_.data_dir / "id");
  std::filesystem::remove_all(key_ties_path(node_).parent_path());
  EXPECT_NE(test::must(start())->journal, nullptr);
  EXPECT_EQ(lost_parts(), 0U);
  unmount();
  EXPECT_EQ(test::error_of(start()).reason, Reason::JOURNAL_MISSING);
}

TEST_F(KeyTies, ANewKeyKeepsTheFolderAndItsData) {
  network_.set_node_key("BW", SecretKey::generate());
  EXPECT_NE(test::must(start())->journal, nullptr);
  EXPECT_EQ(lost_parts(), 0U);
  unmount();
  EXPECT_EQ(test::error_of(start()).reason, Reason::JOURNAL_MISSING);
}

TEST_F(KeyTies, ANewKeyInAnEmptyFolderReportsTheLossAndFreesNoOtherKey) {
  const SecretKey second = SecretKey::generate();
  network_.set_node_key("BW", second);
  unmount();
  EXPECT_NE(test::must(start())->journal, nullptr);
  EXPECT_EQ(lost_parts(), 2U) << "the office's records and the notes";
  network_.set_node_key("BW", *test::node("BW").key);
  EXPECT_THAT(test::error_of(start()).to_string(), HasSubstr("not the data folder in which the node key has run"));
  mount();
  network_.set_node_key("BW", second);
  EXPECT_EQ(test::error_of(start()).reason, Reason::JOURNAL_MISSING) << "its journal was in the other folder";
}

TEST_F(KeyTies, TheTiesOfAnotherNetworkDoNotCount) {
  unmount();
  EXPECT_FALSE(*test::must(check_key_tie(node_, sha256("another network"), test::node("BW").key->public_key())));
}

TEST_F(KeyTies, ANodeThatCannotWriteBesideItsKeyStillStarts) {
  const std::filesystem::path folder = key_ties_path(node_).parent_path();
  std::filesystem::remove_all(folder);
  std::ofstream(folder) << "a file in the folder's place stops even root";
  EXPECT_NE(test::must(start())->journal, nullptr);
}

}  // namespace
}  // namespace kimberlite::runtime
