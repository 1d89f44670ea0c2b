// Tests pipelined imports: dependent lines keep their order, an interrupted import sends nothing twice, and one failed
// line does not affect the others.
#include <gtest/gtest.h>
#include <signal.h>
#include <sys/wait.h>

#include <algorithm>
#include <boost/json.hpp>
#include <filesystem>
#include <string>
#include <vector>

#include "cli/nodes/submit_window.h"
#include "proto/base/civil_time.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/cluster/harness/daemon_network.h"
#include "tests/world/events.h"

namespace kimberlite::cluster {
namespace {

/// Builds a CSV file of events. Callers may omit a row's trailing empty cells.
class Sheet {
 public:
  Sheet& row(std::string cells) {
    cells.append(kColumns - 1 - static_cast<std::size_t>(std::ranges::count(cells, ',')), ',');
    text_ += cells + "\n";
    return *this;
  }
  /// Adds a row that issues 100 carats from BW to IN.
  Sheet& issue(const std::string& number, const std::string& usd = "5000") {
    return row("cert.issue,BW," + number + ",IN,production,BW,100," + usd + ",1,710231:100:" + usd +
               ",BW-TRADER-01,IN-TRADER-01");
  }
  [[nodiscard]] const std::string& text() const { return text_; }

 private:
  static constexpr std::size_t kColumns = 13;
  std::string text_ =
      "event,actor,number,importer,basis,origin,carats,usd,parcels,hs,exporter_trader,importer_trader,sources\n";
};

class Imports : public SharedNetworkTest {
 protected:
  static std::string number(const std::string& party = "BW") { return test::certificate_number(party, next_number()); }
  /// Imports the sheet and returns the JSON report.
  boost::json::object report(const Sheet& sheet, int exit_code = 0) {
    const auto file = network_.folder() / "events.csv";
    write(file, sheet.text());
    // All certificates of this suite have the same weight and date, so each new one resembles those of other files.
    const std::vector<std::string> command{"--json", "import", file.string(), "--despite", "possible_edit"};
    return boost::json::parse(run_cli_checked(network_, command, exit_code).output).as_object();
  }
};

TEST_F(Imports, DependentLinesKeepTheirOrder) {
  constexpr int kParcels = 60;
  Sheet sheet;
  for (int parcel = 0; parcel < kParcels; ++parcel) {
    const std::string from = number();
    const std::string onwards = number("IN");
    sheet.issue(from).row("cert.ship,BW," + from).row("receipt.confirm,IN," + from);
    sheet.row("cert.issue,IN," + onwards + ",AE,reexport,BW,100,6000,1,710231:100:6000,IN-TRADER-01,AE-TRADER-01," +
              from + ":100");
    sheet.row("cert.ship,IN," + onwards);
  }
  const auto imported = report(sheet);
  EXPECT_EQ(imported.at("accepted").to_number<int>(), 5 * kParcels) << imported;
}

// Returns incident reports. The rules do not reject a repeated report, so a duplicate submission would show in the log.
std::string incidents(int count) {
  std::string lines;
  for (int line = 0; line < count; ++line)
    lines += R"({"action":"incident.report","actor":"IN","kind":"FORGED_CERTIFICATE","number":")" +
             test::certificate_number("BW", 1'000 + line) + "\"}\n";
  return lines;
}

TEST(Import, SendsNoDuplicatesAfterClientOrNodeCrash) {
  constexpr int kLines = 3'000;
  ReadyNetwork network;
  const auto file = network.folder() / "incidents.ndjson";
  write(file, incidents(kLines));
  // The import submits all lines through the node of IN.
  const auto pool_size = [&] {
    const auto status = network.client("IN").status();
    return status ? std::optional(status->pool_envelopes()) : std::nullopt;
  };
  const auto signal_half = [&](int signal) {
    for (const char* code : {"BW", "EC"}) network.signal(code, signal);
  };
  // Without a quorum, the import cannot finish before the crash.
  const auto start_held_import = [&] {
    signal_half(SIGSTOP);
    const pid_t process = network.start_cli({"import", file.string()});
    EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] { return pool_size() >= cli::kSubmitWindowStart; }))
        << read(network.log_file("kimberlite"));
    return process;
  };
  const pid_t first = start_held_import();
  kill(first, SIGKILL);
  int status = 0;
  waitpid(first, &status, 0);
  EXPECT_TRUE(WIFSIGNALED(status));
  signal_half(SIGCONT);
  ASSERT_TRUE(wait_until(kWaitTimeoutMs, [&] { return pool_size() == 0U; })) << network.describe();

  const pid_t second = start_held_import();
  network.signal("IN", SIGKILL);
  signal_half(SIGCONT);
  waitpid(second, &status, 0);
  EXPECT_EQ(status, 0) << read(network.log_file("kimberlite"));

  ASSERT_TRUE(network.wait_equal(1, kWaitTimeoutMs)) << network.describe();
  const auto audit = run_cli_checked(network, {"--json", "audit", "--tiles", "http://" + network.address("AE").http});
  EXPECT_EQ(boost::json::parse(audit.output).at("envelopes").to_number<int>(), kLines);
}

// An import file contains no keys. The import generates them, and must use the same ones in the motion and the
// admission.
TEST(Import, AdmitsByAMotionThatContainsTheAdmission) {
  ReadyNetwork network(
      {.voters = 1, .clock = "replay", .begin = parse_time("2007-01-01T00:00:00Z").value(), .rules = 3});
  const std::string admission =
      R"("action":"participant.admit","code":"LR","name":"Liberia","member_states":1,"role":"producer","decision":"adopted","motion":"MO-1"})";
  std::string lines = R"({"t":"2007-01-02T10:00:00Z","actor":"EC","action":"motion.open","id":"MO-1",)"
                      R"("closes":"2007-01-13T10:00:00Z","event":{)" +
                      admission + "}\n";
  for (const std::string code : {"BW", "EC", "IN"})
    lines += R"({"actor":")" + code + R"(","action":"motion.support","id":"MO-1"})" + "\n";
  lines += R"({"t":"2007-01-13T10:00:00Z","actor":"EC","action":"motion.close","id":"MO-1","result":"adopted"})";
  lines += "\n" + (R"({"actor":"IN",)" + admission) + "\n";
  const auto file = network.folder() / "admission.ndjson";
  write(file, lines);
  const auto report =
      boost::json::parse(run_cli_checked(network, {"--json", "import", file.string()}).output).as_object();
  EXPECT_EQ(report.at("accepted").to_number<int>(), 6) << report;
}

// The files cover production and review visits of many participants, but this network has keys for only four.
TEST(Import, AcceptsStatisticsPublishedBeforeGenesis) {
  ReadyNetwork network({.voters = 1, .rules = 3});
  const std::string data = KIMBERLITE_SOURCE_DIR "/deploy/quickstart/data/";
  const auto accepted = [&](const std::string& file) {
    const auto report =
        boost::json::parse(run_cli_checked(network, {"--json", "import", data + file}).output).as_object();
    return report.at("accepted").to_number<int>();
  };
  EXPECT_EQ(accepted("production-published.csv"), 10);
  EXPECT_EQ(accepted("visits-published.csv"), 0) << "the file has no visit to a participant of this network";
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] {
    return network.run_cli({"query", "published", "participant=BW", "year=2009"}).output.find("17,734") !=
           std::string::npos;
  })) << network.run_cli({"query", "published"}).output;
}

TEST_F(Imports, RowsAlreadyOnTheLedgerCountAsAccepted) {
  constexpr int kExitDiffers = 6;
  const std::vector<std::string> numbers{number(), number(), number(), number(), number()};
  Sheet theirs;
  theirs.issue(numbers[0]).issue(numbers[1]).row("cert.ship,BW," + numbers[1]).issue(numbers[2]);
  report(theirs);
  std::filesystem::rename(network_.folder() / "imports", network_.folder() / "imports of a colleague");

  Sheet ours;
  for (const std::string& number : numbers) ours.issue(number);
  const auto known = report(ours);
  EXPECT_EQ(known.at("accepted").to_number<int>(), 5) << known;
  EXPECT_EQ(known.at("on_ledger").to_number<int>(), 3) << known;

  // Different figures under a used number are an error, and so is a duplicate row.
  Sheet other;
  const std::string twice = number();
  other.issue(numbers[0]).issue(numbers[1], "7000").issue(twice).issue(twice).issue(number());
  const auto refused = report(other, kExitDiffers);
  ASSERT_EQ(refused.at("differing").as_array().size(), 2U) << refused;
  EXPECT_EQ(refused.at("differing").at(0).at("line").to_number<int>(), 3);
  EXPECT_EQ(refused.at("differing").at(1).at("line").to_number<int>(), 5);
  EXPECT_EQ(refused.at("accepted").to_number<int>(), 3) << "a refused row must not affect the other rows";
}

}  // namespace
}  // namespace kimberlite::cluster
