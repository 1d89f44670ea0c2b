// Tests what operators encounter: refused starts, clean stops, a lost vote journal, invalid settings, failover and
// imports.
#include <gtest/gtest.h>
#include <signal.h>
#include <sys/wait.h>

#include <algorithm>
#include <boost/asio/ip/tcp.hpp>
#include <boost/json.hpp>
#include <fstream>
#include <sstream>

#include "cli/home/home.h"
#include "cli/home/signing.h"
#include "cli/home/wallet.h"
#include "cli/import/import_file.h"
#include "cli/import/journal.h"
#include "cli/nodes/http_get.h"
#include "kimberlite/v1/event.pb.h"
#include "proto/base/civil_time.h"
#include "proto/keys/key_file.h"
#include "proto/text/event_json.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/cluster/harness/daemon_network.h"
#include "tests/world/events.h"

namespace kimberlite::cluster {
namespace {

constexpr int kExitUsage = 2;
constexpr int kExitRefused = 3;

/// Starts a node and expects it to exit with `reason`.
void expect_start_refused(const std::filesystem::path& configuration, const std::string& reason) {
  const auto printed = DaemonNetwork::run_daemon({"run", "--config", configuration.string()});
  EXPECT_EQ(printed.exit_code, kExitRefused) << printed.output;
  EXPECT_NE(printed.output.find(reason), std::string::npos) << printed.output;
}

using RunningNetwork = SharedNetworkTest;

TEST_F(RunningNetwork, SecondProcessOnTheSameDataIsRefused) {
  expect_start_refused(network_.configuration("BW"), "STORE_LOCKED");
  commit(network_, "BW", next_number());
}

TEST(Operator, DoctorReportsMissingQuorumAndStoppedNode) {
  ReadyNetwork network;
  const std::vector<std::string> doctor{"doctor", "--config", network.configuration("BW").string()};
  const std::string well = DaemonNetwork::run_daemon(doctor).output;
  for (const std::string subject : {"identity", "disk", "node"})
    EXPECT_NE(well.find("ok    " + subject), std::string::npos) << well;
  network.signal("AE", SIGTERM);
  network.signal("IN", SIGTERM);
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] {
    const auto printed = DaemonNetwork::run_daemon(doctor);
    return printed.exit_code == 1 &&
           printed.output.contains("MEND  node         no quorum: only 2 of 4 validators can vote");
  }));
  network.signal("BW", SIGTERM);
  EXPECT_NE(DaemonNetwork::run_daemon(doctor).output.find("run `systemctl restart kimberlited`"), std::string::npos);
}

TEST(Operator, TheNodeCreatesItsNotesFileAndReportsDamageToIt) {
  ReadyNetwork network({.nodes = 2, .voters = 1});
  const std::filesystem::path notes = network.node_folder("BW") / "data" / "notes.sqlite";
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] { return read(notes).contains("CREATE TABLE notes"); }));
  network.signal("BW", SIGTERM);
  write(notes, std::string(4'096, 'x'));
  network.start("BW");
  const std::string warning = "notes.sqlite cannot be opened";
  ASSERT_TRUE(wait_until(kWaitTimeoutMs, [&] { return read(network.log_file("BW")).contains(warning); }));
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] {
    return DaemonNetwork::run_daemon({"doctor", "--config", network.configuration("BW").string()})
        .output.contains(warning);
  }));
}

TEST(Operator, TheNodeCreatesTheOfficesRecordsAndDoctorReportsDamageToThem) {
  ReadyNetwork network({.nodes = 2, .voters = 1});
  const std::filesystem::path records = network.node_folder("BW") / "data" / "office.sqlite";
  const auto doctor_prints = [&](const std::string& text) {
    return DaemonNetwork::run_daemon({"doctor", "--config", network.configuration("BW").string()})
        .output.contains(text);
  };
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] { return read(records).contains("CREATE TABLE companies"); }));
  network.signal("BW", SIGTERM);
  EXPECT_TRUE(doctor_prints("the records of companies and applications are intact"));
  const std::string damaged(4'096, 'x');
  write(records, damaged);
  const std::string warning = "office.sqlite cannot be opened";
  EXPECT_TRUE(doctor_prints(warning));
  network.start("BW");
  ASSERT_TRUE(wait_until(kWaitTimeoutMs, [&] { return read(network.log_file("BW")).contains(warning); }));
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] { return doctor_prints(warning); }));
  EXPECT_EQ(read(records), damaged);
}

TEST(Operator, UnderAServiceManagerANodeWaitsForItsPort) {
  namespace ip = boost::asio::ip;
  DaemonNetwork network(kOneNode);
  const std::string& http = network.address("BW").http;
  const auto port = static_cast<std::uint16_t>(std::stoi(http.substr(http.rfind(':') + 1)));
  boost::asio::io_context context;
  ip::tcp::acceptor taken(context, {ip::address_v4::loopback(), port});
  network.set_launch("BW", {.environment = {"NOTIFY_SOCKET=/nowhere"}});
  network.start_all();
  ASSERT_TRUE(wait_until(kWaitTimeoutMs, [&] { return read(network.log_file("BW")).contains("start_waits"); }));
  EXPECT_NE(read(network.log_file("BW")).find("cannot listen on " + http), std::string::npos);
  taken.close();
  EXPECT_TRUE(network.wait_ready("BW", kWaitTimeoutMs));
}

// The node must start anyway, because the key may be registered in blocks that it has not seen yet.
TEST(Operator, NodeWithUnregisteredKeyFollowsAndReportsIt) {
  DaemonNetwork network({});
  write(network.folder() / "nodes" / "BW" / "node.key", std::string(format_key(SecretKey::generate()).view()));
  network.start("BW");
  ASSERT_TRUE(network.wait_ready("BW", kWaitTimeoutMs, false));
  const auto status = test::must(network.client("BW").status());
  EXPECT_FALSE(status->validator());
  EXPECT_NE(status->why().find("UNKNOWN_KEY"), std::string::npos) << status->why();
}

TEST(Operator, RefusesToStartWithAnotherParticipantsKey) {
  DaemonNetwork network({});
  write(network.folder() / "nodes" / "BW" / "node.key", read(network.folder() / "nodes" / "EC" / "node.key"));
  expect_start_refused(network.configuration("BW"), "UNKNOWN_KEY");
}

TEST(Operator, RefusesToStartWithAnotherNetworksStore) {
  DaemonNetwork network({});
  network.start("BW");
  ASSERT_TRUE(network.wait_ready("BW", kWaitTimeoutMs, false));
  network.signal("BW", SIGTERM);
  const DaemonNetwork other({});
  const auto data = std::filesystem::path("nodes") / "BW" / "data";
  std::filesystem::remove_all(other.folder() / data);
  std::filesystem::copy(network.folder() / data, other.folder() / data, std::filesystem::copy_options::recursive);
  expect_start_refused(other.configuration("BW"), "STORE_OTHER_NETWORK");
}

TEST(Operator, CleanStopAndQuickRestart) {
  ReadyNetwork network;
  commit(network, "BW", 1);
  for (const auto& code : network.codes()) {
    const int status = network.signal(code, SIGTERM);
    EXPECT_TRUE(WIFEXITED(status)) << code;
    EXPECT_EQ(WEXITSTATUS(status), 0) << code;
    EXPECT_NE(read(network.log_file(code)).find("stopped"), std::string::npos);
  }
  start_ready(network);
  commit(network, "EC", 2);
  EXPECT_TRUE(network.wait_equal(2, kWaitTimeoutMs)) << network.describe();
}

TEST(Operator, LostJournalMakesAFollower) {
  ReadyNetwork network;
  commit(network, "BW", 1);
  network.signal("IN", SIGTERM);
  ASSERT_TRUE(std::filesystem::remove(network.journal_file("IN")));
  network.start("IN");
  ASSERT_TRUE(network.wait_ready("IN", kWaitTimeoutMs)) << network.describe();
  const auto status = test::must(network.client("IN").status());
  EXPECT_FALSE(status->validator());
  EXPECT_NE(status->why().find("JOURNAL_MISSING"), std::string::npos) << status->why();
  EXPECT_NE(read(network.log_file("IN")).find("JOURNAL_MISSING"), std::string::npos);
  // The status and the metrics must show the problem, although the node responds and is up to date.
  const auto shown = network.run_cli({"status"});
  EXPECT_NE(shown.output.find("JOURNAL_MISSING"), std::string::npos) << shown.output;
  const auto metrics = test::must(cli::HttpGet(network.address("IN").http, kWaitTimeoutMs).get("/metrics"));
  EXPECT_NE(metrics->find("kimberlite_votes 0"), std::string::npos);
  // The node still accepts submissions and follows the log.
  commit(network, "IN", 2);
  EXPECT_TRUE(network.wait_equal(2, kWaitTimeoutMs)) << network.describe();
}

TEST(Operator, ReportsAllConfigurationErrorsAtOnce) {
  DaemonNetwork network({});
  const auto file = network.folder() / "wrong.toml";
  write(file,
        "[node]\nparticipant = 7\nproduction = \"yes\"\n[listen]\npeer = \"nowhere\"\n"
        "grpc = \"127.0.0.1:1\"\n[log]\nlevel = \"loud\"\n[limits]\nverify_threads = 0\nspeed = 3\n");
  const auto printed = DaemonNetwork::run_daemon({"check", "--config", file.string()});
  EXPECT_EQ(printed.exit_code, kExitUsage) << printed.output;
  for (const char* fault : {"BAD_CONFIGURATION", "line 2: node.participant", "line 3: node.production",
                            "line 5: listen.peer", "line 8: log.level", "line 10: limits.verify_threads",
                            "line 11: limits.speed", "listen.http: this required setting is missing"}) {
    EXPECT_NE(printed.output.find(fault), std::string::npos) << fault << " in " << printed.output;
  }
  const auto run = DaemonNetwork::run_daemon({"run", "--config", file.string()});
  EXPECT_EQ(run.exit_code, kExitUsage) << run.output;
  const auto valid = DaemonNetwork::run_daemon({"check", "--config", network.configuration("BW").string()});
  EXPECT_EQ(valid.exit_code, 0) << valid.output;
}

TEST(Operator, FirstEventOfANetworkByTheCommandLine) {
  // There is no block time before the first block, so the default dates must come from the clock that the block will
  // use.
  ReadyNetwork network(kOneNode);
  run_cli_checked(network, issue_command());
  run_cli_checked(network, {"show", "BW-0000001"});
}

// A user who gets no response repeats the command, although the first envelope may have been accepted meanwhile.
TEST(Operator, CommandRepeatedAfterATimeoutCountsOnce) {
  ReadyNetwork network;
  run_cli_checked(network, issue_command());
  run_cli_checked(network, {"ship", "BW-0000001", "--seal", "S1", "--yes"});
  run_cli_checked(network, {"confirm", "BW-0000001", "--carats", "6", "--usd", "30", "--parcels", "1", "--yes"});
  const std::vector<std::string> rest{"supplement", "BW-0000001", "--carats", "1",    "--usd",
                                      "5.00",       "--parcels",  "1",        "--yes"};
  for (const char* code : {"EC", "IN"}) network.signal(code, SIGSTOP);
  sign_and_time_out(network, rest);
  for (const char* code : {"EC", "IN"}) network.signal(code, SIGCONT);
  ASSERT_TRUE(network.wait_all_ready());
  const auto again = run_cli_checked(network, rest);
  EXPECT_NE(again.output.find("the event is recorded only once"), std::string::npos) << again.output;
  const auto received = [&] {
    const auto shown = run_cli_checked(network, {"--json", "show", "BW-0000001"});
    return std::string(boost::json::parse(shown.output).at("record").at("received_carats").as_string());
  };
  EXPECT_EQ(received(), "7.00");
  run_cli_checked(network, rest);
  EXPECT_EQ(received(), "8.00") << "after a response, repeating the command submits a new event";
}

TEST(Operator, InterruptedImportResumes) {
  constexpr int kLines = 40;
  ReadyNetwork network(kOneNode);
  std::string lines;
  for (std::uint64_t number = 1; number <= kLines; ++number) {
    auto line = event_to_json(DaemonNetwork::issue_event("BW", "IN", number));
    line["actor"] = "BW";
    lines += boost::json::serialize(line) + "\n";
  }
  const auto file = network.folder() / "events.ndjson";
  write(file, lines);
  run_cli_checked(network, {"import", file.string(), "--check"});

  const auto on_ledger = [&] {
    const auto page = network.client("BW").list("certificate/", "", 100);
    return page ? page->items_size() : -1;
  };
  const pid_t import = network.start_cli({"import", file.string(), "--pace", "5"});
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] { return on_ledger() >= 3; })) << read(network.log_file("kimberlite"));
  kill(import, SIGKILL);
  waitpid(import, nullptr, 0);
  run_cli_checked(network, {"import", file.string()});
  EXPECT_EQ(on_ledger(), kLines);
  ASSERT_TRUE(network.wait_equal(1, kWaitTimeoutMs)) << network.describe();
  run_cli_checked(network, {"import", file.string()});
  const auto audit = run_cli_checked(network, {"--json", "audit", "--tiles", "http://" + network.address("BW").http});
  EXPECT_EQ(boost::json::parse(audit.output).at("envelopes").to_number<int>(), kLines);
}

// Returns CSV that issues and ships 100 carats, and confirms the receipt of 60.
std::string short_receipt(const std::string& number) {
  return "event,actor,number,importer,basis,origin,carats,usd,parcels,hs,exporter_trader,importer_trader\n"
         "cert.issue,BW," +
         number + ",IN,production,BW,100,5000,1,710231:100:5000,BW-TRADER-01,IN-TRADER-01\ncert.ship,BW," + number +
         ",,,,,,,,,\nreceipt.confirm,IN," + number + ",,,,60,3000,1,,,\n";
}

// The same file is imported under another name, after a spreadsheet has saved it again, and from another home.
TEST_F(RunningNetwork, ImportRecognizesAFileByItsContents) {
  const std::string number = test::certificate_number("BW", next_number());
  const auto folder = network_.folder();
  write(folder / "begin.csv", short_receipt(number));
  run_cli_checked(network_, {"import", (folder / "begin.csv").string()});
  const std::string late = "event,actor,number,carats,usd,parcels\nreceipt.supplement,IN," + number + ",20,1000,1\n";
  write(folder / "late parcels.csv", late);
  write(folder / "late parcels (1).csv", late);
  write(folder / "saved again.csv", "\xEF\xBB\xBF" + late);
  const auto received = [&] {
    const auto shown = network_.run_cli({"--json", "show", number});
    return std::string(boost::json::parse(shown.output).at("record").at("received_carats").as_string());
  };
  for (const std::string name : {"late parcels.csv", "late parcels (1).csv", "saved again.csv"}) {
    run_cli_checked(network_, {"import", (folder / name).string()});
    EXPECT_EQ(received(), "80.00") << name;
  }
  std::filesystem::rename(folder / "imports", folder / "imports of another home");
  const auto elsewhere = network_.run_cli({"import", (folder / "late parcels.csv").string()});
  EXPECT_NE(elsewhere.exit_code, 0) << elsewhere.output;
  EXPECT_NE(elsewhere.output.find("EXISTS_ALREADY"), std::string::npos) << elsewhere.output;
  EXPECT_EQ(received(), "80.00");
}

// On a wall-clock network, the import must warn about a line dated another day rather than ignore its timestamp.
TEST_F(RunningNetwork, ImportWarnsAboutTimestampsOfAnotherDay) {
  const std::string number = test::certificate_number("BW", next_number());
  const auto file = network_.folder() / "november.csv";
  write(file,
        "t,event,actor,number,importer,basis,origin,carats,usd,parcels,hs,exporter_trader,importer_trader\n"
        "2020-11-02T09:00:00Z,cert.issue,BW," +
            number + ",IN,production,BW,10,500,1,710231:10:500,BW-TRADER-01,IN-TRADER-01\n");
  const auto checked = network_.run_cli({"import", "--check", file.string()});
  EXPECT_NE(checked.output.find("1 row has a time (field t)"), std::string::npos) << checked.output;
  const auto imported = network_.run_cli({"import", file.string()});
  EXPECT_NE(imported.output.find("BAD_DATES"), std::string::npos) << imported.output;
  EXPECT_NE(imported.output.find("1 row has a time (field t)"), std::string::npos) << imported.output;
}

TEST(Operator, ImportsAPastYearOnAReplayNetwork) {
  ReadyNetwork network({.voters = 1, .clock = "replay", .begin = *parse_time("2007-01-01T00:00:00Z")});
  const auto file = network.folder() / "2007.csv";
  const std::string columns =
      "t,event,actor,number,importer,basis,origin,carats,usd,parcels,hs,exporter_trader,importer_trader\n";
  const std::string rest = ",IN,production,BW,10,500,1,7102.31,BW-TRADER-01,IN-TRADER-01\n";
  write(file, columns + "2007-03-05T09:00:00Z,cert.issue,BW,BW-0000001" + rest +
                  "2007-02-01T09:00:00Z,cert.issue,BW,BW-0000002" + rest);
  for (const std::string check : {"--check", "--json"}) {
    const auto result = network.run_cli({"import", check, file.string()});
    EXPECT_NE(result.exit_code, 0) << result.output;
    EXPECT_NE(result.output.find(check == "--check" ? "1 row has a time (field t)" : "\"other_times\":1"),
              std::string::npos)
        << "the second line is dated before the first\n"
        << result.output;
  }
  const auto shown = network.run_cli({"--json", "show", "BW-0000001"});
  EXPECT_EQ(boost::json::parse(shown.output).at("record").at("issue_date").as_string(), "2007-03-05") << shown.output;
}

// The envelope that an interrupted import signed has expired, so it can no longer be accepted and is safe to sign
// again.
TEST_F(RunningNetwork, ImportResumesAfterItsEnvelopeExpired) {
  const v1::Event event = DaemonNetwork::issue_event("BW", "IN", next_number());
  auto line = event_to_json(event);
  line["actor"] = "BW";
  const std::string text = boost::json::serialize(line) + "\n";
  const auto file = network_.folder() / "events.ndjson";
  write(file, text);
  const Digest digest = registers::read_import(text, {.format = registers::ImportFormat::kNdjson})->digest;
  const auto signer = test::must(network_.wallet().office("BW", "BW-AUTHORITY"));
  const auto old = cli::sign_event(network_.genesis().chain_id, *signer, event, TimeMs{1}, cli::random_nonce());
  const auto kept = "events.ndjson-" + digest.hex().substr(0, 16) + ".kimberlite-import";
  {
    auto journal =
        test::must(cli::ImportJournal::open(network_.folder() / "imports" / kept, digest, network_.genesis().chain_id));
    ASSERT_TRUE(journal->record_envelope(1, cli::ImportStep::kEvent, old.bytes));
  }
  const auto resumed = run_cli_checked(network_, {"--json", "import", file.string()});
  EXPECT_EQ(boost::json::parse(resumed.output).at("accepted").to_number<int>(), 1) << resumed.output;
}

// Lines without an `expect` field are expected to be accepted, and the report lists those that were not.
TEST_F(RunningNetwork, ImportReportsLinesThatWereNotAccepted) {
  constexpr int kExitDiffers = 6;
  const auto file = network_.folder() / "events.ndjson";
  write(file,
        "{\"action\":\"cert.ship\",\"number\":\"BW-0000009\",\"actor\":\"BW\"}\n"
        "{\"action\":\"cert.shp\",\"number\":\"BW-0000009\",\"actor\":\"BW\"}\n"
        "{\"action\":\"cert.ship\",\"number\":\"BW-0000009\",\"actor\":\"ZZ\"}\n");
  const auto imported = run_cli_checked(network_, {"--json", "import", file.string()}, kExitDiffers);
  const auto report = boost::json::parse(imported.output);
  ASSERT_EQ(report.at("differing").as_array().size(), 3U) << imported.output;
  EXPECT_EQ(report.at("differing").at(0).at("got").as_string(), "refused UNKNOWN_CERTIFICATE");
  EXPECT_EQ(report.at("differing").at(1).at("got").as_string(), "not understood");
  EXPECT_EQ(report.at("differing").at(2).at("got").as_string(), "no key to sign with");
  const auto checked = run_cli_checked(network_, {"--json", "import", file.string(), "--check"}, kExitUsage);
  const auto faults = boost::json::parse(checked.output).at("faults").as_array();
  ASSERT_EQ(faults.size(), 3U) << checked.output;
  EXPECT_EQ(faults.at(0).at("reason").as_string(), "UNKNOWN_CERTIFICATE") << "the ledger would refuse this line";
  EXPECT_EQ(faults.at(1).at("line").to_number<int>(), 2);
  EXPECT_EQ(faults.at(2).at("line").to_number<int>(), 3) << "the import would find no key for it";
}

// --check finds the errors before any row is submitted, and --failed writes the failed rows to a file.
TEST_F(RunningNetwork, ImportCheckPredictsRefusals) {
  constexpr int kExitDiffers = 6;
  const std::string good = test::certificate_number("BW", next_number());
  const std::string header =
      "event;actor;number;importer;basis;origin;carats;usd;parcels;hs;exporter_trader;importer_trader\n";
  const auto row = [](const std::string& number, const std::string& importer, const std::string& carats,
                      const std::string& hs) {
    return "cert.issue;BW;" + number + ";" + importer + ";production;BW;" + carats + ";5000;1;" + hs +
           ";BW-TRADER-01;IN-TRADER-01\n";
  };
  const auto file = network_.folder() / "week51.csv";
  write(file, header + row(good, "IN", "100,50", "710231:100,50:5000") + "cert.ship;BW;" + good + ";;;;;;;;;\n" +
                  row(test::certificate_number("BW", next_number()), "IN", "100", "710231:90:5000") +
                  row(test::certificate_number("BW", next_number()), "IN", "0", "710231:0:5000") +
                  row(test::certificate_number("EC", next_number()), "IN", "100", "710231:100:5000") +
                  row(test::certificate_number("BW", next_number()), "BW", "100", "710231:100:5000") +
                  row(test::certificate_number("BW", next_number()), "IN", "100", "710239:100:5000") +
                  row(good, "IN", "100", "710231:100:5000"));
  const std::vector<std::string> reasons{"HS_SUM_MISMATCH",   "BAD_AMOUNT",   "PREFIX_MISMATCH",
                                         "INTRA_PARTICIPANT", "HS_NOT_ROUGH", "DUPLICATE_NUMBER"};
  const auto checked = run_cli_checked(network_, {"--json", "import", "--check", file.string()}, kExitUsage);
  const auto found = boost::json::parse(checked.output);
  EXPECT_EQ(found.at("can_be_sent").to_number<int>(), 2) << checked.output;
  ASSERT_EQ(found.at("faults").as_array().size(), reasons.size()) << checked.output;
  for (std::size_t index = 0; index < reasons.size(); ++index) {
    EXPECT_EQ(found.at("faults").at(index).at("reason").as_string(), reasons[index]);
    EXPECT_EQ(found.at("faults").at(index).at("line").to_number<std::size_t>(), index + 4);
  }
  EXPECT_FALSE(network_.client("BW").state("certificate/" + good)->found()) << "--check must not submit anything";

  const auto failed = network_.folder() / "to correct.csv";
  run_cli_checked(network_, {"import", "--failed", failed.string(), file.string()}, kExitDiffers);
  const std::string rows = read(failed);
  EXPECT_EQ(std::ranges::count(rows, '\n'), 7) << rows;
  EXPECT_NE(rows.find("HS_SUM_MISMATCH"), std::string::npos) << rows;
  const auto again = network_.run_cli({"--json", "import", "--check", failed.string()});
  EXPECT_EQ(boost::json::parse(again.output).at("faults").as_array().size(), reasons.size()) << again.output;
}

// The register has one row per certificate and the office's own column names. The proposed mapping is shown before
// anything is sent.
TEST_F(RunningNetwork, ImportMapsTheColumnsOfAnOfficesRegister) {
  const std::string number = test::certificate_number("BW", next_number());
  const auto file = network_.folder() / "register.csv";
  write(
      file,
      "Exports of 2026;;;;;;;;\nN\u00B0 certificat;Destination;Pays d'origine;Poids;Valeur USD;Nombre de lots;Code SH;"
      "Exportateur;Importateur;Remarques\n" +
          number + ";India;Botswana;1.234,50;50.000,25;2;7102.31;BW-TRADER-01;IN-TRADER-01;\n");
  const auto proposed = run_cli_checked(network_, {"import", file.string()}, kExitUsage);
  EXPECT_NE(proposed.output.find("nothing was sent, because the register's column layout is new"), std::string::npos)
      << proposed.output;
  run_cli_checked(network_, {"import", "--check", file.string()});
  run_cli_checked(network_, {"import", file.string()});
  const auto shown = network_.run_cli({"--json", "show", number});
  const auto record = boost::json::parse(shown.output).at("record");
  EXPECT_EQ(record.at("carats").as_string(), "1234.50") << shown.output;
  EXPECT_EQ(record.at("importer").as_string(), "IN") << shown.output;
  EXPECT_EQ(record.at("origin").as_string(), "BW") << shown.output;
}

// An oversized event can never be sent, so the import must neither retry it nor skip the following lines.
TEST_F(RunningNetwork, ImportContinuesAfterAnOversizedEvent) {
  constexpr int kExitDiffers = 6;
  const std::uint64_t number = next_number();
  commit(network_, "BW", number);
  const std::string certificate = test::certificate_number("BW", number);
  boost::json::object too_large{{"action", "cert.ship"}, {"actor", "BW"}, {"number", certificate}};
  boost::json::array seals;
  for (int seal = 0; seal < 250; ++seal) seals.emplace_back(std::to_string(1000 + seal) + std::string(500, 'S'));
  too_large["seals"] = std::move(seals);
  const auto file = network_.folder() / "events.ndjson";
  write(file, boost::json::serialize(too_large) + "\n" + R"({"action":"cert.ship","actor":"BW","number":")" +
                  certificate + "\"}\n");
  const auto imported = run_cli_checked(network_, {"--json", "import", file.string()}, kExitDiffers);
  const auto report = boost::json::parse(imported.output);
  EXPECT_EQ(report.at("differing").at(0).at("got").as_string(), "refused ENVELOPE_TOO_LARGE") << imported.output;
  EXPECT_EQ(report.at("accepted").to_number<int>(), 1) << imported.output;
}

// A refused line may succeed later, once the certificate that it refers to exists.
TEST_F(RunningNetwork, ImportRetriesUnexpectedRefusals) {
  constexpr int kExitDiffers = 6;
  const auto file = network_.folder() / "events.ndjson";
  write(file,
        "{\"action\":\"cert.ship\",\"number\":\"BW-0000001\",\"actor\":\"BW\"}\n"
        "{\"action\":\"cert.ship\",\"number\":\"BW-0000001\",\"actor\":\"BW\",\"expect\":\"refused\"}\n");
  EXPECT_EQ(network_.run_cli({"import", file.string()}).exit_code, kExitDiffers);
  commit(network_, "BW", 1);
  for (int run = 0; run < 2; ++run) {
    const auto again = run_cli_checked(network_, {"--json", "import", file.string()});
    EXPECT_EQ(boost::json::parse(again.output).at("accepted").to_number<int>(), 1) << again.output;
  }
}

// A node must belong to the home's network. Otherwise an officer would see another network's certificates.
TEST(Operator, CommandsRejectANodeOfAnotherNetwork) {
  DaemonNetwork theirs({});
  const std::string node = theirs.codes().front();
  theirs.start(node);
  ASSERT_TRUE(theirs.wait_ready(node, kWaitTimeoutMs, false));
  const DaemonNetwork ours({});
  const std::string address = theirs.address(node).grpc;
  for (const std::vector<std::string>& command : std::vector<std::vector<std::string>>{{"show", "participant/BW"},
                                                                                       {"list"},
                                                                                       {"tx", std::string(64, 'a')},
                                                                                       {"watch"},
                                                                                       {"status"},
                                                                                       {"ship", "BW-0000001"}}) {
    std::vector<std::string> arguments{"--node", address};
    arguments.insert(arguments.end(), command.begin(), command.end());
    const auto printed = run_cli_checked(ours, arguments, kExitUsage);
    EXPECT_NE(printed.output.find("WRONG_NETWORK"), std::string::npos) << command.front() << printed.output;
    EXPECT_EQ(printed.output.find("Botswana"), std::string::npos) << command.front() << printed.output;
  }
  run_cli_checked(theirs, {"--node", address, "show", "participant/BW"});
  const auto evidence = ours.run_cli({"--node", address, "evidence"});
  EXPECT_NE(evidence.output.find("belongs to a different network"), std::string::npos) << evidence.output;
}

TEST_F(RunningNetwork, TxFindsARefusalOnAnotherNode) {
  const auto config = test::must(cli::load_client_config({.home = network_.folder().string()}));
  const std::string other =
      *std::ranges::find_if(network_.codes(), [&](const auto& code) { return code != config->default_node; });
  const std::string envelope = network_.sign(*network_.wallet().office("BW", "BW-AUTHORITY"), test::ship("BW-0000077"));
  const auto response = test::must(network_.client(other).submit(envelope, kWaitTimeoutMs));
  ASSERT_EQ(response->outcome(), v1::OUTCOME_REFUSED);
  const auto result = run_cli_checked(network_, {"--json", "tx", cli::id_of_signed_bytes(envelope).hex()}, 1);
  EXPECT_EQ(boost::json::parse(result.output).at("reason").as_string(), "UNKNOWN_CERTIFICATE") << result.output;
}

// JSON events get the same defaults as command-line options, including the office (`body` in the schema).
TEST_F(RunningNetwork, JsonEventsMayOmitTheOffice) {
  v1::Event event = DaemonNetwork::issue_event("BW", "IN", next_number());
  event.mutable_certificate_issue()->clear_body();
  auto issue = event_to_json(event);
  issue["actor"] = "BW";
  run_cli_checked(network_, {"send", boost::json::serialize(issue)});

  event.mutable_certificate_issue()->set_number("BW-0000002");
  auto second = event_to_json(event);
  second["actor"] = "BW";
  const auto file = network_.folder() / "events.ndjson";
  auto receipt = event_to_json(test::acknowledge("BW-0000002"));
  receipt["actor"] = "IN";
  write(
      file,
      boost::json::serialize(second) + "\n" +
          R"({"action":"cert.ship","actor":"BW","number":"BW-0000002"})"
          "\n" +
          boost::json::serialize(receipt) + "\n" +
          R"({"action":"receipt.acknowledge","actor":"IN","number":"BW-0000099","carats":"1.00","usd":"1.00","parcels":1,)"
          R"("seals_intact":true,"expect":"refused","reason":"UNKNOWN_CERTIFICATE"})"
          "\n");
  run_cli_checked(network_, {"import", file.string(), "--check"});
  const auto imported = run_cli_checked(network_, {"--json", "import", file.string()});
  EXPECT_EQ(boost::json::parse(imported.output).at("refused").to_number<int>(), 1) << imported.output;
  const auto shown = network_.run_cli({"--json", "show", "BW-0000002"});
  EXPECT_EQ(boost::json::parse(shown.output).at("record").at("acknowledgement").at("trader").as_string(),
            "IN-TRADER-01")
      << shown.output;
}

// The client verifies a proof before writing it, so an invalid proof never overwrites a valid one.
TEST_F(RunningNetwork, InvalidProofIsNotWritten) {
  constexpr int kExitNotVerified = 4;
  const std::uint64_t number = next_number();
  const std::string certificate = test::certificate_number("BW", number);
  commit(network_, "BW", number);
  const auto proof = network_.folder() / "a.proof";
  run_cli_checked(network_, {"prove", certificate, "--out", proof.string()});
  const std::string good = read(proof);
  const auto genesis = network_.folder() / "genesis.json";
  const std::string ours = read(genesis);
  std::string other = ours;
  other.replace(other.find("Botswana"), 1, "b");
  write(genesis, other);
  run_cli_checked(network_, {"prove", certificate, "--out", proof.string()}, kExitNotVerified);
  EXPECT_EQ(read(proof), good);
  write(genesis, ours);
}

TEST(Operator, AuditFailsOverFromAnOfflineNode) {
  ReadyNetwork network;
  commit(network, "BW", 1);
  ASSERT_TRUE(network.wait_equal(1, kWaitTimeoutMs)) << network.describe();
  const auto config = test::must(cli::load_client_config({.home = network.folder().string()}));
  network.signal(config->default_node, SIGKILL);
  const auto audited = run_cli_checked(network, {"--json", "audit"});
  const auto report = boost::json::parse(audited.output);
  EXPECT_EQ(report.at("chain_id").as_string(), network.genesis().chain_id.hex());
  run_cli_checked(network, {"mirror", "--out", (network.folder() / "copy").string()});
}

TEST(Operator, SubmissionFailsOverFromAnOfflineNode) {
  ReadyNetwork network;
  commit(network, "BW", 1);
  ASSERT_TRUE(network.wait_equal(1, kWaitTimeoutMs)) << network.describe();
  network.signal("BW", SIGKILL);
  run_cli_checked(network, {"ship", "BW-0000001", "--seal", "A1,A2", "--seal", "A3"});
  const auto shown = run_cli_checked(network, {"--json", "show", "BW-0000001"});
  EXPECT_NE(shown.output.find(R"("seals":["A1","A2","A3"])"), std::string::npos) << shown.output;
}

}  // namespace
}  // namespace kimberlite::cluster
