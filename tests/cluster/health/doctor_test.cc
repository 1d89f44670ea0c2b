// `kimberlited doctor` finds the reason why a node does not start, or would not vote after its next start.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>
#include <unistd.h>

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <cstdint>
#include <filesystem>
#include <map>
#include <regex>
#include <string>

#include "tests/cluster/harness/cluster_test.h"

namespace kimberlite::cluster {
namespace {

namespace fs = std::filesystem;
using testing::HasSubstr;

std::string doctor_report(const DaemonNetwork& network) {
  return DaemonNetwork::run_daemon({"doctor", "--config", network.configuration("BW").string()}).output;
}

void create_store(DaemonNetwork& network) {
  network.start("BW");
  ASSERT_TRUE(network.wait_ready("BW", kWaitTimeoutMs, false));
  network.signal("BW", SIGKILL);
}

std::map<fs::path, fs::file_time_type> modification_times(const fs::path& folder) {
  std::map<fs::path, fs::file_time_type> times;
  for (const auto& entry : fs::recursive_directory_iterator(folder)) times[entry.path()] = entry.last_write_time();
  return times;
}

TEST(Doctor, ReadsTheStoreOfAStoppedNodeWithoutChangingIt) {
  ReadyNetwork network(kOneNode);
  commit(network, "BW", 1);
  network.kill_all();
  const auto before = modification_times(network.node_folder("BW"));
  const std::string report = doctor_report(network);
  EXPECT_THAT(report, HasSubstr("ok    store        the store belongs to this network, and is at height 1"));
  EXPECT_THAT(report, HasSubstr("ok    identity"));
  EXPECT_THAT(report, HasSubstr("MiB free"));
  EXPECT_EQ(modification_times(network.node_folder("BW")), before);
}

TEST(Doctor, TellsANodeThatWaitsForASnapshotFromAStoppedOne) {
  DaemonNetwork network({});
  write(network.configuration("BW"), read(network.configuration("BW")) + "\n[sync]\nfrom = \"snapshot\"\n");
  network.start("BW");
  ASSERT_TRUE(
      wait_until(kWaitTimeoutMs, [&] { return read(network.log_file("BW")).contains("snapshot_sync_started"); }));
  EXPECT_THAT(doctor_report(network), HasSubstr("responds only after it has downloaded a snapshot"));
  network.signal("BW", SIGKILL);
  EXPECT_THAT(doctor_report(network), HasSubstr("the node does not respond"));
}

TEST(Doctor, NamesTheOwnerOfAnotherParticipantsKey) {
  DaemonNetwork network({});
  create_store(network);
  write(network.node_folder("BW") / "node.key", read(network.node_folder("EC") / "node.key"));
  const std::string finding = "MEND  identity     UNKNOWN_KEY node.participant: the node key belongs to EC";
  EXPECT_THAT(doctor_report(network), HasSubstr(finding));
  fs::remove_all(network.node_folder("BW") / "data" / "store");
  EXPECT_THAT(doctor_report(network), HasSubstr(finding));
}

TEST(Doctor, FindsWhatWouldKeepARunningNodeFromVotingAfterItsNextStart) {
  ReadyNetwork network(kOneNode);
  commit(network, "BW", 1);
  const fs::path folder = network.node_folder("BW");
  const auto expect_finding = [&](const fs::path& file, const std::string& content, const std::string& finding) {
    // The running node keeps its own file open.
    fs::rename(file, folder / "original");
    if (!content.empty()) write(file, content);
    EXPECT_THAT(doctor_report(network), testing::ContainsRegex("MEND +identity [^\n]*" + finding));
    fs::rename(folder / "original", file);
  };
  const DaemonNetwork other(kOneNode);
  expect_finding(folder / "node.key", read(other.node_folder("BW") / "node.key"), "is not the node key");
  const auto is_journal = [](const fs::path& file) { return file.extension() == ".journal"; };
  const fs::path journal =
      std::ranges::find_if(fs::directory_iterator(folder / "data"), fs::directory_iterator(), is_journal)->path();
  expect_finding(journal, "", "the vote journal is missing");
  expect_finding(journal, std::string(fs::file_size(journal), '\0'), "contains only zeros");
  expect_finding(journal, std::string(fs::file_size(journal), 'x'), "JOURNAL_CORRUPT");
  const std::string report = doctor_report(network);
  for (const char* subject : {"identity", "store", "ports"})
    EXPECT_THAT(report, HasSubstr(std::string("ok    ") + subject));
}

TEST(Doctor, FindsAMissingFileOfARunningNodesStore) {
  ReadyNetwork network(kOneNode);
  commit(network, "BW", 1);
  network.signal("BW", SIGTERM);
  network.start("BW");
  ASSERT_TRUE(network.wait_ready("BW", kWaitTimeoutMs));
  int removed = 0;
  for (const auto& entry : fs::directory_iterator(network.node_folder("BW") / "data" / "store"))
    if (entry.path().extension() == ".sst") removed += fs::remove(entry.path()) ? 1 : 0;
  ASSERT_GT(removed, 0);
  EXPECT_THAT(doctor_report(network), HasSubstr("MEND  store"));
}

TEST(Doctor, FindsAPortThatAnotherProgramHasTaken) {
  DaemonNetwork network(kOneNode);
  EXPECT_THAT(doctor_report(network), HasSubstr("ok    ports        the addresses under [listen] are free"));
  std::smatch port;
  const std::string configuration = read(network.configuration("BW"));
  ASSERT_TRUE(std::regex_search(configuration, port, std::regex(R"re(grpc = "127.0.0.1:(\d+)")re")));
  boost::asio::io_context context;
  const boost::asio::ip::tcp::acceptor program(
      context, {boost::asio::ip::address_v4::loopback(), static_cast<std::uint16_t>(std::stoi(port[1]))});
  EXPECT_THAT(doctor_report(network), testing::ContainsRegex("MEND +ports [^\n]*listen.grpc"));
  write(network.configuration("BW"),
        std::regex_replace(configuration, std::regex("\nhttp = .*"), "\nhttp = \"127.0.0.1:" + port[1].str() + "\""));
  EXPECT_THAT(doctor_report(network), HasSubstr("Give listen.http its own port"));
}

TEST(Doctor, NamesAWorkingRemedyForTheStoreOfAnotherNetwork) {
  DaemonNetwork other({});
  create_store(other);
  ReadyNetwork network;
  commit(network, "BW", 1);
  network.signal("BW", SIGTERM);
  const fs::path store = network.node_folder("BW") / "data" / "store";
  fs::remove_all(store);
  fs::copy(other.node_folder("BW") / "data" / "store", store);
  const std::string report = doctor_report(network);
  ASSERT_THAT(report, HasSubstr("MEND  store        STORE_OTHER_NETWORK " + store.string()));
  EXPECT_THAT(report, HasSubstr("move this store folder away"));

  fs::rename(store, network.folder() / "moved");
  network.start("BW");
  EXPECT_TRUE(network.wait_equal(1, kWaitTimeoutMs)) << network.describe();
}

TEST(Doctor, FindsAKeyThatTheServiceUserCannotRead) {
  DaemonNetwork network({});
  const fs::path data = network.node_folder("BW") / "data";
  const fs::path key = network.node_folder("BW") / "node.key";
  fs::create_directories(data);
  // Root reads every file, so doctor has to change to the owner of the data folder.
  if (geteuid() == 0) {
    constexpr uid_t kNobody = 65'534;
    ASSERT_EQ(chown(data.c_str(), kNobody, kNobody), 0);
    for (const fs::path& path : {network.folder().parent_path(), network.folder(), network.folder() / "genesis.json",
                                 network.folder() / "nodes", network.node_folder("BW"), network.configuration("BW")})
      fs::permissions(path, fs::perms::others_read | fs::perms::others_exec, fs::perm_options::add);
  }
  fs::permissions(key, fs::perms::none);
  const std::string report = doctor_report(network);
  EXPECT_THAT(report, HasSubstr("cannot read " + key.string()));
  EXPECT_THAT(report, HasSubstr("MEND  identity"));
}

}  // namespace
}  // namespace kimberlite::cluster
