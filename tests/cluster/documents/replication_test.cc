// Tests that real daemons replicate, repair and delete the files of documents, and keep making blocks meanwhile.
#include <gtest/gtest.h>
#include <signal.h>

#include <filesystem>
#include <string>

#include "proto/base/civil_time.h"
#include "proto/messages/strict.h"
#include "tests/cluster/documents/document_network.h"
#include "tests/cluster/harness/process_stats.h"

namespace kimberlite::cluster {
namespace {

/// Returns the size of each file below a folder.
std::vector<std::uintmax_t> file_sizes_below(const std::filesystem::path& folder) {
  std::vector<std::uintmax_t> sizes;
  std::error_code error;
  for (std::filesystem::recursive_directory_iterator entry(folder, error), end; !error && entry != end;
       entry.increment(error))
    if (std::error_code gone; entry->is_regular_file(gone)) sizes.push_back(entry->file_size(gone));
  return sizes;
}

bool has_partial_file(const DocumentNetwork& network, const std::string& code) {
  const auto sizes = file_sizes_below(network.documents_folder(code) / "partial");
  return !sizes.empty() && sizes.front() > 0;
}

TEST(DocumentReplication, ReachesEveryNodeAndRefillsAWipedOne) {
  DocumentNetwork network;
  for (const std::string& code : network.codes())
    std::ofstream(network.configuration(code), std::ios::app)
        << "[sync]\nsnapshot_every_blocks = 2\nfrom = \"genesis\"\n";
  start_ready(network);
  const std::string report = random_bytes(20'000'000);
  network.add("AE", report);
  EXPECT_TRUE(network.get("AE", network.office("BW"), "BW", report).body == report)
      << "it is readable once it is final";
  for (const std::string& code : network.codes()) ASSERT_TRUE(network.serves(code, "BW", report)) << code;
  const auto copies = [&] {
    return network.request("AE", network.office("BW"), "HEAD", network.path_of("BW", report))
        .headers["kimberlite-copies"];
  };
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] { return copies() == "4"; }));
  for (std::uint64_t number = 1; number <= 4; ++number) commit(network, "BW", number);

  for (const std::string from : {"genesis", "snapshot"}) {
    network.signal("IN", SIGKILL);
    EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] { return copies() == "3"; }));
    network.wipe("IN");
    std::filesystem::remove(network.log_file("IN"));
    network.reconfigure("IN", "\"genesis\"\n", "\"" + from + "\"\n");
    network.restart("IN", SIGKILL);
    EXPECT_TRUE(network.serves("IN", "BW", report)) << from;
    EXPECT_TRUE(network.reports("IN", "kimberlite_documents_stored 1"));
    const std::string log = read(network.log_file("IN"));
    EXPECT_EQ(log.substr(log.find(" height=", log.find(" started ")), 9) == " height=0", from == "genesis") << log;
  }
}

TEST(DocumentReplication, AKillAtAnyStepLeavesAWholeFileOrNone) {
  DocumentNetwork network;
  network.reconfigure("IN", "= 100000", "= 32");
  start_ready(network);
  const std::string report = random_bytes(600'000);
  using Sizes = std::vector<std::uintmax_t>;
  {
    api::HttpClient client(network.http_port("BW"));
    client.send(network.head_of("BW", network.office("BW"), "PUT", network.path_of("BW", report),
                                network.length_header(report.size())) +
                report.substr(0, 300'000));
    ASSERT_TRUE(wait_until(kWaitTimeoutMs, [&] { return has_partial_file(network, "BW"); }));
    network.restart("BW", SIGKILL);
    EXPECT_EQ(file_sizes_below(network.documents_folder("BW")), Sizes()) << "killed during the upload";
  }

  ASSERT_EQ(network.put("BW", network.office("BW"), report).status, 200U);
  EXPECT_EQ(network.get("BW", network.office("BW"), "BW", report).status, 404U) << "nothing is served before the event";
  network.signal("BW", SIGKILL);
  EXPECT_EQ(file_sizes_below(network.documents_folder("BW")), Sizes{report.size()}) << "killed after the upload";

  // The only holder is down when the event becomes final.
  ASSERT_EQ(network.list("EC", network.office("BW"), report, "participants"), "final");
  EXPECT_TRUE(network.reports("EC", "kimberlite_documents_missing 1"));
  api::HttpReply missing = network.get("EC", network.office("BW"), "BW", report);
  EXPECT_EQ(reason_in(missing), "503 DOCUMENT_MISSING");
  EXPECT_EQ(missing.headers["kimberlite-copies"], "0");
  EXPECT_TRUE(network.put("EC", network.office("BW"), report).body.contains("\"stored\""));

  ASSERT_TRUE(wait_until(kWaitTimeoutMs, [&] { return has_partial_file(network, "IN"); }));
  network.signal("IN", SIGKILL);
  EXPECT_FALSE(std::filesystem::exists(network.file_at("IN", "BW", report))) << "killed during the download";
  network.reconfigure("IN", "= 32", "= 100000");
  network.restart("IN", SIGKILL);
  network.restart("BW", SIGKILL);
  for (const std::string& code : network.codes()) {
    EXPECT_TRUE(network.serves(code, "BW", report)) << code;
    EXPECT_TRUE(network.reports(code, "kimberlite_documents_stored 1")) << code;
    EXPECT_EQ(file_sizes_below(network.documents_folder(code)), Sizes{report.size()}) << code;
  }
}

TEST(DocumentReplication, DamagedFilesAreReportedAndReplaced) {
  DocumentNetwork network;
  start_ready(network);
  const std::string report = random_bytes(300'000);
  std::string altered = report;
  altered[100] ^= 1;
  network.add("BW", report);
  for (const std::string& code : network.codes()) ASSERT_TRUE(network.reports(code, "kimberlite_documents_stored 1"));

  write(network.file_at("EC", "BW", report), altered);
  EXPECT_EQ(network.get("EC", network.office("EC"), "BW", report).status, 0U) << "the download must not complete";
  EXPECT_TRUE(network.serves("EC", "BW", report));
  EXPECT_TRUE(read(network.log_file("EC")).contains("document_damaged"));
  write(network.file_at("AE", "BW", report), report.substr(1));
  EXPECT_TRUE(network.serves("AE", "BW", report)) << "a truncated file";

  // Nobody reads the file this time. The restarted node finds the damage itself, and so does each peer that it asks.
  for (const std::string& code : network.codes()) {
    ASSERT_TRUE(wait_until(kWaitTimeoutMs, [&] { return read(network.file_at(code, "BW", report)) == report; }));
    write(network.file_at(code, "BW", report), altered);
  }
  network.restart("IN", SIGTERM);
  for (const std::string& code : network.codes())
    EXPECT_TRUE(network.reports(code, "kimberlite_documents_damaged 1")) << code;
  commit(network, "BW", 1);
  ASSERT_EQ(network.put("AE", network.office("BW"), report).status, 200U);
  for (const std::string& code : network.codes()) {
    EXPECT_TRUE(network.reports(code, "kimberlite_documents_damaged 0")) << code;
    EXPECT_EQ(file_sizes_below(network.documents_folder(code)).size(), 1U) << code;
  }
}

TEST(DocumentReplication, AFullDiskOrARefusalStopsOnlyDocuments) {
  DocumentNetwork network;
  const std::string report = random_bytes(100'000);
  network.reconfigure("IN", "free_megabytes_min = 1", "free_megabytes_min = 1000000000");
  start_ready(network);
  EXPECT_EQ(reason_in(network.put("IN", network.office("BW"), report)), "507 NO_SPACE");
  network.add("BW", report);
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] {
    return network.request("IN", {}, "GET", "/readyz").body.contains("documents are not being fetched");
  }));
  EXPECT_TRUE(network.reports("IN", "kimberlite_documents_missing 1"));

  ASSERT_TRUE(network.serves("AE", "BW", report));
  network.reconfigure("AE", "[documents]", "[documents]\nrefuse = [\"" + sha256(report).hex() + "\"]");
  EXPECT_EQ(reason_in(network.get("AE", network.office("BW"), "BW", report)), "451 DOCUMENT_REFUSED");
  EXPECT_EQ(reason_in(network.put("AE", network.office("BW"), report)), "451 DOCUMENT_REFUSED");
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] { return network.client("AE").status()->documents_refused() == 1; }));
  EXPECT_TRUE(file_sizes_below(network.documents_folder("AE")).empty());
  network.signal("EC", SIGKILL);
  commit(network, "IN", 1);  // This block needs the votes of IN and AE.
}

TEST(DocumentReplication, AWithdrawnFileLeavesEveryDiskAfterThirtyDays) {
  DocumentNetwork network({.clock = "replay", .begin = parse_time("2007-03-01T00:00:00Z").value()});
  start_ready(network);
  const std::string report = random_bytes(100'000);
  network.add("BW", report, "public");
  for (const std::string& code : network.codes()) ASSERT_TRUE(network.reports(code, "kimberlite_documents_stored 1"));
  const auto advance_to = [&](const char* time) {
    ASSERT_EQ(network.submit("BW", network.wallet().clock().value(), {{"action", "clock.advance"}, {"to", time}}),
              "final");
  };
  ASSERT_EQ(network.submit("BW", network.office("BW"),
                           {{"action", "document.withdraw"}, {"digest", sha256(report).hex()}, {"cause", "a name"}}),
            "final");
  advance_to("2007-03-30T23:59:59Z");
  for (const std::string& code : network.codes()) {
    ASSERT_TRUE(network.reports(code, "kimberlite_documents_stored 0"));
    EXPECT_EQ(reason_in(network.get(code, {}, "BW", report)), "410 DOCUMENT_WITHDRAWN");
    EXPECT_EQ(network.get(code, network.office("EC"), "BW", report).status, code == "EC" ? 200U : 410U) << code;
  }

  network.signal("IN", SIGKILL);  // This node is offline when the time runs out, and keeps its file until it is back.
  advance_to("2007-03-31T00:00:00Z");
  network.restart("IN", SIGKILL);
  const auto all_disks_are_empty = [&] {
    return std::ranges::all_of(
        network.codes(), [&](const auto& code) { return file_sizes_below(network.documents_folder(code)).empty(); });
  };
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, all_disks_are_empty));
  // A node that rebuilds its ledger replays the event that added the file, and has the old file from a backup.
  network.signal("AE", SIGKILL);
  std::filesystem::remove_all(network.node_folder("AE") / "data" / "store");
  write(network.file_at("AE", "BW", report), report);
  network.restart("AE", SIGKILL);
  ASSERT_TRUE(network.wait_equal(4, kWaitTimeoutMs));
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, all_disks_are_empty));
  EXPECT_EQ(network.get("EC", network.office("EC"), "BW", report).status, 410U);
}

TEST(DocumentReplication, WrongBytesFromAPeerAreDroppedAndStopNoBlock) {
  DocumentNetwork network;
  start_ready(network);
  const std::vector<std::string> order = in_connection_order(network);
  const std::string& node = order[1];
  const ByzantinePeer byzantine(network, order[0]);
  std::unique_ptr<net::RawPeer> peer;
  // A node refuses a peer for a moment after its previous connection.
  ASSERT_TRUE(wait_until(kWaitTimeoutMs,
                         [&] { return (peer = byzantine.connect(node, std::chrono::seconds(30))) != nullptr; }));
  const std::string report = random_bytes(1'000);
  ASSERT_EQ(network.list(node, network.office("BW"), report, "public"), "final");
  for (bool has_sent_piece = false; !has_sent_piece;) {
    v1::PeerMessage message;
    ASSERT_TRUE(message.ParseFromString(peer->read_frame().value()));
    if (!message.has_document()) continue;
    has_sent_piece = message.document().has_request();
    if (has_sent_piece)
      message.mutable_document()->mutable_piece()->set_data(random_bytes(report.size()));
    else
      message.mutable_document()->mutable_holding()->set_has_file(true);
    ASSERT_TRUE(peer->write_frame(serialize_canonical(message)));
  }
  ASSERT_TRUE(wait_until(kWaitTimeoutMs, [&] { return read(network.log_file(node)).contains("the wrong digest"); }));
  EXPECT_EQ(reason_in(network.get(node, {}, "BW", report)), "503 DOCUMENT_MISSING");
  commit(network, node, 1);
  ASSERT_EQ(network.put(order[2], network.office("BW"), report).status, 200U);
  EXPECT_TRUE(network.serves(node, "BW", report));
  EXPECT_TRUE(network.reports(node, "kimberlite_peer_faults_total 0")) << "the peer's disk may be at fault";

  v1::PeerMessage malformed;
  malformed.mutable_document()->set_party("../..");
  ASSERT_TRUE(peer->write_frame(serialize_canonical(malformed)));
  EXPECT_TRUE(network.reports(node, "kimberlite_peer_faults_total 1"));
}

}  // namespace
}  // namespace kimberlite::cluster
