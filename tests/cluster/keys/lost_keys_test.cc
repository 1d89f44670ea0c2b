// Tests the procedures in deploy/manual/operations/lost-keys.md. The two-week procedure in which the participants grant
// a new root key is covered by the ledger's unit tests instead.
#include <gmock/gmock.h>

#include <filesystem>

#include "cli/home/stored_key.h"
#include "proto/crypto/digest.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/cluster/harness/daemon_network.h"

namespace kimberlite::cluster {
namespace {

using ::testing::HasSubstr;

class LostKeys : public ::testing::Test {
 protected:
  void SetUp() override {
    write(passphrase_, "correct horse\n");
    std::filesystem::permissions(passphrase_, std::filesystem::perms::owner_read);
  }

  std::string file(const std::string& name) const { return (keys_ / name).string(); }
  std::string public_key(const std::string& name) const { return cli::public_key_for_display(keys_ / name)->hex(); }
  /// Runs the command, expects success, and returns its output.
  std::string run_ok(std::vector<std::string> command) const {
    const auto printed = run_command(std::move(command));
    EXPECT_EQ(printed.exit_code, 0) << printed.output;
    return printed.output;
  }
  DaemonNetwork::CommandResult run_command(std::vector<std::string> command) const {
    command.insert(command.begin(), {"--passphrase-file", passphrase_});
    return network_.run_cli(command);
  }

  /// Repeats the query until its output contains `text`, or no longer contains it if `present` is false. The tables lag
  /// behind the log.
  bool eventually_prints(const std::vector<std::string>& query, const std::string& text, bool present = true) const {
    return wait_until(kWaitTimeoutMs, [&] {
      const auto printed = run_command(query);
      return printed.exit_code == 0 && (printed.output.find(text) != std::string::npos) == present;
    });
  }

  ReadyNetwork network_{kOneNode};
  const std::filesystem::path keys_ = network_.folder() / "keys" / "BW";
  const std::string passphrase_ = (network_.folder() / "passphrase").string();
};

TEST_F(LostKeys, OfficeKeyIsRevokedAndReplaced) {
  const std::string lost = public_key("body-BW-AUTHORITY.key");
  EXPECT_TRUE(eventually_prints({"query", "keys", "party=BW"}, lost)) << "the public key can be found without its file";
  run_ok({"key", "revoke", lost, "--as", "BW"});
  const std::vector<std::string> issue = issue_command();
  const auto thief = run_command(issue);
  EXPECT_NE(thief.exit_code, 0);
  EXPECT_THAT(thief.output, HasSubstr("KEY_REVOKED"));
  std::filesystem::remove(keys_ / "body-BW-AUTHORITY.key");
  run_ok({"keys", "new", file("body-BW-AUTHORITY.key")});
  const std::string found = public_key("body-BW-AUTHORITY.key");
  run_ok({"key", "register", found, "--as", "BW", "--kind", "body", "--holder", "BW-AUTHORITY", "--exporting"});
  run_ok(issue);
  EXPECT_TRUE(eventually_prints({"query", "events", "public_key=" + found}, "cert.issue"))
      << "events can be listed by signing key";
}

TEST_F(LostKeys, MisregisteredRecoveryKeyIsDetectedAndFixed) {
  const std::string digest = sha256(cli::public_key_for_display(keys_ / "next.key")->view()).hex();
  run_ok({"key", "set-recovery", sha256(read(keys_ / "next.key")).hex(), "--as", "BW"});
  EXPECT_THAT(run_ok({"keys", "show", file("next.key")}), HasSubstr(digest));
  const std::vector<std::string> on_the_ledger{"query", "keys", "party=BW", "kind=root"};
  EXPECT_TRUE(eventually_prints(on_the_ledger, digest, false));
  run_ok({"keys", "new", file("next-again.key")});
  const auto refused = run_command({"key", "replace", file("next-again.key"), "--as", "BW"});
  EXPECT_NE(refused.exit_code, 0);
  EXPECT_THAT(refused.output, HasSubstr("is not the recovery key that is registered for BW"));

  run_ok({"key", "set-recovery", file("next.key"), "--as", "BW"});
  EXPECT_TRUE(eventually_prints(on_the_ledger, digest));
  const std::string recovery_key = public_key("next.key");
  run_ok({"key", "replace", file("next-again.key"), "--as", "BW"});
  EXPECT_EQ(public_key("root.key"), recovery_key);
}

}  // namespace
}  // namespace kimberlite::cluster
