// This build must open, verify and continue the folders that earlier releases wrote, with the same keys and vote
// journals. tests/data/networks/ has one archive for each storage format and each rules version ever released. It holds
// the folder that that release's client made, with its nodes in their second epoch and one of them killed. An
// archive is never regenerated. upgrade_test.cc and `chaos --previous` run two builds in one network.
#include <gtest/gtest.h>
#include <signal.h>

#include <array>
#include <boost/json.hpp>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <span>
#include <string>

#include "cli/home/access_key.h"
#include "cli/nodes/proven_records.h"
#include "proto/base/files.h"
#include "proto/confidential/genesis_setting.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/cluster/harness/daemon_network.h"
#include "tests/cluster/harness/rules_upgrade.h"

namespace kimberlite::cluster {
namespace {

/// No archive holds a certificate with this number or a higher one.
constexpr std::uint64_t kFirstFreeNumber = 1'000;

class OldNetworkTest : public testing::TestWithParam<const char*> {
 protected:
  OldNetworkTest()
      : network_({.archive = std::string(KIMBERLITE_SOURCE_DIR "/tests/data/networks/") + GetParam() + ".tgz"}) {
    network_.start_all();
  }

  /// A client encrypts only to a recently proven key. The archive's blocks are too old for that, so the node must first
  /// have a checkpoint of a new block.
  bool proves_viewing_key(const std::string& code) {
    cli::ClientConfig config;
    config.nodes = {network_.address(code)};
    config.default_node = config.nodes.front().name;
    return cli::fetch_proven_record(config, network_.genesis(), kWaitTimeoutMs, "viewing-key/BW").has_value();
  }

  void commit(const std::string& through, std::uint64_t number) {
    if (has_confidential_values(network_.genesis())) {
      ASSERT_TRUE(wait_until(kWaitTimeoutMs, [&] { return proves_viewing_key(through); })) << network_.describe();
      std::vector<std::string> command = issue_command();  // The client encrypts the price.
      command.at(1) = "BW-000" + std::to_string(number);
      command.insert(command.begin(), {"--node", network_.address(through).grpc});
      run_cli_checked(network_, command);
      return;
    }
    const auto response =
        test::must(network_.client(through).submit(network_.issue("BW", "EC", number), kWaitTimeoutMs));
    ASSERT_EQ(response->outcome(), v1::OUTCOME_FINAL) << response->refusal().message() << network_.describe();
  }

  DaemonNetwork network_;
};

TEST_P(OldNetworkTest, IsOpenedAuditedAndContinued) {
  ASSERT_TRUE(network_.wait_all_ready(kWaitTimeoutMs)) << network_.describe();
  const auto shown = network_.run_cli({"show", "BW-0000001"});
  EXPECT_NE(shown.output.find("arrived"), std::string::npos) << shown.output;
  for (const auto& code : network_.codes()) {
    EXPECT_TRUE(wait_until(kWaitTimeoutMs,
                           [&] {
                             const auto status = network_.client(code).status();
                             return status && status->validator() && status->epoch() == 2;
                           }))
        << code << network_.describe();
  }
  // The network goes on without each node in turn, so every stored vote journal is used.
  std::uint64_t number = kFirstFreeNumber;
  for (const auto& offline : network_.codes()) {
    network_.signal(offline, SIGKILL);
    commit(offline == "AE" ? "BW" : "AE", ++number);
    network_.start(offline);
    ASSERT_TRUE(network_.wait_ready(offline, kWaitTimeoutMs)) << network_.describe();
  }
  ASSERT_TRUE(network_.wait_equal(1, kWaitTimeoutMs)) << network_.describe();
  run_cli_checked(network_, {"audit"});
}

// The archived network has an open motion and a review visit with an appointed team.
TEST(OldNetwork, ActivatesTheNextRulesVersionWithOpenMotionAndReview) {
  DaemonNetwork network({.archive = KIMBERLITE_SOURCE_DIR "/tests/data/networks/rules-2.tgz"});
  network.start_all();
  ASSERT_TRUE(network.wait_all_ready(kWaitTimeoutMs)) << network.describe();
  ASSERT_TRUE(wait_rules_known(network, "BW", 3, kWaitTimeoutMs));
  ASSERT_EQ(submit_for_outcome(network, "BW", sign_rules_begin(network, 3)), "final");
  run_cli_checked(network, {"motion", "support", "MO-1", "--as", "IN"});
  run_cli_checked(network, {"motion", "withdraw-objection", "MO-1", "--as", "AE"});
  run_cli_checked(network, {"review", "recuse", "RV-1", "--cause", "a cousin", "--as", "AE"});
  run_cli_checked(network, {"hold", "BW-0000001", "--cause", "SEALS_BROKEN"});
}

// Release 0.3.0 wrote rules-3.tgz. Four of its six validators lost their disks after block 7. Block 8 is a disaster
// recovery on the statements of BW and EC, which both had every final block. That release accepted two statements, so
// this recovery stays valid whatever new recoveries need. The roots below are those that the release printed.
constexpr const char* kRecoveredNetwork = KIMBERLITE_SOURCE_DIR "/tests/data/networks/rules-3.tgz";
constexpr const char* kLogRootBeforeRecovery = "577f6d14626952b87f9953b35b47ff703e209e9297bd5e10cff6a45bc2e6b922";
constexpr const char* kStoredLogRoot = "23a86d45b459ac3c4936e98cbc3a4704946149db956509f5cc008fa715612c28";
constexpr const char* kStoredStateRoot = "331f2423b9fae2c3abe5274fd1717fff05a49a3d9a046d55b38ff9b6980afbf1";
constexpr std::uint64_t kStoredHeight = 10;

/// Verifies a proof of BW-0000002 in the network's folder, and returns the log root that it rests on.
std::string proven_log_root(const DaemonNetwork& network, const std::string& file, std::int64_t epoch) {
  const auto proven =
      boost::json::parse(run_cli_checked(network, {"--json", "verify", (network.folder() / file).string()}).output);
  EXPECT_TRUE(proven.at("verified").as_bool()) << file;
  EXPECT_EQ(proven.at("epoch").as_int64(), epoch) << file;
  EXPECT_EQ(proven.at("record").at("state").as_string(), "confirmed") << file;
  EXPECT_EQ(proven.at("record").at("carats").as_string(), "100.00") << file;
  return std::string(proven.at("checkpoint_root").as_string());
}

TEST(OldNetwork, StoredProofsVerifyOnBothSidesOfARecovery) {
  const DaemonNetwork network({.archive = kRecoveredNetwork});
  EXPECT_EQ(proven_log_root(network, "proofs/before-recovery.proof", 1), kLogRootBeforeRecovery);
  EXPECT_EQ(proven_log_root(network, "proofs/across-recovery.proof", 2), kStoredLogRoot);
}

TEST(OldNetwork, ARecoveredLogKeepsItsRootsAndNotes) {
  DaemonNetwork network({.archive = kRecoveredNetwork});
  network.start("BW");  // without a quorum, no block is added
  ASSERT_TRUE(network.wait_equal(kStoredHeight, kWaitTimeoutMs)) << network.describe();
  const auto audited = boost::json::parse(run_cli_checked(network, {"--json", "audit"}).output);
  EXPECT_TRUE(audited.at("verified").as_bool());
  EXPECT_EQ(audited.at("log_root").as_string(), kStoredLogRoot);
  EXPECT_EQ(audited.at("state_root").as_string(), kStoredStateRoot);

  const auto office = std::make_shared<const cli::AccessKey>("BW", network.folder() / "keys/BW/body-BW-AUTHORITY.key",
                                                             network.genesis().chain_id);
  const auto notes = cli::HttpGet(network.address("BW").http, kHttpMs, office).get("/v1/office-notes?about=BW-0000001");
  ASSERT_TRUE(notes) << notes.error().to_string();
  EXPECT_TRUE(notes->contains("Seal S1 was checked at the counter.")) << *notes;
  EXPECT_TRUE(notes->contains("The parcel is unchanged after the recovery.")) << *notes;
}

TEST(OldNetwork, AnEmptyNodeFollowsAStoredRecoveryAndProvesAcrossIt) {
  DaemonNetwork network({.archive = kRecoveredNetwork});
  std::filesystem::remove_all(network.node_folder("ZA") / "data");
  network.start_all();
  ASSERT_TRUE(network.wait_ready("BW", kWaitTimeoutMs)) << network.describe();
  commit(network, "BW", kFirstFreeNumber);
  ASSERT_TRUE(network.wait_equal(kStoredHeight + 1, kWaitTimeoutMs)) << network.describe();
  const std::string proof = (network.folder() / "new.proof").string();
  run_cli_checked(network, {"--node", network.address("ZA").grpc, "prove", "BW-0000002", "--out", proof});
  EXPECT_NE(proven_log_root(network, "new.proof", 2), kStoredLogRoot);
}

TEST(OldNetwork, ABackupOfARecoveredLogSeedsANode) {
  DaemonNetwork network({.archive = kRecoveredNetwork});
  const std::string backup = (network.folder() / "backup").string();
  const auto made = DaemonNetwork::run_daemon({"backup", "--config", network.configuration("BW"), "--out", backup});
  ASSERT_EQ(made.exit_code, 0) << made.output;
  std::filesystem::remove_all(network.node_folder("EC") / "data/store");
  const auto seeded = DaemonNetwork::run_daemon({"seed", backup, "--config", network.configuration("EC")});
  ASSERT_EQ(seeded.exit_code, 0) << seeded.output;
  network.start("EC");  // It has no peer, so its log can come only from the backup.
  ASSERT_TRUE(network.wait_equal(kStoredHeight, kWaitTimeoutMs)) << network.describe();
  const auto audited =
      boost::json::parse(run_cli_checked(network, {"--json", "audit", "--http", network.address("EC").http}).output);
  EXPECT_EQ(audited.at("log_root").as_string(), kStoredLogRoot);
  EXPECT_EQ(audited.at("state_root").as_string(), kStoredStateRoot);
}

/// The end of an archive's log, as the release that wrote it printed it.
struct StoredTip {
  std::uint64_t height;
  const char* log_root;
  const char* state_root;
};

/// An HTTP path, and a text that its response contains.
struct StoredText {
  const char* path;
  const char* text;
};

/// Starts only BW's node, audits its log, and reads the texts as BW's office.
void expect_stored_contents(DaemonNetwork& network, const StoredTip& tip, std::span<const StoredText> texts) {
  network.start("BW");  // without a quorum, no block is added
  ASSERT_TRUE(network.wait_equal(tip.height, kWaitTimeoutMs)) << network.describe();
  const auto audited = boost::json::parse(run_cli_checked(network, {"--json", "audit"}).output);
  EXPECT_EQ(audited.at("log_root").as_string(), tip.log_root);
  EXPECT_EQ(audited.at("state_root").as_string(), tip.state_root);
  const auto office = std::make_shared<const cli::AccessKey>("BW", network.folder() / "keys/BW/body-BW-AUTHORITY.key",
                                                             network.genesis().chain_id);
  cli::HttpGet http(network.address("BW").http, kHttpMs, office);
  ASSERT_TRUE(network.wait_for_tables("BW", http)) << network.describe();
  for (const auto& [path, text] : texts) {
    const auto response = http.get(path);
    EXPECT_TRUE(response && response->contains(text))
        << path << " lacks " << text << ": " << (response ? *response : response.error().to_string());
  }
}

/// Deletes the data and keys of BW's node, and restores it from the archive's backup/.
void restore_stored_backup(const DaemonNetwork& network) {
  for (const char* lost : {"data", "node.key", "viewing-keys"})
    std::filesystem::remove_all(network.node_folder("BW") / lost);
  const auto restored = DaemonNetwork::run_daemon(
      {"restore", (network.folder() / "backup").string(), "--config", network.configuration("BW")});
  ASSERT_EQ(restored.exit_code, 0) << restored.output;
}

// Release 0.4.0 wrote rules-4.tgz. It has confidential values, a recorded certificate, a document, office records, and
// a backup of BW's node. That release's backups have no documents.
constexpr const char* kConfidentialNetwork = KIMBERLITE_SOURCE_DIR "/tests/data/networks/rules-4.tgz";
constexpr StoredTip kConfidentialTip{.height = 18,
                                     .log_root = "6b347f4ddf1f5681689021cdcb29317c3eafed38c4a0c022d56adf77382fbc84",
                                     .state_root = "9fb20959c53b986377067325fa57e2f6d37c4db2a29b491a0e19581957e8f195"};
constexpr auto kConfidentialTexts = std::to_array<StoredText>({
    {"/v1/opening/BW-0000001", R"("usd":"1200.00")"},
    {"/v1/record/certificate/AO-0000123-BW", R"("vouched_by":"importer_only")"},
    {"/v1/office-notes?about=BW-0000001", "The seal was checked at the counter."},
    {"/v1/office/companies", "Kalahari Rough"},
});

TEST(OldNetwork, AConfidentialLogKeepsItsRootsValuesAndDocuments) {
  DaemonNetwork network({.archive = kConfidentialNetwork});
  expect_stored_contents(network, kConfidentialTip, kConfidentialTexts);
  run_cli_checked(network, {"audit", "--documents"});
  run_cli_checked(network, {"verify", (network.folder() / "proofs/BW-0000002.proof").string()});
}

TEST(OldNetwork, AStoredBackupIsRestored) {
  DaemonNetwork network({.archive = kConfidentialNetwork});
  ASSERT_NO_FATAL_FAILURE(restore_stored_backup(network));
  expect_stored_contents(network, kConfidentialTip, kConfidentialTexts);
}

// Release 0.5.0 wrote rules-5.tgz. It has confidential values, corrections, write-offs, a supplement, a document,
// office records, and a backup of BW's node. BW-0000002 comes from the note BW-P-1, was corrected four times, and is
// the allocated source of IN-0000001.
constexpr const char* kCorrectedNetwork = KIMBERLITE_SOURCE_DIR "/tests/data/networks/rules-5.tgz";
constexpr StoredTip kCorrectedTip{.height = 56,
                                  .log_root = "e2fe16b54fba28acbb2288b9f428d2bc6be525bb0866be35abbe9e9a793d6990",
                                  .state_root = "40bb26b5dff116481435a045c05df07d4ce621726925cd8616f040286f0f6b40"};
constexpr auto kCorrectedTexts = std::to_array<StoredText>({
    {"/v1/opening/BW-0000002", R"("usd":"9000.00")"},
    {"/v1/opening/BW-0000002", R"("usd":"800000.00")"},  // before the correction of the receipt
    {"/v1/record/certificate/BW-0000002", R"("corrections":4)"},
    {"/v1/record/certificate/BW-0000002", R"("written_off_carats":"5.00")"},
    {"/v1/record/certificate/BW-0000003", R"("received_carats":"45.00")"},
    {"/v1/record/certificate/IN-0000001", R"("allocated":true)"},
    {"/v1/record/correction/BW-0000002-C1", R"("carats":"100.00")"},
    {"/v1/record/correction/BW-0000002-C2", R"("step":"refusal")"},
    {"/v1/record/correction/BW-0000002-C3", R"("action":"correct.receipt")"},
    {"/v1/record/correction/BW-0000002-C4", R"("party":"IN","holder":"IN-AUTHORITY")"},
    {"/v1/record/correction/BW-0000003-C1", R"("supplement":"DELIVERY-2")"},
    {"/v1/record/correction/BW-0000004-C1", R"("rejection":"see the invoice")"},
    {"/v1/record/correction/BW-0000004-C2", R"("state":"pending")"},
    {"/v1/record/write-off/IN-POLISHED", R"("kind":"polished")"},
    {"/v1/record/write-off/IN-LOST", R"("cancelled":true)"},
    {"/v1/record/licence/BW-MINE-1", R"("until_date":"2027-12-31")"},
    {"/v1/record/trade-note/BW-P-1", R"("carats":"150.00")"},
    {"/v1/office-notes?about=BW-0000001", "The seal was checked at the counter."},
    {"/v1/office-notes?about=BW-0000002", "*** asked for a copy."},  // an erased company
    {"/v1/office/companies", "Sample Mining Ltd"},
    {"/v1/office/foreign-parties?numbers=BW-0000001", "Sample Diggers Ltd"},  // its former name
    {"/v1/office/foreign-parties?numbers=BW-0000002", "Sample Mining (Pty) Ltd"},
    {"/v1/office/foreign-parties?numbers=BW-0000006", "Sample Gems NV"},
    {"/v1/office/foreign-parties?numbers=BW-0000006", "Sample Polishing Pvt Ltd"},  // from the activity log
    {"/v1/office/people", "Officer A"},
    {"/v1/office/invitations", "Example Rough Buyers Ltd"},
    {"/v1/office/applications", "Attach the invoice."},
    {"/v1/office/approved-application?number=BW-0000005", "INV-17"},
    {"/v1/office/approved-application?number=BW-0000005", "invoice.pdf"},
    {"/v1/office/approved-application?number=BW-0000005", "The weight agrees."},
    {"/v1/office/prints?number=BW-0000005", R"("count":1)"},
    {"/v1/office/prints?number=BW-0000005", "Sample Diamond Office"},
    {"/v1/office/remarks?number=AO-0000123-BW", "The parcel was collected."},
});

TEST(OldNetwork, ACorrectedLogKeepsItsRootsRecordsAndDocuments) {
  DaemonNetwork network({.archive = kCorrectedNetwork});
  expect_stored_contents(network, kCorrectedTip, kCorrectedTexts);
  run_cli_checked(network, {"audit", "--documents"});
}

TEST(OldNetwork, AStoredBackupIsRestoredWithCorrectionsAndDocuments) {
  DaemonNetwork network({.archive = kCorrectedNetwork});
  ASSERT_NO_FATAL_FAILURE(restore_stored_backup(network));
  expect_stored_contents(network, kCorrectedTip, kCorrectedTexts);
  run_cli_checked(network, {"audit", "--documents"});
}

TEST(OldNetwork, StoredProofEvidenceAndValuesOfACorrectedCertificateVerify) {
  const DaemonNetwork network({.archive = kCorrectedNetwork});
  const std::filesystem::path proofs = network.folder() / "proofs";
  for (const char* file : {"BW-0000002.proof", "BW-0000002.evidence"}) {
    const std::string output = run_cli_checked(network, {"--json", "verify", (proofs / file).string()}).output;
    const auto proven = boost::json::parse(output);
    EXPECT_EQ(proven.at("checkpoint_root").as_string(), kCorrectedTip.log_root) << file;
    EXPECT_TRUE(output.contains("BW-0000002-C4")) << output;
  }
  const auto values = run_cli_checked(network, {"values", "check", (proofs / "corrected.values").string(), "--csv"});
  for (const char* value : {"declared,9000.00", "earlier,800000.00", "received,1500.00"})
    EXPECT_TRUE(values.output.contains(value)) << values.output;
}

// Release 0.6.0 wrote rules-6.tgz. BW-0000002 is mixed production, of which ZA re-exported a part before it returned to
// paper. BW-0000003 is a forgotten export. The archive also has an attachment, a backup of BW's node, and the folder of
// a log monitor.
constexpr const char* kLeftNetwork = KIMBERLITE_SOURCE_DIR "/tests/data/networks/rules-6.tgz";
constexpr StoredTip kLeftTip{.height = 22,
                             .log_root = "4e848a7eb5460e57e170932f2bc0939b146cb47497b284abc35bc18721196809",
                             .state_root = "86b755daff334f4b5596d009f8f1c374097435dfaeeff403d5316830fdb4ed75"};
constexpr std::size_t kStoredFileBytesMax = 1'000;
constexpr auto kLeftTexts = std::to_array<StoredText>({
    {"/v1/opening/BW-0000002", R"("usd":"9000.00")"},
    {"/v1/record/certificate/BW-0000002", R"("mined_carats":"70.00")"},
    {"/v1/record/certificate/BW-0000003", R"("overdue_entry":true)"},
    {"/v1/record/certificate/ZA-0000002-IN", R"("vouched_by":"importer_only")"},
    {"/v1/record/participant/ZA", R"("disconnected":"2026-11-14T00:00:00Z")"},
    {"/v1/closed_stock?origin=AO", R"("closed_centicarats":4000)"},
    {"/v1/office-notes?about=BW-0000001", "The seal was checked at the counter."},
    {"/v1/office/applications", "Sample Cutters Ltd"},
});

TEST(OldNetwork, ALogWithADepartureKeepsItsRootsRecordsAndEvidence) {
  DaemonNetwork network({.archive = kLeftNetwork});
  expect_stored_contents(network, kLeftTip, kLeftTexts);
  for (const char* file : {"proofs/BW-0000002.proof", "proofs/ZA-0000001.evidence"}) {
    const auto proven = run_cli_checked(network, {"--json", "verify", (network.folder() / file).string()});
    EXPECT_EQ(boost::json::parse(proven.output).at("checkpoint_root").as_string(), kLeftTip.log_root) << file;
  }
  // The monitor remembers since when the log has not grown.
  constexpr int kFrozenExitCode = 8;
  const auto monitored = run_cli_checked(network,
                                         {"monitor", "--once", "--state", (network.folder() / "monitor").string(),
                                          "--tiles", "http://" + network.address("BW").http},
                                         kFrozenExitCode);
  EXPECT_TRUE(monitored.output.contains("44 entries have passed")) << monitored.output;
}

TEST(OldNetwork, AStoredBackupIsRestoredWithItsAttachment) {
  DaemonNetwork network({.archive = kLeftNetwork});
  ASSERT_NO_FATAL_FAILURE(restore_stored_backup(network));
  expect_stored_contents(network, kLeftTip, kLeftTexts);
  const auto attachment =
      read_file(network.node_folder("BW") / "data/attachments/5653809a866b35d665e55799e4d7152f", kStoredFileBytesMax);
  EXPECT_EQ(attachment.value_or(""), "Invoice INV-21 for 8.00 ct.\n");
}

INSTANTIATE_TEST_SUITE_P(Released, OldNetworkTest,
                         testing::Values("format-1", "rules-2", "rules-3", "rules-4", "rules-5", "rules-6"),
                         [](const auto& row) {
                           std::string name = row.param;
                           std::erase(name, '-');
                           return name;
                         });

}  // namespace
}  // namespace kimberlite::cluster
