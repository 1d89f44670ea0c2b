// Recovery from one surviving node, with real daemons. tests/unit/proto/last_resort_test.cc has its thresholds at every
// network size.
#include <boost/json.hpp>

#include "kimberlite/v1/rescue.pb.h"
#include "tests/cluster/recovery/recovery_fixture.h"

namespace kimberlite::cluster {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;

/// Returns the lines of an import that issues and ships a certificate, and grants a licence. Only the first of these
/// events moves carats, so the ledger alone does not tell an import whether it has the others.
std::string events_with_number(const std::string& number) {
  return R"({"actor":"BW","action":"cert.issue","number":"BW-000000)" + number +
         R"(","importer":"IN","basis":"production","origin":"BW","carats":"1.00","usd":"100.00","parcels":1,)"
         R"("hs":[{"hs":"710231","carats":"1.00","usd":"100.00"}],"exporter_trader":"BW-TRADER-01","importer_trader":"IN-TRADER-01"})"
         "\n"
         R"({"actor":"BW","action":"cert.ship","number":"BW-000000)" +
         number +
         R"(","seals":["S1"]})"
         "\n"
         R"({"actor":"BW","action":"licence.grant","id":"BW-MINE-)" +
         number +
         R"(","kind":"mine","holder":"BW-TRADER-01","area":"BW-NORTH","until_date":"2099-12-31"})"
         "\n";
}

/// Only BW survives. It has certificates 1 and 5, but was stopped before the others finalized 2, 6 and 7.
class LastResortRecovery : public RecoveryFixture {
 protected:
  void SetUp() override {
    prepare_once([this] {
      finalize_with_votes_of({"BW"}, 1);
      import("kept", events_with_number("5"));
      new_nodes_ = registrations("BW", {"AE", "EC", "IN"});
      ASSERT_TRUE(network_.wait_equal(test::must(network_.client("BW").status())->final_height()));
      stop({"BW"});
      import("same", events_with_number("6"));
      import("grown", events_with_number("7"));
      finalize("EC", 2);
      cli({"--node", network_.address("EC").grpc, "prove", "BW-0000002", "--out", file("lost.proof")});
      monitor("EC", 0);
      run_daemon("EC", {"backup", "--out", file("backup")});
      stop(network_.codes());
    });
  }

  std::string import(const std::string& name, const std::string& lines) const {
    write(file(name + ".ndjson"), lines);
    return cli({"--json", "import", file(name + ".ndjson")});
  }
  std::string monitor(const std::string& code, int exit_code) const {
    return cli(
        {"--json", "monitor", "--once", "--state", file("monitor"), "--tiles", "http://" + network_.address(code).http},
        exit_code);
  }
  void recover() const {
    propose("BW", "proposal", {statements({"BW"}), new_nodes_, {kOption}});
    for (const std::string code : {"AE", "BW", "EC"})
      cli({"network", "recovery", file("proposal"), "--as", code, kOption});
    run_recovery("BW", {"carry-out", file("proposal"), kOption});
  }
  void start_new_network() {
    for (const std::string code : {"AE", "EC", "IN"}) replace_machine(code);
    start(network_.codes());
    for (const std::string& code : network_.codes()) ASSERT_TRUE(eventually_votes_in(code, 2)) << network_.describe();
    ASSERT_TRUE(network_.wait_all_ready()) << network_.describe();
  }
  [[nodiscard]] bool has(const std::string& key) { return test::must(network_.client("BW").value(key))->has_value(); }

  static constexpr const char* kOption = "--last-resort";
  static inline Words new_nodes_;
};

TEST_F(LastResortRecovery, EveryStepNeedsTheOptionAndTellsWhatMayBeLost) {
  const Words statement = statements({"BW"});
  const Words without_in{new_nodes_[0], new_nodes_[1]};
  const auto names_option = AllOf(HasSubstr("NOT_ENOUGH_SIGNATURES"), HasSubstr("add --last-resort"));
  const auto tells_loss =
      AllOf(testing::ContainsRegex("Events after block [0-9]+ of 20.* may be lost"), HasSubstr("Did not answer: IN."));
  EXPECT_THAT(propose("BW", "no", {statement, without_in}, kDaemonRefuses), names_option);
  EXPECT_THAT(propose("BW", "no", {statement, {new_nodes_[0], kOption}}, kDaemonRefuses),
              HasSubstr("more of these: EC, IN."));
  EXPECT_THAT(propose("BW", "proposal", {statement, without_in, {kOption}}), tells_loss);

  EXPECT_THAT(cli({"network", "recovery", file("proposal")}),
              AllOf(tells_loss, HasSubstr(network_.node_key("IN").hex()), HasSubstr("By signing, you confirm")));
  const auto shown = boost::json::parse(cli({"--json", "network", "recovery", file("proposal")}));
  EXPECT_TRUE(shown.at("last_resort").as_bool());
  EXPECT_EQ(shown.at("unanswered"), boost::json::array{"IN"});
  const std::string unsigned_proposal = read(file("proposal"));
  EXPECT_THAT(cli({"network", "recovery", file("proposal"), "--as", "BW", "--yes"}, 4), names_option);
  EXPECT_THAT(cli({"network", "recovery", file("proposal"), "--as", "IN", kOption}, 2), HasSubstr("IN may not sign"));
  EXPECT_EQ(read(file("proposal")), unsigned_proposal);

  for (const std::string code : {"AE", "BW"}) cli({"network", "recovery", file("proposal"), "--as", code, kOption});
  EXPECT_THAT(run_recovery("BW", {"carry-out", file("proposal"), kOption}, kDaemonRefuses),
              HasSubstr("from these participants: EC."));
  cli({"network", "recovery", file("proposal"), "--as", "EC", kOption});
  propose("BW", "second", {statement, new_nodes_, {kOption}});
  EXPECT_THAT(cli({"network", "recovery", file("second"), "--as", "EC", kOption}, 1),
              HasSubstr("RECOVERY_ALREADY_SIGNED"));
  EXPECT_THAT(run_recovery("BW", {"carry-out", file("proposal")}, kDaemonRefuses), names_option);
  EXPECT_THAT(run_recovery("BW", {"carry-out", file("proposal"), kOption}), tells_loss);

  // The recovery goes on without the participant that has abandoned its node.
  for (const std::string code : {"AE", "EC"}) replace_machine(code);
  start({"AE", "BW", "EC"});
  commit(network_, "BW", 3);
  EXPECT_TRUE(has("certificate/BW-0000001"));
}

TEST_F(LastResortRecovery, ADrillCannotBeSigned) {
  run_recovery("BW", {"statement", "--dry-run", "--out", file("BW.drill")});
  propose("BW", "drill", {{file("BW.drill"), kOption}, new_nodes_});
  EXPECT_THAT(cli({"network", "recovery", file("drill"), "--as", "BW", kOption}, 2), HasSubstr("from a drill"));
  EXPECT_THAT(run_recovery("BW", {"carry-out", file("drill"), kOption}, kDaemonRefuses), HasSubstr("from a drill"));
}

TEST_F(LastResortRecovery, AFullBackupRevealsTheLossAndCanUndoIt) {
  const Words backup{"--mirror", file("backup/log"), kOption};
  const auto loses_blocks = HasSubstr("RECOVERY_LOSES_BLOCKS " + backup[1]);
  const Words stale = statements({"BW"});
  EXPECT_THAT(propose("BW", "no", {stale, new_nodes_, backup}, kDaemonRefuses), loses_blocks);
  propose("BW", "stale", {stale, new_nodes_, {kOption}});
  EXPECT_THAT(cli({"network", "recovery", file("stale"), "--as", "EC", backup[0], backup[1], kOption}, 4),
              loses_blocks);

  // The survivor's statement cites the finalization that the backup has kept.
  std::filesystem::remove(stale[0]);
  std::filesystem::remove_all(data("BW") / "store");
  run_daemon("BW", {"seed", file("backup")});
  recover();
  cli({"network", "recovery", file("proposal"), backup[0], backup[1]});
  start_new_network();
  EXPECT_TRUE(has("certificate/BW-0000002"));
}

// The three old nodes are a quorum among themselves, so they have no reason to look for other peers.
TEST_F(LastResortRecovery, ReturningOldNodesHalt) {
  recover();
  start(network_.codes());
  for (const std::string code : {"AE", "EC", "IN"})
    EXPECT_TRUE(wait_until(kWaitTimeoutMs,
                           [&] {
                             const auto status = network_.client(code).status();
                             return status && status->why().contains("this node is halted") && !status->validator();
                           }))
        << code << ": " << network_.describe();
}

TEST_F(LastResortRecovery, ObserversSeeTheDiscardedBlocksAndImportsSendThemAgain) {
  recover();
  start_new_network();
  EXPECT_FALSE(has("certificate/BW-0000006"));
  const auto sent_again = [&](const std::string& name, const std::string& lines) {
    return boost::json::parse(import(name, lines)).at("new").as_int64();
  };
  EXPECT_EQ(sent_again("kept", events_with_number("5")), 0);
  EXPECT_EQ(sent_again("same", events_with_number("6")), 3);
  EXPECT_EQ(sent_again("grown", events_with_number("7") + events_with_number("8")), 6);
  // These events are newer than the recovery, and the first version of the file still has a journal from before it.
  EXPECT_EQ(sent_again("same", events_with_number("6")), 0);
  EXPECT_EQ(sent_again("grown", events_with_number("7")), 0);
  for (const std::string number : {"6", "7"}) {
    EXPECT_TRUE(has("licence/BW-MINE-" + number));
    EXPECT_THAT(cli({"show", "BW-000000" + number}), HasSubstr("sent the goods"));
  }

  EXPECT_THAT(monitor("BW", 4), AllOf(HasSubstr(R"("alert":"fork")"), HasSubstr(R"("alert":"recovery")")));
  EXPECT_THAT(cli({"--json", "verify", file("lost.proof"), "--tiles", "http://" + network_.address("BW").http}, 4),
              HasSubstr("A disaster recovery ended epoch 1"));
}

}  // namespace
}  // namespace kimberlite::cluster
