// Compares the flows and holdings of the sample year with a calculation from the text of its input file.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <cstdint>
#include <fstream>
#include <string>

#include "tests/unit/ledger/scenario_file.h"
#include "tests/unit/tables/origins/trade_oracle.h"
#include "tests/unit/tables/year_tables.h"

namespace kimberlite::test {
namespace {

std::int64_t stated_centicarats(const boost::json::value& line) {
  std::string digits(line.at("carats").as_string());
  std::erase(digits, '.');
  return std::stoll(digits);
}

void add_sample_line(const boost::json::value& line, OracleTrade& trade) {
  const auto text = [&](const char* name) { return std::string(line.at(name).as_string()); };
  const auto origin = [&] { return text("origin").empty() ? "unknown" : text("origin"); };
  if (text("expect") != "accepted") return;
  const std::string action = text("action");
  if (action == "lot.open") {
    trade[text("lot")] = {
        .origins = {origin()}, .weight = stated_centicarats(line), .stocked = stated_centicarats(line)};
  } else if (action == "cert.issue") {
    OracleGoods& goods = trade[text("number")];
    goods = {.origins = {origin()},
             .weight = stated_centicarats(line),
             .exporter = text("actor"),
             .importer = text("importer")};
    for (const boost::json::value& source : line.at("sources").as_array())
      goods.sources[std::string(source.at("number").as_string())] += stated_centicarats(source);
  } else if (action == "cert.ship") {
    trade.at(text("number")).quarter = oracle_quarter(text("t"));
  } else if (action == "cert.correct") {
    trade.at(text("number")).weight = stated_centicarats(line);
  } else if (action == "receipt.confirm" || action == "receipt.supplement") {
    trade.at(text("number")).stocked += stated_centicarats(line);
  } else if (action == "cert.replace") {
    trade[text("number")] = trade.at(text("replaces"));
    trade.erase(text("replaces"));
  } else if (action == "tech.close") {
    trade.at(text("number")).is_returned = true;
  } else if (action == "cert.void" || action == "cert.expire") {
    trade.erase(text("number"));
  }
}

TEST(YearFlows, EqualAnIndependentCalculation) {
  OracleTrade trade;
  std::ifstream file(data_folder() + "scenario-2007.ndjson");
  for (std::string line; std::getline(file, line);) add_sample_line(boost::json::parse(line), trade);
  ASSERT_GT(trade.size(), 2'000U);
  EXPECT_THAT(flow_differences(trade, year_tables()), testing::IsEmpty());
  EXPECT_THAT(holding_differences(trade, year_tables(), "origin", "ZW"), testing::IsEmpty());
}

}  // namespace
}  // namespace kimberlite::test
