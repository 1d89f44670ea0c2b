// `kimberlited doctor` finds the reason why a stopped node does not start.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>
#include <unistd.h>

#include <filesystem>
#include <map>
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
