// Tests the text and JSON output of `kimberlite due`, using the tables that an audit wrote.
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
    const std::string folder = folder_.path().string();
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

TEST_F(DueTest, PrintsOverdueCountAsText) {
  EXPECT_EQ(run_command({"due", "EC", "--tables", file_}), ExitCode::kOk);
  EXPECT_THAT(out_.str(), HasSubstr("to arrive"));
  EXPECT_THAT(out_.str(), HasSubstr("\n\n2 things are overdue as of 2007-06-10\n"));
  EXPECT_EQ(run_command({"due", "WDC", "--tables", file_}), ExitCode::kOk);
  EXPECT_EQ(out_.str(), "0 things are overdue as of 2007-06-10\n") << "an observer";
  EXPECT_EQ(run_command({"due", "XX", "--tables", file_}), ExitCode::kNotFound);
  EXPECT_THAT(err_.str(), HasSubstr("XX is not a known participant or observer"));
}

}  // namespace
}  // namespace kimberlite::cli
