// Proofs, checkpoints and mirrors as lower bounds of a disaster recovery whose statements lack exactly one final block.
#include "kimberlite/v1/rescue.pb.h"
#include "proto/log/merkle_log.h"
#include "tests/cluster/recovery/recovery_fixture.h"

namespace kimberlite::cluster {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;

constexpr int kNotVerified = 4;

/// IN is stopped and AE is backed up after block 2. Block 3 becomes final without IN, and AE is then restored from its
/// backup. The files named "kept" were made at block 2, and those named "lost" at block 3.
class RecoveryBounds : public RecoveryFixture {
 protected:
  void SetUp() override {
    prepare_once([this] { lose_block(); });
  }

  void lose_block() {
    finalize_with_votes_of({"AE", "BW", "IN"}, 1);
    cli({"prove", "BW-0000001", "--out", file("old.proof")});
    finalize("BW", 2);
    save_evidence("kept");
    stop({"AE", "IN"});
    back_up("AE", "backup");
    start({"AE"});
    finalize("BW", 3);
    ASSERT_EQ(test::must(network_.client("BW").status())->final_height(), 3U);
    save_evidence("lost");
    new_nodes_ = registrations("BW", {"BW", "EC"});
    stop(network_.codes());
    restore("AE", "backup");
    statements_ = statements({"AE", "IN"});
  }

  void save_evidence(const std::string& name) const {
    cli({"prove", "BW-0000001", "--out", file(name + ".proof")});
    cli({"mirror", "--out", file(name + ".mirror")});
    cli({"audit", "--keep", file(name + ".audit")});
    std::filesystem::copy_file(file(name + ".mirror/checkpoint"), file(name + ".checkpoint"));
  }

  /// Removes all leaf hashes but the last block's from the proposal, as if the log were very long.
  void shorten_recent_hashes(const std::string& name, std::size_t envelopes) const {
    v1::RescueProposal proposal;
    ASSERT_TRUE(proposal.ParseFromString(read(file(name))));
    v1::RecentHashes& recent = *proposal.mutable_recent();
    CompactRange before;
    while (recent.leaves().size() > envelopes * Digest::kSize) {
      before.append(*Digest::from_bytes(recent.leaves().substr(0, Digest::kSize)));
      recent.mutable_leaves()->erase(0, Digest::kSize);
    }
    recent.set_first_index(before.size().value);
    for (const Digest& peak : before.peaks()) recent.add_peaks(std::string(peak.view()));
    write(file(name), proposal.SerializeAsString());
  }

  static inline Words statements_;
  static inline Words new_nodes_;
};

// With one registration the recovery's log is exactly as long as the lost one, and with two it is longer. Only the
// hashes tell them apart.
TEST_F(RecoveryBounds, ProposingAndSigningRefuseToLoseOneBlock) {
  for (const Words& new_nodes : {Words{new_nodes_[0]}, new_nodes_}) {
    std::filesystem::remove(file("proposal"));
    propose("IN", "proposal", {statements_, new_nodes});
    const std::string before = read(file("proposal"));
    for (const std::string kind : {"proof", "checkpoint", "mirror"}) {
      const Words lost{"--" + kind, file("lost." + kind)};
      const Words kept{"--" + kind, file("kept." + kind)};
      const auto refuses = AllOf(HasSubstr("RECOVERY_LOSES_BLOCKS " + lost[1]), HasSubstr("up to block 2"));
      EXPECT_THAT(propose("IN", "refused", {kept, lost, statements_, new_nodes}, kDaemonRefuses), refuses);
      EXPECT_FALSE(std::filesystem::exists(file("refused")));
      EXPECT_THAT(cli({"network", "recovery", kept[0], kept[1], lost[0], lost[1], file("proposal"), "--as", "BW"},
                      kNotVerified),
                  refuses);
    }
    EXPECT_EQ(read(file("proposal")), before);
  }
  const Words kept{"--proof",  file("kept.proof"), "--checkpoint", file("kept.checkpoint"),
                   "--mirror", file("kept.mirror")};
  EXPECT_THAT(propose("IN", "accepted", {kept, statements_, new_nodes_}),
              HasSubstr("keeps all log entries covered by " + kept.back()));
}

TEST_F(RecoveryBounds, SigningFindsTheBoundsInTheHomeByTheirContent) {
  propose("IN", "proposal", {statements_, new_nodes_});
  const Words signing{"network", "recovery", file("proposal"), "--as", "BW"};
  EXPECT_THAT(cli({"network", "recovery", file("proposal")}),
              HasSubstr("the home folder has no proof, checkpoint or mirror"));
  const auto folder = network_.folder() / "archive" / "2027";
  std::filesystem::create_directories(folder);
  for (const std::string kind : {"proof", "checkpoint", "mirror", "audit"}) {
    std::filesystem::rename(file("kept." + kind), folder / ("kept " + kind));
    std::filesystem::rename(file("lost." + kind), folder / "something");
    EXPECT_THAT(cli(signing, kNotVerified), HasSubstr("RECOVERY_LOSES_BLOCKS " + (folder / "something").string()))
        << kind;
    std::filesystem::remove_all(folder / "something");
  }
  const auto damaged = folder / "BW-0000001.kimberlite-proof";
  write(damaged, read(folder / "kept proof").substr(0, 100));
  EXPECT_THAT(cli(signing, kNotVerified), HasSubstr(damaged.string()));
  std::filesystem::remove(damaged);
  EXPECT_THAT(cli(signing), AllOf(HasSubstr("kept proof"), HasSubstr("kept checkpoint"), HasSubstr("kept mirror"),
                                  HasSubstr("kept audit"), HasSubstr("Signed for BW")));
}

TEST_F(RecoveryBounds, AnOldBoundIsCheckedWithTheHashesOfAMirrorOrANode) {
  propose("IN", "proposal", {statements_, new_nodes_});
  shorten_recent_hashes("proposal", new_nodes_.size());
  Words checking{"network", "recovery", file("proposal"), "--proof", file("old.proof")};
  EXPECT_THAT(cli(checking, 3), HasSubstr("older than the log hashes in the proposal"));
  start({"IN"});
  EXPECT_THAT(cli(checking), HasSubstr("old.proof"));
  stop({"IN"});
  checking.insert(checking.end(), {"--mirror", file("kept.mirror")});
  EXPECT_THAT(cli(checking), HasSubstr("old.proof"));
}

TEST_F(RecoveryBounds, AProposalWithAlteredHashesOrEventsIsRefused) {
  propose("IN", "proposal", {statements_, new_nodes_});
  const auto altered = [&](const auto& alter, int exit_code) {
    v1::RescueProposal proposal;
    EXPECT_TRUE(proposal.ParseFromString(read(file("proposal"))));
    alter(proposal);
    write(file("altered"), proposal.SerializeAsString());
    return cli({"network", "recovery", file("altered"), "--proof", file("kept.proof"), "--as", "BW"}, exit_code);
  };
  EXPECT_THAT(altered([](auto& p) { p.mutable_recent()->mutable_leaves()->front() ^= 1; }, kNotVerified),
              HasSubstr("do not match the log root"));
  EXPECT_THAT(altered([](auto& p) { p.mutable_recent()->set_first_index(1); }, 1), HasSubstr("MALFORMED recent"));
  EXPECT_THAT(altered([](auto& p) { p.mutable_blocks(0)->mutable_envelopes()->RemoveLast(); }, kNotVerified),
              HasSubstr("envelopes do not match its block record"));
  EXPECT_THAT(altered([](auto& p) { p.clear_recent(); }, 2), HasSubstr("has no log hashes"));
}

TEST_F(RecoveryBounds, ANodeWithTheLostBlockDoesNotCarryItOut) {
  propose("IN", "proposal", {statements_, new_nodes_});
  sign("proposal", {"AE", "BW", "IN"});
  EXPECT_THAT(run_recovery("EC", {"carry-out", file("proposal")}, kDaemonRefuses), HasSubstr("RECOVERY_LOSES_BLOCKS"));
}

}  // namespace
}  // namespace kimberlite::cluster
