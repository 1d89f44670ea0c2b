// Tests a node's SQL tables: they must equal the audit's tables row by row, even after the file was lost or damaged.
#include <gtest/gtest.h>
#include <signal.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <filesystem>
#include <functional>
#include <iterator>
#include <string>
#include <thread>
#include <vector>

#include "cli/nodes/http_get.h"
#include "node/tables/sqlite.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/cluster/harness/daemon_network.h"
#include "tests/cluster/harness/rules_upgrade.h"

namespace kimberlite::cluster {
namespace {

/// Returns all rows of all tables and views, sorted.
std::vector<std::string> rows_of(const std::filesystem::path& file) {
  auto database = tables::Database::open(file, tables::Database::Mode::kRead);
  if (!database) return {database.error().to_string()};
  std::vector<std::string> names;
  auto listed = database->prepare(
      "SELECT name FROM sqlite_schema WHERE type IN ('table', 'view') AND name NOT LIKE 'sqlite%' ORDER BY name");
  for (auto more = listed->step(); more && *more; more = listed->step()) names.push_back(listed->text(0));
  std::vector<std::string> rows;
  for (const std::string& name : names) {
    auto table = database->prepare("SELECT * FROM \"" + name + "\"");
    for (auto more = table->step(); more && *more; more = table->step()) {
      std::string row = name;
      for (int column = 0; column < table->columns(); ++column) row += "|" + table->text(column);
      rows.push_back(row);
    }
  }
  std::ranges::sort(rows);
  return rows;
}

class Tables : public testing::Test {
 protected:
  /// Checks that the node's tables equal those that a fresh audit builds.
  void expect_equal_to_audit(const std::string& when) {
    ASSERT_TRUE(network_.wait_equal(1, kWaitTimeoutMs)) << network_.describe();
    const auto file = network_.folder() / ("audited " + when + ".sqlite");
    run_cli_checked(network_, {"audit", "--sqlite", file.string()});
    const std::vector<std::string> expected = rows_of(file);
    EXPECT_TRUE(std::ranges::binary_search(expected, std::string("prefixes|BW"))) << when;
    // Reading every view is slow, so wait for the last block first.
    cli::HttpGet http(network_.address("BW").http, kHttpMs);
    ASSERT_TRUE(network_.wait_for_tables("BW", http)) << when;
    std::vector<std::string> differing;
    wait_until(kWaitTimeoutMs, [&] {
      differing.clear();
      std::ranges::set_symmetric_difference(rows_of(kept_), expected, std::back_inserter(differing));
      return differing.empty();
    });
    EXPECT_EQ(differing, std::vector<std::string>()) << when;
  }

  ReadyNetwork network_;
  const std::filesystem::path kept_ = network_.node_folder("BW") / "data" / "tables" / "ledger.sqlite";
};

TEST_F(Tables, MatchTheAuditAfterCrashDeletionAndDamage) {
  commit(network_, "BW", 1);
  expect_equal_to_audit("as blocks became final");
  EXPECT_EQ(std::filesystem::status(kept_.parent_path()).permissions(), std::filesystem::perms::owner_all)
      << "the network may be members-only";

  network_.signal("BW", SIGKILL);
  commit(network_, "IN", 2);
  network_.start("BW");
  expect_equal_to_audit("after a crash");

  network_.signal("BW", SIGTERM);
  std::filesystem::remove_all(kept_.parent_path());
  network_.start("BW");
  expect_equal_to_audit("after the file was deleted");

  network_.signal("BW", SIGTERM);
  write(kept_, "no database");
  commit(network_, "IN", 3);
  network_.start("BW");
  expect_equal_to_audit("after the file was damaged");
}

class TablesOfOneNode : public testing::Test {
 protected:
  ReadyNetwork network_{kOneNode};
};

TEST_F(TablesOfOneNode, ServeQueriesOverHttp) {
  commit(network_, "BW", 1);
  const bool shown = wait_until(kWaitTimeoutMs, [&] {
    const auto today = network_.run_cli({"today", "bw", "--csv"});
    return today.exit_code == 0 && today.output.find("BW,to ship,BW-0000001,") != std::string::npos;
  });
  EXPECT_TRUE(shown) << network_.run_cli({"today", "bw"}).output;
  const auto unknown = network_.run_cli({"today", "XX"});
  EXPECT_EQ(unknown.exit_code, 7);
  EXPECT_NE(unknown.output.find("XX is not a known participant or observer"), std::string::npos) << unknown.output;
  const auto late = network_.run_cli({"due"});
  EXPECT_EQ(late.exit_code, 0) << late.output;
  EXPECT_NE(late.output.find("0 things are overdue as of "), std::string::npos) << late.output;
  const auto wrong = network_.run_cli({"query", "certificates", "colour=blue"});
  EXPECT_EQ(wrong.exit_code, 2);
  EXPECT_NE(wrong.output.find("certificates has no column"), std::string::npos) << wrong.output;
  cli::HttpGet http(network_.address("BW").http, kHttpMs);
  const auto traced = test::must(http.get("/v1/trace?number=BW-0000001"));
  EXPECT_NE(traced->find(R"("number":"BW-0000001")"), std::string::npos) << *traced;
  EXPECT_EQ(http.get("/v1/trace?number=BW-0000009").error().reason, Reason::NOT_FOUND);
}

TEST_F(TablesOfOneNode, CommandsShowAnEventAsSoonAsItIsFinal) {
  ASSERT_TRUE(wait_until(kWaitTimeoutMs, [&] { return network_.run_cli({"query", "tables"}).exit_code == 0; }));
  // The writer pauses after each write, so most of these blocks reach the tables after the query has arrived.
  for (std::uint64_t serial = 1; serial <= 8; ++serial) {
    commit(network_, "BW", serial);
    const std::string number = "BW-000000" + std::to_string(serial);
    const auto shown = network_.run_cli({"query", "certificates", serial % 2 == 0 ? "--csv" : "--json"});
    EXPECT_NE(shown.output.find(number), std::string::npos) << shown.output;
  }
}

TEST_F(Tables, RecordRefusalsPerNode) {
  commit(network_, "BW", 1);
  const auto again = test::must(network_.client("BW").submit(network_.issue("BW", "IN", 1), kWaitTimeoutMs));
  EXPECT_EQ(again->refusal().reason(), "DUPLICATE_NUMBER");
  std::string anomalies;
  wait_until(kWaitTimeoutMs, [&] {
    anomalies = network_.run_cli({"query", "refusals_odd", "--csv"}).output;
    return anomalies.find("A11,BW,") != std::string::npos;
  });
  EXPECT_NE(anomalies.find("numbers_used_again,1,BW-0000001"), std::string::npos) << anomalies;
  const std::string other = network_.address("IN").grpc;
  EXPECT_TRUE(wait_until(kWaitTimeoutMs,
                         [&] { return network_.run_cli({"query", "tables", "--node", other}).exit_code == 0; }));
  EXPECT_EQ(network_.run_cli({"query", "refusals", "--csv", "--node", other}).exit_code, 7)
      << "only the node that refused the envelope records it";
  expect_equal_to_audit("after a refusal");
}

/// Calls `cause` until `alerted` is set, because the watcher ignores whatever happened before its first poll. The pause
/// leaves the CPU to the table writer and the watcher.
void repeat_until_alerted(const std::atomic<bool>& alerted, const std::function<void()>& cause) {
  constexpr std::chrono::milliseconds kPause{500};
  wait_until(kWaitTimeoutMs, [&] {
    if (alerted) return true;
    cause();
    std::this_thread::sleep_for(kPause);
    return false;
  });
}

TEST_F(TablesOfOneNode, AlertOnNewAnomalies) {
  commit(network_, "BW", 1);
  std::atomic<bool> alerted = false;
  std::string alert;
  std::jthread watcher([&] {
    alert = network_.run_cli({"watch", "--alerts", "--count", "1", "--json"}).output;
    alerted = true;
  });
  // Each certificate skips a number, which is an anomaly.
  std::uint64_t number = 1;
  repeat_until_alerted(alerted, [&] { commit(network_, "BW", number += 2); });
  watcher.join();
  EXPECT_NE(alert.find(R"("indicator":"A10","subject":"BW")"), std::string::npos) << alert;
}

TEST_F(TablesOfOneNode, AlertOnRootKeyUse) {
  std::atomic<bool> alerted = false;
  std::string alert;
  std::jthread watcher([&] {
    alert = network_.run_cli({"watch", "--alerts", "--count", "1", "--json"}).output;
    alerted = true;
  });
  int motions = 0;
  repeat_until_alerted(alerted, [&] {
    EXPECT_EQ(submit_for_outcome(network_, "BW", sign_motion_open(network_, "BW", "MO-" + std::to_string(++motions))),
              "final");
  });
  watcher.join();
  EXPECT_NE(alert.find(R"("participant":"BW")"), std::string::npos) << alert;
  EXPECT_NE(alert.find("motion.open"), std::string::npos) << alert;
}

}  // namespace
}  // namespace kimberlite::cluster
