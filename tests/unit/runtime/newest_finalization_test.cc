// Tests that a backup's copy of the log proves its newest block, also if the stored checkpoint is older.
#include <gtest/gtest.h>

#include <cstdint>
#include <filesystem>
#include <future>
#include <string>

#include "kimberlite/v1/rescue.pb.h"
#include "node/runtime/backup/seeding.h"
#include "node/runtime/peers/codec.h"
#include "proto/recovery/lower_bound.h"
#include "tests/unit/runtime/test_network.h"
#include "tests/world/must.h"

namespace kimberlite::runtime::backup {
namespace {

/// BW's store has three certificates, and a checkpoint of the first.
class BackupFinalization : public testing::Test {
 protected:
  void SetUp() override {
    network_.start_all();
    for (std::uint64_t number = 1; number <= 3; ++number) {
      ASSERT_EQ(network_.submit("BW", network_.issue("BW", "EC", number)).outcome, Outcome::kFinal);
      if (number > 1) continue;
      std::promise<std::string> note;
      ASSERT_TRUE(network_.node("BW").checkpoints().when_covered(
          LogSize{1}, [&note](const Checkpoints::Note& signed_note) { note.set_value(signed_note.bytes); }));
      old_note_ = note.get_future().get();
    }
    for (const std::string code : {"BW", "EC"}) network_.stop(code);
    const auto store = *storage::Store::open({store_folder(), network_.genesis().chain_id, {}});
    ASSERT_TRUE(store->put_checkpoint(old_note_));
    tip_ = store->snapshot()->tip();
  }

  [[nodiscard]] std::filesystem::path store_folder() { return network_.configuration("BW").data_dir / "store"; }
  [[nodiscard]] LogFiles files() { return test::must(log_files_of_store(store_folder(), network_.genesis()))->value(); }

  /// Returns the result of verifying the copy after a change to its finalization.
  template <typename Change>
  Result<LogCopy> verify_changed(const Change& change) {
    const LogFiles genuine = files();
    v1::NewestFinalization file;
    EXPECT_TRUE(file.ParseFromString(*test::must(genuine.read(kFinalizationFile))));
    change(file);
    const auto read = [&](std::string_view path) {
      return path == kFinalizationFile ? file.SerializeAsString() : genuine.read(path);
    };
    return verify_log_copy({genuine.folder, read}, network_.genesis());
  }

  TestNetwork network_{{"BW", "EC"}};
  std::string old_note_;
  storage::Tip tip_;
};

TEST_F(BackupFinalization, SeedsAStoreThatCanCiteItsNewestBlock) {
  const LogCopy copy = *test::must(verify_log_copy(files(), network_.genesis()));
  ASSERT_LT(copy.checkpoint.size, tip_.log_size);
  Configuration other = network_.configuration("BW");
  other.data_dir = network_.folder() / "seeded";
  EXPECT_EQ(
      test::must(seed_store(other, network_.genesis(), copy, SecretKey::generate().public_key(), NodeFiles()))->block,
      tip_.block);
  const auto store = *storage::Store::open({other.data_dir / "store", network_.genesis().chain_id, {}});
  EXPECT_EQ(test::must(decode_certificate(store->finalization()))->block, tip_.block);
}

TEST_F(BackupFinalization, IsALowerBoundForARecovery) {
  const LogFiles log = files();
  const auto read = [&log](const std::filesystem::path& path) { return log.read(path.filename().native()); };
  const auto bounds = *test::must(read_lower_bounds({{}, {}, {"log"}}, read, network_.genesis(), {}));
  ASSERT_EQ(bounds.at(0).later_blocks.size(), 1U);
  EXPECT_EQ(bounds[0].later_blocks[0].block, tip_.block);
  EXPECT_EQ(bounds[0].later_blocks[0].log_size, tip_.log_size);
}

TEST_F(BackupFinalization, IsRefusedIfItWasChanged) {
  using File = v1::NewestFinalization;
  EXPECT_TRUE(verify_changed([](File&) {}));
  const auto reason = [this](const auto& change) { return test::error_of(verify_changed(change)).reason; };
  EXPECT_EQ(reason([](File& file) { file.mutable_leaves(0)->back() ^= 1; }), Reason::PROOF_INVALID);
  EXPECT_EQ(reason([](File& file) { file.mutable_leaves()->RemoveLast(); }), Reason::PROOF_INVALID);
  EXPECT_EQ(reason([](File& file) { file.clear_leaves(); }), Reason::PROOF_INVALID);
  EXPECT_EQ(reason([](File& file) { file.mutable_certificate()->set_epoch(2); }), Reason::PROOF_INVALID);
  EXPECT_EQ(reason([](File& file) { file.mutable_certificate()->mutable_signatures(0)->front() ^= 1; }),
            Reason::BAD_SIGNATURE);
}

}  // namespace
}  // namespace kimberlite::runtime::backup
