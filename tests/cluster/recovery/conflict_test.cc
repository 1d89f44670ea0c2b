// What nodes do when a signed disaster recovery contradicts a final block.
#include <boost/json.hpp>

#include "tests/cluster/recovery/recovery_fixture.h"

namespace kimberlite::cluster {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;

/// A stopped network in which every node has a backup taken at block 1.
class RecoveryConflict : public RecoveryFixture {
 protected:
  void SetUp() override {
    prepare_once([this] {
      finalize_with_votes_of({"AE", "BW", "IN"}, 1);
      new_node_ = registrations("BW", {"BW"});
      stop(network_.codes());
      for (const std::string& code : network_.codes()) back_up(code, "backup");
    });
  }

  /// Signs a recovery from the statements of AE and IN, and carries it out at IN. Returns its fingerprint.
  std::string recover() const {
    propose("IN", "proposal", {statements({"AE", "IN"}), new_node_});
    sign("proposal", {"AE", "BW", "IN"});
    run_recovery("IN", {"carry-out", file("proposal")});
    return std::string(
        boost::json::parse(cli({"--json", "network", "recovery", file("proposal")})).at("block").as_string());
  }

  /// Creates a fork: certificate 2 is final at EC, which stays stopped, and the other nodes recover without it. Returns
  /// the recovery's fingerprint.
  std::string fork() {
    start(network_.codes());
    finalize_with_votes_of({"BW", "EC"}, 2);
    stop(network_.codes());
    for (const std::string code : {"AE", "IN"}) restore(code, "backup");
    const std::string fingerprint = recover();
    replace_machine("BW");
    start({"AE", "BW", "IN"});
    // A node that heard from EC before the recovery would fetch certificate 2, and so join EC's side of the fork.
    for (const std::string code : {"AE", "BW", "IN"}) EXPECT_TRUE(eventually_votes_in(code, 2)) << network_.describe();
    return fingerprint;
  }

  std::string warnings(const std::string& code) {
    std::string all;
    if (const auto status = network_.client(code).status())
      for (const std::string& warning : status->warnings()) all += warning + "\n";
    return all;
  }
  bool eventually_warns(const std::string& code, const std::string& text) {
    return wait_until(kWaitTimeoutMs, [&] { return warnings(code).contains(text); });
  }
  Result<std::string> get(const std::string& code, const std::string& target) const {
    return cli::HttpGet(network_.address(code).http, kHttpMs).get(target);
  }

  void expect_halted(const std::string& code) {
    ASSERT_TRUE(eventually_warns(code, "this node is halted")) << read(network_.log_file(code));
    for (const std::string target : {"/readyz", "/v1/check?number=BW-0000001", "/v1/certificates", "/v1/published",
                                     "/v1/record/certificate/BW-0000001", "/v1/proof/certificate/BW-0000001"}) {
      const auto response = get(code, target);
      ASSERT_FALSE(response) << target << ": " << *response;
      EXPECT_EQ(response.error().reason, Reason::UNAVAILABLE) << target;
    }
    cli::NodeClient& node = network_.client(code);
    EXPECT_EQ(test::error_of(node.state("certificate/BW-0000001")).reason, Reason::UNAVAILABLE);
    EXPECT_EQ(test::error_of(node.prove("certificate/BW-0000001")).reason, Reason::UNAVAILABLE);
    EXPECT_EQ(test::error_of(node.submit(network_.issue("BW", "IN", 50), kHttpMs)).reason, Reason::UNAVAILABLE);
    EXPECT_FALSE(test::must(node.status())->validator());
    EXPECT_THAT(*test::must(get(code, "/metrics")), HasSubstr("\nkimberlite_recovery_conflicts 1\n"));
  }

  static inline Words new_node_;
};

TEST_F(RecoveryConflict, ANodeWithADiscardedBlockHaltsAndBothSidesKeepEvidence) {
  const std::string fingerprint = fork();
  start({"EC"});
  expect_halted("EC");
  for (const std::string code : {"AE", "IN"}) EXPECT_TRUE(eventually_warns(code, "discarded the final block")) << code;
  commit(network_, "IN", 3);
  EXPECT_THAT(cli({"evidence"}), AllOf(HasSubstr(fingerprint), HasSubstr("AE, BW, IN"), HasSubstr("both are valid")));
  const auto listed = boost::json::parse(cli({"--json", "evidence"})).at(0);
  EXPECT_EQ(listed.at("kind").as_string(), "recovery");
  EXPECT_TRUE(listed.at("proven").as_bool());

  // The node halts again after a restart, even without peers.
  stop(network_.codes());
  start({"EC"});
  expect_halted("EC");

  // The operator accepts the recovery and rebuilds the store. The evidence is kept.
  stop({"EC"});
  std::filesystem::rename(data("EC") / "store", file("discarded store"));
  std::filesystem::remove_all(data("EC") / "tables");
  start(network_.codes());
  ASSERT_TRUE(network_.wait_equal(3, kWaitTimeoutMs)) << network_.describe();
  EXPECT_FALSE(test::must(network_.client("EC").value("certificate/BW-0000002"))->has_value());
  stop({"EC"});
  start({"EC"});
  EXPECT_THAT(warnings("EC"), HasSubstr("discarded the final block"));
}

// The other nodes do not connect to a key that the recovery retired, but the node must still detect the conflict and
// halt.
TEST_F(RecoveryConflict, ANodeThatTheRecoveryReplacedHaltsWhenItReturns) {
  start(network_.codes());
  finalize("BW", 2);
  stop(network_.codes());
  for (const std::string code : {"AE", "IN"}) restore(code, "backup");
  recover();
  start({"IN", "BW"});
  expect_halted("BW");
}

TEST_F(RecoveryConflict, AnOperatorCanDecideForTheNodesOwnLog) {
  const std::string fingerprint = fork();
  start({"EC"});
  expect_halted("EC");
  stop({"EC"});
  EXPECT_THAT(run_recovery("EC", {"dismiss", std::string(fingerprint.size(), '0')}, kDaemonRefuses),
              HasSubstr("no conflict"));
  run_recovery("EC", {"dismiss", fingerprint});
  const std::size_t restart = read(network_.log_file("EC")).size();
  start({"EC"});
  // Each peer sends the recovery when it connects. It then disconnects, because EC signs a checkpoint of another log.
  for (const std::string code : {"AE", "IN"})
    ASSERT_TRUE(wait_until(kWaitTimeoutMs, [&] {
      return read(network_.log_file("EC")).substr(restart).contains("peer_connected participant=" + code);
    }));
  EXPECT_TRUE(test::must(network_.client("EC").status())->validator());
  EXPECT_FALSE(warnings("EC").contains("recovery"));
  EXPECT_EQ(test::must(network_.client("EC").status())->epoch(), 1U);
  EXPECT_TRUE(test::must(network_.client("EC").value("certificate/BW-0000002"))->has_value());
}

// The heights do not reveal this conflict: the recovery builds on block 4, and EC's log ends with a different block 2.
TEST_F(RecoveryConflict, ANodeHaltsIfTheRecoveryContinuesALongerBranch) {
  start(network_.codes());
  finalize("BW", 2);
  stop(network_.codes());
  for (const std::string code : {"AE", "BW", "IN"}) restore(code, "backup");
  start({"AE", "BW", "IN"});
  for (std::uint64_t number = 3; number <= 5; ++number) finalize("BW", number);
  stop(network_.codes());
  recover();
  start({"IN", "EC"});
  expect_halted("EC");
  EXPECT_THAT(warnings("EC"), HasSubstr("this node's final block 2"));
}

TEST_F(RecoveryConflict, TwoRecoveriesOfOneEpochHaltBothSidesAndNameDoubleSigners) {
  const std::string first = recover();
  propose("AE", "second", {{file("AE.statement"), file("IN.statement")}, new_node_});
  for (const std::string code : {"AE", "EC", "IN"})
    cli({"network", "recovery", file("second"), "--as", code, "--supersede", first});
  run_recovery("AE", {"carry-out", file("second")});
  start({"AE", "IN"});
  for (const std::string code : {"AE", "IN"}) {
    expect_halted(code);
    EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] {
      return read(network_.log_file(code)).contains("epoch_ended_twice epoch=1 signed_both=\"AE IN\"");
    }));
  }
}

// The recovery is made from old backups with old root keys, after one of those keys was replaced on the live network.
TEST_F(RecoveryConflict, ARecoveryByReplacedRootKeysHaltsNoNode) {
  for (const std::string code : {"AE", "IN"}) back_up(code, "live");
  recover();
  back_up("IN", "recovered");
  for (const std::string code : {"AE", "IN"}) restore(code, "live");
  start(network_.codes());
  cli({"keys", "new", file("next.key")});
  cli({"--timeout", "60", "key", "replace", file("next.key"), "--as", "AE"});
  finalize("BW", 2);

  stop({"IN"});
  restore("IN", "recovered");
  start({"IN"});
  // The recovery retires BW's key, so IN may not connect to BW.
  for (const std::string code : {"AE", "EC"}) {
    EXPECT_TRUE(eventually_warns(code, "root keys that signed it were revoked or have expired"))
        << code << ": " << warnings(code);
    EXPECT_TRUE(get(code, "/v1/check?number=BW-0000002")) << code;
  }
  commit(network_, "EC", 3);
  EXPECT_EQ(test::must(network_.client("EC").status())->epoch(), 1U);
  EXPECT_THAT(cli({"evidence"}), HasSubstr("AE, BW, IN"));
}

}  // namespace
}  // namespace kimberlite::cluster
