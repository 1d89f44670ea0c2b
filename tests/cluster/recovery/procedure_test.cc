// Disaster recovery with real daemons: the procedure, its threshold at each network size, and drills. Lower bounds are
// in lower_bounds_test.cc, and conflicts in conflict_test.cc.
#include <boost/json.hpp>
#include <cstdio>

#include "cli/home/stored_key.h"
#include "tests/cluster/recovery/recovery_fixture.h"

namespace kimberlite::cluster {
namespace {

using ::testing::AllOf;
using ::testing::ContainsRegex;
using ::testing::HasSubstr;
using ::testing::Not;

/// AE has lost its disk. IN is offline and believed lost as well. BW and EC survive.
class RecoveryProcedure : public RecoveryFixture {
 protected:
  void SetUp() override {
    prepare_once([this] {
      finalize("AE", 1);
      finalize("AE", 2);
      finalize_with_votes_of({"BW", "EC", "IN"}, 3);
      network_.kill_all();
      network_.wipe("AE");
    });
  }

  /// Registers a new node for AE. EC's node runs afterwards.
  Words register_new_node() {
    start({"EC"});
    Words files = registrations("EC", {"AE"});
    install_key("AE");
    return files;
  }

  /// Lets a monitor check EC's node once, checks its exit status, and returns its JSON lines.
  std::string monitor(const Words& options, int exit_code) const {
    Words command{"--json", "monitor", "--once", "--state", file("monitor")};
    command.insert(command.end(), {"--tiles", "http://" + network_.address("EC").http});
    command.insert(command.end(), options.begin(), options.end());
    return cli(command, exit_code);
  }

  /// Runs a program on a terminal, and types `response` at its prompt.
  static std::string on_terminal(const std::string& response, const Words& command) {
    std::string line = "python3 " KIMBERLITE_SOURCE_DIR "/tests/cluster/keys/on_terminal.py '[y/N]' " + response;
    for (const std::string& word : command) line += " '" + word + "'";
    std::string shown;
    FILE* const pipe = popen(line.c_str(), "r");
    for (int c = std::fgetc(pipe); c != EOF; c = std::fgetc(pipe)) shown.push_back(static_cast<char>(c));
    pclose(pipe);
    return shown;
  }
};

TEST_F(RecoveryProcedure, SurvivorsWithRebuiltStoresAreToldHowToGoOn) {
  for (const char* code : {"BW", "EC"}) std::filesystem::rename(data(code) / "store", data(code) / "store.damaged");
  start({"BW"});
  const Words new_node = register_new_node();
  stop({"BW", "EC"});
  EXPECT_THAT(propose("BW", "no", {statements({"BW", "EC"}), new_node}, kDaemonRefuses),
              AllOf(HasSubstr("its store was rebuilt"), HasSubstr("kimberlited seed")));
  std::filesystem::remove_all(data("BW") / "store");
  std::filesystem::rename(data("BW") / "store.damaged", data("BW") / "store");
  for (const char* name : {"BW.statement", "EC.statement"}) std::filesystem::remove(file(name));
  EXPECT_THAT(propose("BW", "proposal", {statements({"BW", "EC"}), new_node}), HasSubstr("up to block 3"));
}

TEST_F(RecoveryProcedure, TheNetworkKeepsItsFinalBlocksAndANodeThatReturns) {
  const Words both = statements({"BW", "EC"});
  const Words new_node = register_new_node();
  EXPECT_THAT(monitor({}, 0), HasSubstr(R"("alerts":[])"));
  EXPECT_THAT(propose("BW", "no", {{both[0]}, new_node}, kDaemonRefuses),
              HasSubstr("statements from 2 of the 4 validators are required, but the proposal has only 1"));
  EXPECT_THAT(propose("BW", "no", {both}, kDaemonRefuses), HasSubstr("none of the files changes the validators"));
  propose("BW", "proposal", {both, new_node});
  const std::string public_key = cli::public_key_for_display(file("AE.key"))->hex();
  EXPECT_THAT(cli({"network", "recovery", file("proposal")}),
              AllOf(ContainsRegex("BW +3 +20[0-9T:.-]+Z +20[0-9T:.-]+Z"), ContainsRegex("EC +3 +20"),
                    HasSubstr("this event from AE"), HasSubstr(public_key)));

  // AE and BW sign separate copies, and IN later adds its signature to BW's copy.
  for (const std::string copy : {"by-AE", "by-BW"}) std::filesystem::copy_file(file("proposal"), file(copy));
  sign("by-AE", {"AE"});
  sign("by-BW", {"BW"});
  const Words carry_out{"carry-out", file("by-AE"), file("by-BW")};
  EXPECT_THAT(run_recovery("BW", carry_out, kDaemonRefuses),
              HasSubstr("Collect more signatures from these participants: EC IN."));
  sign("by-BW", {"IN"});
  run_recovery("BW", carry_out);
  run_recovery("BW", carry_out);

  start({"BW", "AE", "IN"});
  for (const std::string& code : network_.codes()) EXPECT_TRUE(eventually_votes_in(code, 2)) << network_.describe();
  // The new validators make a block without any event. Only a proof from that block on depends on the recovery.
  ASSERT_TRUE(network_.wait_equal(5, kWaitTimeoutMs)) << network_.describe();
  cli({"--timeout", "60", "prove", "BW-0000001", "--out", file("proof")});
  finalize("IN", 4);
  network_.signal("BW", SIGKILL);
  commit(network_, "AE", 5);

  const auto names_signers = ContainsRegex("epoch 1 ended by disaster recovery at block 4 .* root keys of AE, BW, IN");
  const std::string http = network_.address("EC").http;
  EXPECT_THAT(cli({"audit", "--http", http, "--sqlite", file("audited")}),
              AllOf(HasSubstr("Audit passed"), names_signers));
  EXPECT_THAT(cli({"verify", file("proof")}),
              AllOf(names_signers, Not(HasSubstr("finalized by the previous validators"))));
  for (const Words& command : {Words{"--json", "verify", file("proof")}, Words{"--json", "audit", "--http", http}}) {
    const auto recovery = boost::json::parse(cli(command)).at("recoveries").at(0);
    EXPECT_EQ(recovery.at("height").as_int64(), 4);
    EXPECT_EQ(recovery.at("signers").at(2).at("participant").as_string(), "IN");
  }
  EXPECT_THAT(cli({"query", "root_key_uses", "participant=IN", "--tables", file("audited")}), HasSubstr("recovery"));
  EXPECT_TRUE(
      wait_until(kWaitTimeoutMs, [&] { return network_.run_cli({"today", "IN"}).output.contains("1 recovery"); }));
  EXPECT_THAT(cli({"query", "root_key_uses", "participant=EC"}), Not(HasSubstr("recovery"))) << "EC did not sign";

  // The alert outlasts the run that raised it, until the observer accepts this very recovery.
  const auto alerts = AllOf(HasSubstr(R"("alerts":["recovery"])"), HasSubstr("AE, BW, IN"));
  EXPECT_THAT(monitor({}, 4), alerts);
  EXPECT_THAT(monitor({"--accept-recovery", "2"}, 4), alerts);
  EXPECT_THAT(monitor({"--accept-recovery", "1"}, 0), HasSubstr(R"("alerts":[])"));
}

TEST_F(RecoveryProcedure, AHomeSignsASecondProposalOnlyIfTheUserNamesTheFirst) {
  const std::vector<Words> inputs{statements({"BW", "EC"}), register_new_node()};
  stop({"EC"});
  propose("BW", "first", inputs);
  propose("EC", "second", inputs);
  const auto fingerprint = [&](const std::string& name) {
    return std::string(boost::json::parse(cli({"--json", "network", "recovery", file(name)})).at("block").as_string());
  };
  cli({"network", "recovery", file("second"), "--as", "AE", "--dry-run"});
  sign("first", {"AE", "AE", "BW"});
  const std::string unsigned_second = read(file("second"));
  const Words sign_second{"network", "recovery", file("second"), "--as", "AE"};
  const auto superseding = [&](const std::string& name) {
    Words command = sign_second;
    command.insert(command.end(), {"--supersede", fingerprint(name)});
    return command;
  };
  const auto names_first =
      AllOf(HasSubstr("RECOVERY_ALREADY_SIGNED"), HasSubstr("--supersede " + fingerprint("first")));
  EXPECT_THAT(cli(sign_second, 1), names_first);
  EXPECT_THAT(cli(superseding("second"), 1), names_first);
  EXPECT_EQ(read(file("second")), unsigned_second);

  cli(superseding("first"));
  EXPECT_NE(read(file("second")), unsigned_second);
  EXPECT_THAT(cli({"network", "recovery", file("first"), "--as", "IN"}, 1), HasSubstr("RECOVERY_ALREADY_SIGNED"));
  EXPECT_THAT(run_recovery("BW", {"carry-out", file("first"), file("second")}, kDaemonRefuses),
              HasSubstr("the files contain different recovery proposals"));
}

// On a new machine, a node cannot tell a new key from a copied one, so its operator declares it and every signer sees
// that.
TEST_F(RecoveryProcedure, SignersSeeTheDeclarationThatAKeyNeverVoted) {
  std::filesystem::remove_all(data("IN"));
  EXPECT_THAT(run_recovery("IN", {"statement", "--new-key", "--out", file("IN.statement")}, kDaemonRefuses),
              HasSubstr("the node key has run before"));
  network_.wipe("IN");
  EXPECT_THAT(run_recovery("IN", {"statement", "--out", file("IN.statement")}, kDaemonRefuses),
              HasSubstr("has never voted on any machine, add --new-key"));
  // The rest of this test uses the released names `rescue` and `testify`, to show that the aliases work.
  run_daemon("IN", {"rescue", "testify", "--new-key", "--out", file("IN.statement")});
  const Words of_bw = statements({"BW"});
  const Words new_node = register_new_node();
  stop({"EC"});
  run_daemon("EC", {"rescue", "propose", "--out", file("proposal"), of_bw[0], file("IN.statement"), new_node[0]});
  EXPECT_THAT(cli({"network", "rescue", file("proposal")}), ContainsRegex("IN +0 +unknown .*its key never voted"));
}

// Three of the four nodes run again, which would otherwise be a quorum.
TEST_F(RecoveryProcedure, ANodeDoesNotVoteAfterItsStatement) {
  statements({"BW", "EC"});
  start({"BW", "EC", "IN"});
  constexpr std::int64_t kLongMs = 8'000;
  const auto response = network_.client("IN").submit(network_.issue("BW", "IN", 9), kLongMs);
  EXPECT_TRUE(!response || response->outcome() == v1::OUTCOME_PENDING);
  const auto status = test::must(network_.client("BW").status());
  EXPECT_EQ(status->final_height(), 3U);
  EXPECT_FALSE(status->validator());
}

TEST_F(RecoveryProcedure, ADrillChangesNothingAndCannotBeSigned) {
  for (const std::string code : {"BW", "EC"})
    EXPECT_THAT(run_recovery(code, {"statement", "--dry-run", "--out", file(code + ".drill")}),
                HasSubstr("The network runs rules version 2."));
  propose("BW", "drill", {{file("BW.drill"), file("EC.drill")}, register_new_node()});
  const std::string before = read(file("drill"));
  EXPECT_THAT(cli({"network", "recovery", file("drill"), "--as", "BW", "--dry-run"}), HasSubstr("Nothing was signed"));
  EXPECT_THAT(cli({"network", "recovery", file("drill"), "--as", "BW"}, 2), HasSubstr("from a drill"));
  EXPECT_EQ(read(file("drill")), before);
  EXPECT_THAT(run_recovery("BW", {"carry-out", file("drill")}, kDaemonRefuses), HasSubstr("from a drill"));
  start({"BW", "IN"});
  finalize("BW", 4);
}

TEST_F(RecoveryProcedure, StatementsAndSignaturesAskForConfirmationOnATerminal) {
  const Words statement_command{
      KIMBERLITED_PATH, "recovery",          "statement", "--config", network_.configuration("BW").string(),
      "--out",          file("BW.statement")};
  const std::string journal = read(network_.journal_file("BW"));
  EXPECT_THAT(
      on_terminal("n", statement_command),
      AllOf(HasSubstr("newest final block is 3"), HasSubstr("cannot be undone"), HasSubstr("Nothing was changed")));
  EXPECT_FALSE(std::filesystem::exists(file("BW.statement")));
  EXPECT_TRUE(read(network_.journal_file("BW")) == journal);
  EXPECT_THAT(on_terminal("y", statement_command), HasSubstr("Wrote"));
  EXPECT_FALSE(read(network_.journal_file("BW")) == journal);

  const Words of_ec = statements({"EC"});
  propose("BW", "proposal", {{file("BW.statement")}, of_ec, register_new_node()});
  const std::string before = read(file("proposal"));
  const Words signing{
      KIMBERLITE_CLI_PATH, "--home", network_.folder().string(), "network", "recovery", file("proposal"), "--as", "BW"};
  EXPECT_THAT(on_terminal("n", signing), HasSubstr("nothing was signed"));
  EXPECT_EQ(read(file("proposal")), before);
  EXPECT_THAT(on_terminal("y", signing), HasSubstr("Signed for BW"));
}

/// The expected thresholds at one network size, copied from the manual's table rather than computed.
struct RecoverySize {
  std::size_t validators;
  std::size_t statements;
  std::size_t signatures;
};

class RecoveryAtEachSize : public RecoveryFixture, public ::testing::WithParamInterface<RecoverySize> {
 protected:
  RecoveryAtEachSize() : RecoveryFixture({.nodes = GetParam().validators}) {}
};

// All statements but one come from nodes that were stopped while the others finalized a certificate.
TEST_P(RecoveryAtEachSize, KeepsABlockThatOnlyOneSurvivorHas) {
  const Words& codes = network_.codes();
  const auto first = [&](std::size_t count) {
    return Words(codes.begin(), codes.begin() + static_cast<std::ptrdiff_t>(count));
  };
  const Words behind = first(GetParam().statements - 1);
  const std::string current = codes.at(behind.size());
  const Words lost(codes.begin() + static_cast<std::ptrdiff_t>(GetParam().statements), codes.end());
  finalize_with_votes_of(first(GetParam().statements), 1);
  stop(behind);
  finalize(current, 2);
  const auto certificate = test::must(network_.client(current).value("certificate/BW-0000002"));
  ASSERT_TRUE(certificate->has_value());
  stop(lost);
  const Words new_nodes = registrations(current, lost);
  stop({current});

  const Words too_few = statements(behind);
  EXPECT_THAT(propose(behind[0], "no", {too_few, new_nodes}, kDaemonRefuses), HasSubstr("NOT_ENOUGH_SIGNATURES"));
  propose(current, "proposal", {too_few, statements({current}), new_nodes});
  sign("proposal", first(GetParam().signatures - 1));
  EXPECT_THAT(run_recovery(current, {"carry-out", file("proposal")}, kDaemonRefuses),
              HasSubstr("Collect more signatures"));
  sign("proposal", {codes.back()});
  EXPECT_THAT(run_recovery(current, {"carry-out", "--dry-run", file("proposal")}), HasSubstr("would end"));
  run_recovery(current, {"carry-out", file("proposal")});

  for (const std::string& code : lost) replace_machine(code);
  start(codes);
  for (const std::string& code : codes)
    ASSERT_TRUE(eventually_votes_in(code, 2)) << code << ": " << network_.describe();
  finalize(lost.back(), 3);
  for (const std::string& code : codes)
    EXPECT_EQ(*test::must(network_.client(code).value("certificate/BW-0000002")), *certificate) << code;
  EXPECT_THAT(cli({"audit"}), HasSubstr("Audit passed"));
}

INSTANTIATE_TEST_SUITE_P(Validators, RecoveryAtEachSize,
                         ::testing::Values(RecoverySize{4, 2, 3}, RecoverySize{5, 2, 4}, RecoverySize{6, 3, 4},
                                           RecoverySize{7, 3, 5}, RecoverySize{9, 4, 6}),
                         [](const auto& size) { return std::to_string(size.param.validators); });

}  // namespace
}  // namespace kimberlite::cluster
