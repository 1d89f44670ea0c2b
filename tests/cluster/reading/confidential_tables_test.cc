// Tests a node's folder of viewing keys, its tables with decrypted values, and the audit of a network with confidential
// values. All steps share one network. tests/unit/tables/value_tables_test.cc covers each table and each kind of
// reader.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>

#include <filesystem>
#include <string>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/genesis.pb.h"
#include "node/tables/sqlite.h"
#include "proto/confidential/value.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/cluster/harness/daemon_network.h"

namespace kimberlite::cluster {
namespace {

class ConfidentialTables : public testing::Test {
 protected:
  static constexpr std::int64_t kCents = 918'273'645;
  /// The value as SQLite stores it: four bytes, big-endian.
  static constexpr const char* kStoredCents = "\x36\xbb\xbe\x6d";
  static constexpr const char* kCentsText = "918273645";

  Recipient recipient(const std::string& code) const {
    for (const v1::GenesisParticipant& participant : network_.genesis().genesis->participants())
      if (participant.code() == code) return {participant.viewing_key(), 1};
    return {};
  }

  /// Issues BW-0000001 to IN.
  void issue() {
    v1::Event event = DaemonNetwork::issue_event("BW", "IN", 1);
    v1::CertificateIssue& certificate = *event.mutable_certificate_issue();
    certificate.clear_value_cents();
    certificate.mutable_hs_lines(0)->clear_value_cents();
    *certificate.mutable_encrypted_value() =
        encrypt_value(network_.genesis().chain_id.view(), certificate.number(), std::vector{kCents}, new_value_seed(),
                      {recipient("BW"), recipient("IN")});
    const std::string envelope = network_.sign(network_.wallet().office("BW", "BW-AUTHORITY").value(), event);
    const auto response = test::must(network_.client("BW").submit(envelope, kWaitTimeoutMs));
    ASSERT_EQ(response->outcome(), v1::OUTCOME_FINAL) << response->refusal().message();
    ASSERT_TRUE(network_.wait_equal(1, kWaitTimeoutMs)) << network_.describe();
  }

  /// Waits until `node` shows the certificate to `reader`, with or without its value.
  bool shows(const std::string& node, const std::string& reader, bool with_value) {
    const cli::NodeAddress& address = network_.address(node);
    return wait_until(kWaitTimeoutMs, [&] {
      const std::string rows = network_
                                   .run_cli({"query", "certificates_values", "--json", "--read-as", reader, "--node",
                                             address.grpc, "--http", address.http})
                                   .output;
      return rows.contains("BW-0000001") && rows.contains(kCentsText) == with_value;
    });
  }

  /// Returns the names of the node's data files that contain the value.
  std::vector<std::string> files_with_value(const std::string& node) const {
    std::vector<std::string> names;
    std::error_code error;
    const std::filesystem::path tables = network_.node_folder(node) / "data" / "tables";
    for (std::filesystem::recursive_directory_iterator entry(tables, error), end; !error && entry != end;
         entry.increment(error))
      if (std::error_code gone; entry->is_regular_file(gone) && read(entry->path()).contains(kStoredCents))
        names.push_back(entry->path().lexically_relative(tables).string());
    return names;
  }

  /// Runs an audit with these further arguments, and returns the value in its database.
  std::string audited_value(const std::filesystem::path& file, std::vector<std::string> arguments) const {
    arguments.insert(arguments.begin(), {"audit", "--sqlite", file.string()});
    EXPECT_THAT(run_cli_checked(network_, arguments).output, testing::ContainsRegex("proven totals +none"));
    tables::Database database = tables::Database::open(file, tables::Database::Mode::kRead).value();
    tables::Statement row = database.prepare("SELECT quote(value_cents) FROM certificates").value();
    return row.step().value() ? row.text(0) : "no row";
  }

  static bool is_private(const std::filesystem::path& file) {
    using std::filesystem::perms;
    return (std::filesystem::status(file).permissions() & (perms::group_all | perms::others_all)) == perms::none;
  }

  void expect_gate() {
    EXPECT_TRUE(shows("BW", "BW", true));
    EXPECT_TRUE(shows("IN", "IN", true));
    EXPECT_TRUE(shows("IN", "IN/IN-TRADER-01", true));
    for (const char* reader : {"EC", "IN", "WDC", "IN/IN-TRADER-01"}) EXPECT_TRUE(shows("BW", reader, false)) << reader;
    EXPECT_TRUE(shows("EC", "EC", false));
    EXPECT_THAT(files_with_value("EC"), testing::IsEmpty());
    EXPECT_THAT(files_with_value("BW"),
                testing::AllOf(testing::Not(testing::IsEmpty()), testing::Each(testing::StartsWith("opened/"))));
    for (const std::string& name : files_with_value("BW"))
      EXPECT_TRUE(is_private(network_.node_folder("BW") / "data" / "tables" / name)) << name;
  }

  void expect_audits() {
    const std::filesystem::path own = network_.folder() / "own.sqlite";
    EXPECT_EQ(audited_value(own, {"--viewing-keys", keys_.string()}), kCentsText);
    EXPECT_TRUE(is_private(own));
    EXPECT_EQ(audited_value(network_.folder() / "third.sqlite", {"--read-as", "EC"}), "NULL");
    const std::string copy = (network_.folder() / "copy").string();
    run_cli_checked(network_, {"mirror", "--out", copy, "--read-as", "WDC"});
    EXPECT_EQ(audited_value(network_.folder() / "observed.sqlite", {"--read-as", "WDC"}), "NULL");
  }

  ReadyNetwork network_{{.members_only = true, .confidential = true}};
  const std::filesystem::path keys_ = network_.node_folder("BW") / "viewing-keys";
};

TEST_F(ConfidentialTables, FollowTheFolderOfViewingKeys) {
  ASSERT_NO_FATAL_FAILURE(issue());
  expect_gate();
  expect_audits();

  // A running node erases the values of a removed key, reports a bad file, and decrypts with an added key.
  const std::filesystem::path key = keys_ / "BW-1.key";
  const std::string key_text = read(key);
  std::filesystem::remove(key);
  EXPECT_TRUE(shows("BW", "BW", false));
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] { return files_with_value("BW").empty(); }));
  write(keys_ / "A.key", "not a key");
  write(key, key_text);
  EXPECT_TRUE(shows("BW", "BW", true));
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] {
    return read(network_.log_file("BW")).contains("A.key: a viewing key file must have one line");
  }));

  std::filesystem::remove(network_.node_folder("BW") / "data" / "tables" / "opened" / "ledger.sqlite");
  EXPECT_TRUE(shows("BW", "BW", true)) << "the node rebuilds a deleted file";

  // A key that is removed while the node is stopped.
  network_.signal("IN", SIGTERM);
  std::filesystem::remove(network_.node_folder("IN") / "viewing-keys" / "IN-1.key");
  network_.start("IN");
  EXPECT_TRUE(shows("IN", "IN", false));
  EXPECT_THAT(files_with_value("IN"), testing::IsEmpty());

  // The keys and the log are enough to show every value again.
  network_.signal("BW", SIGTERM);
  network_.wipe("BW");
  network_.start("BW");
  EXPECT_TRUE(shows("BW", "BW", true)) << network_.describe();
}

}  // namespace
}  // namespace kimberlite::cluster
