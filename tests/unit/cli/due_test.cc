// Tests the text and JSON output of `kimberlite due` and other table commands, using the tables that an audit wrote.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <fstream>
#include <sstream>
#include <string>
#include <vector>

#include "cli/run.h"
#include "proto/base/civil_time.h"
#include "tests/unit/cli/test_log.h"
#include "tests/world/events.h"
#include "tests/world/genesis.h"

namespace kimberlite::cli {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

/// A ledger on 10 June 2007 with an unconfirmed shipment from BW, an unshipped certificate of BW, and no reports for
/// the first quarter.
class DueTest : public testing::Test {
 protected:
  DueTest() {
    TestLog log(test_genesis());
    log.add_block({log.issue("BW-0000001")});
    log.add_block({log.sign(test::office_key("BW"), test::ship("BW-0000001")), log.issue("BW-0000002")});
    log.add_block({log.advance_clock(parse_time("2007-06-10T12:00:00Z")->value)});
    audit(log);
  }

  /// Replaces the tables with those of `log`.
  void audit(const TestLog& log) {
    std::filesystem::remove(file_);
    const std::string folder = folder_.path().string();
    std::filesystem::remove_all(folder_.path() / "tiles");
    log.write(folder_.path() / "tiles");
    std::ofstream(folder_.path() / "genesis.json", std::ios::binary) << log.genesis().bytes;
    EXPECT_EQ(run_command({"--home", folder, "audit", "--tiles", folder + "/tiles", "--sqlite", file_}), ExitCode::kOk);
  }

  ExitCode run_command(const std::vector<std::string>& arguments) {
    out_.str("");
    err_.str("");
    return run(arguments, out_, err_);
  }
  /// Runs the command with --json, and returns "participant report period due days_late next" for each output line.
  std::vector<std::string> lines(std::vector<std::string> arguments) {
    arguments.insert(arguments.begin(), "--json");
    EXPECT_EQ(run_command(arguments), ExitCode::kOk) << err_.str();
    std::vector<std::string> all;
    std::istringstream printed(out_.str());
    for (std::string line; std::getline(printed, line);) {
      const boost::json::object one = boost::json::parse(line).as_object();
      EXPECT_EQ(one.size(), 7U) << line;
      EXPECT_TRUE(one.at("remarks").is_string());
      std::string& text = all.emplace_back();
      for (const char* key : {"participant", "report", "period", "due"}) text.append(one.at(key).as_string()) += " ";
      text += std::to_string(one.at("days_late").as_int64()) + " " + std::string(one.at("next").as_string());
    }
    return all;
  }

  test::TemporaryFolder folder_;
  const std::string file_ = (folder_.path() / "ledger.sqlite").string();
  std::ostringstream out_;
  std::ostringstream err_;
};

TEST_F(DueTest, ListsOverdueDutiesOldestFirst) {
  const std::string trade = " stats.trade 2007Q1 2007-05-31 10 reminder";
  EXPECT_THAT(lines({"due", "--tables", file_}),
              ElementsAre("EC receipt BW-0000001 2007-01-31 130 Record that the shipment has arrived",
                          "BW certificate BW-0000002 2007-03-02 100 Record that an unshipped certificate has expired",
                          "AE" + trade, "BW" + trade, "EC" + trade, "IN" + trade));
  EXPECT_THAT(lines({"due", "ae", "--tables", file_}), ElementsAre("AE" + trade));
}

TEST_F(DueTest, CommandsTakeTheNameOfAParticipant) {
  TestLog log(test_genesis());
  log.add_block({log.issue("BW-0000001"), log.issue("BW-0000020")});  // The gap is an anomaly.
  log.add_block({log.sign(test::office_key("BW"), test::ship("BW-0000001"))});
  log.add_block({log.advance_clock(parse_time("2007-06-10T12:00:00Z")->value)});
  audit(log);
  for (const std::string command : {"due", "today", "trade", "anomalies"}) {
    ASSERT_EQ(run_command({command, "BW", "--tables", file_}), ExitCode::kOk) << err_.str();
    const std::string by_code = out_.str();
    EXPECT_THAT(by_code, HasSubstr("BW")) << command;
    EXPECT_EQ(run_command({command, "Botswana", "--tables", file_}), ExitCode::kOk) << err_.str();
    EXPECT_EQ(out_.str(), by_code) << command;
  }
}

TEST_F(DueTest, PrintsOverdueCountAsText) {
  EXPECT_EQ(run_command({"due", "EC", "--tables", file_}), ExitCode::kOk);
  EXPECT_THAT(out_.str(), HasSubstr("to arrive"));
  EXPECT_THAT(out_.str(), HasSubstr("\n\n2 things are overdue as of 2007-06-10\n"));
  EXPECT_EQ(run_command({"due", "WDC", "--tables", file_}), ExitCode::kOk);
  EXPECT_EQ(out_.str(), "0 things are overdue as of 2007-06-10\n") << "an observer";
  EXPECT_EQ(run_command({"due", "XX", "--tables", file_}), ExitCode::kNotFound);
  EXPECT_THAT(err_.str(), HasSubstr("XX is not a known participant or observer"));
}

/// Returns a log on 1 March 2007 with a shipment from BW to AO, which is not connected. IN has recorded AO-0000001 and
/// AO-0000002, and AE has recorded AO-0000002 too.
TestLog log_with_recorded_trade() {
  v1::Genesis genesis = *test_genesis().genesis;
  genesis.set_rules(4);
  test::fill(*genesis.add_participants(),
             {{"code", "AO"}, {"name", "Angola"}, {"member_states", 1}, {"role", "producer"}, {"unconnected", true}});
  test::fill(*genesis.add_prefixes(), {{"prefix", "AO"}, {"participant", "AO"}});
  TestLog log(test::document_of(genesis));
  const auto record = [&](const char* number, const std::string& importer) {
    const char* printed = R"({"action":"cert.record","exporter":"AO","carats":"8.00","usd":"800.00","parcels":1,
      "hs":[{"hs":"710231","carats":"8.00","usd":"800.00"}],"issue_date":"2007-01-01","expiry_date":"2007-03-01"})";
    return log.sign(test::office_key(importer),
                    test::with(printed, {{"number", number}, {"body", test::default_office(importer)}}));
  };
  const test::Signer exporter = test::office_key("BW");
  log.add_block({log.sign(exporter, test::event_of(test::production(day_of(test::kGenesisTime), "BW-0000001", "AO"))),
                 log.sign(exporter, test::ship("BW-0000001")), record("AO-0000001", "IN"), record("AO-0000002", "IN"),
                 record("AO-0000002", "AE")});
  log.add_block({log.advance_clock(parse_time("2007-03-01T12:00:00Z")->value)});
  return log;
}

TEST_F(DueTest, ShowsTradeWithAnUnconnectedParticipant) {
  EXPECT_EQ(run_command({"trade", "--tables", file_}), ExitCode::kOk);
  EXPECT_THAT(out_.str(), testing::Not(testing::ContainsRegex("coverage|Partial")));

  audit(log_with_recorded_trade());
  EXPECT_THAT(lines({"due", "AO", "--tables", file_}), ElementsAre());
  EXPECT_THAT(lines({"due", "BW", "--tables", file_}),
              ElementsAre(testing::StartsWith("BW receipt BW-0000001 2007-01-31 29 Record the import confirmation")));
  EXPECT_EQ(run_command({"trade", "AO", "--tables", file_}), ExitCode::kOk);
  EXPECT_THAT(out_.str(), HasSubstr("partial\n\n2 rows\nPartial totals are"));
  EXPECT_EQ(run_command({"history", "AO-0000001", "--tables", file_}), ExitCode::kOk);
  EXPECT_THAT(out_.str(), HasSubstr("\nAO-0000001-IN "));
  EXPECT_NE(run_command({"history", "AO-0000002", "--tables", file_}), ExitCode::kOk);
  EXPECT_THAT(err_.str(), HasSubstr("AO-0000002-IN, AO-0000002-AE"));
}

}  // namespace
}  // namespace kimberlite::cli
