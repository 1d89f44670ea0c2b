// Tests that an officer states only the imported weight, through the handler of /v1/complete with the real rules and
// tables. The browser test stock/producer covers the other ways in.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <absl/strings/str_cat.h>

#include <map>
#include <string>
#include <vector>

#include "tests/unit/custody/table_lines.h"
#include "tests/unit/prepare/allocating.h"
#include "tests/unit/rules_5/correction_events.h"

namespace kimberlite::prepare {
namespace {

using namespace test;
using testing::ElementsAre;
using testing::HasSubstr;
namespace json = boost::json;

class Aggregating : public Allocating {
 protected:
  Aggregating() { party_ = "BW"; }

  /// Returns an export of production to EC that states no origin.
  json::object mixed(int carats, int imported, json::object fields = {}, const std::string& number = kNumber) {
    fields.insert({{"origin", nullptr}, {"imported_carats", std::to_string(imported)}});
    return event_to_json(with(production(world_, number, "EC", carats * 100L), fields));
  }
  /// Enters a correction, with a second key if it needs one, and describes the certificate after it.
  std::string corrected(json::object fields) {
    fields.insert({{"action", "correct.certificate"}, {"number", kNumber}, {"cause", "mistyped"}});
    enter(fields);
    if (const v1::CorrectionRecord latest = latest_correction(world_, kNumber); !latest.missing().empty())
      accept(world_, root("BW"), sign_correction(latest));
    return parts();
  }
  std::string parts() {
    json::object record = message_to_json(world_.state().certificate(kNumber));
    std::string text = json_text(record["origins"]);
    for (const char* name : {"mined_carats", "mined_origin", "sources", "allocated"})
      if (record.contains(name)) text += " | " + json_text(record[name]);
    return text;
  }
};

TEST_F(Aggregating, TheImportedWeightIsEnough) {
  receive("ZA-0000001", 200);
  receive("ZA-0000002", 200);
  const json::object typed = mixed(1000, 300, {{"origin", "ZA"}});
  EXPECT_EQ(json::serialize(entry(typed).at("doubts")), "[]");
  enter(typed);
  EXPECT_EQ(parts(), "BW, ZA | 700.00 | BW | ZA-0000001 200.00, ZA-0000002 100.00 | true");
  are_rows_ = true;
  EXPECT_EQ(outcome(entry(typed)), "on ledger") << "the same row of next week's register";
  EXPECT_NE(outcome(entry(mixed(1000, 200, {{"origin", "ZA"}}))), "on ledger");
}

TEST_F(Aggregating, NamedSourcesSupplyTheOriginsAndMustMatchTheImportedWeight) {
  receive("ZA-0000001", 400);
  EXPECT_EQ(outcome(entry(mixed(1000, 300, from("ZA-0000001", 30)))), "SOURCES_NOT_EQUAL");
  EXPECT_THAT(refusal_without_move(mixed(1000, 0, from("ZA-0000001", 300))), HasSubstr("imported_carats"));
  const json::object typed = mixed(1000, 300, from("ZA-0000001", 300));
  EXPECT_EQ(json::serialize(entry(typed).at("doubts")), "[]");
  enter(typed);
  EXPECT_EQ(parts(), "BW, ZA | 700.00 | BW | ZA-0000001 300.00");
}

TEST_F(Aggregating, AnImpossibleImportedWeightIsRefusedWithItsCause) {
  receive("ZA-0000001", 400);
  EXPECT_EQ(outcome(entry(mixed(300, 300))), "BAD_AMOUNT");
  EXPECT_EQ(outcome(entry(mixed(1000, 500))), "SOURCE_OVERDRAWN");
  EXPECT_THAT(refusal_without_move(issue(1000, {{"origins", json::array{"BW", "ZA"}}})), HasSubstr("imported_carats"));
}

TEST_F(Aggregating, ACorrectionStatesOnlyWhatChanged) {
  receive("ZA-0000001", 400);
  enter(mixed(1000, 0, {{"origin", "BW"}}));
  EXPECT_EQ(corrected({{"imported_carats", "300"}, {"origins", json::array{"BW", "ZA"}}}),
            "BW, ZA | 700.00 | BW | ZA-0000001 300.00 | true");
  EXPECT_EQ(corrected({{"carats", "1001"}}), "BW, ZA | 701.00 | BW | ZA-0000001 300.00 | true");
  EXPECT_EQ(corrected({{"imported_carats", "350"}}), "BW, ZA | 651.00 | BW | ZA-0000001 350.00 | true");
  EXPECT_EQ(corrected({{"imported_carats", "0"}}), "BW");
  json::object named = from("ZA-0000001", 100);
  named["imported_carats"] = "100";
  EXPECT_EQ(corrected(named), "BW, ZA | 901.00 | BW | ZA-0000001 100.00");
  EXPECT_EQ(corrected({{"imported_carats", "50"}}), "BW, ZA | 951.00 | BW | ZA-0000001 50.00");
}

/// Adds up a producer's year from its own books, in whole carats.
struct ProducersBooks {
  int stock = 0;
  std::map<std::string, int> exports;  ///< by quarter
  std::map<std::string, int> flows;    ///< by origin

  void add_export(const std::string& date, int carats, int imported, bool is_tracked) {
    const int month = std::stoi(date.substr(5, 2));
    exports[absl::StrCat(date.substr(0, 4), "Q", (month + 2) / 3)] += carats;
    flows["BW"] += carats - imported;
    flows[is_tracked ? "ZA" : "BW or ZA"] += imported;
    stock -= imported;
  }
  static std::vector<std::string> lines(const std::map<std::string, int>& sums) {
    std::vector<std::string> all;
    all.reserve(sums.size());
    for (const auto& [name, carats] : sums) all.push_back(absl::StrCat(name, " ", carats * 100));
    return all;
  }
};

TEST_F(Aggregating, AYearOfAggregatingPolishingAndForgettingMatchesTheProducersBooks) {
  constexpr int kForgottenMonth = 4;
  constexpr int kMonthOfDiscovery = 8;
  ProducersBooks books;
  json::object forgotten;
  for (int month = 1; month <= 12; ++month) {
    const std::string import = certificate_number("ZA", month);
    const std::string number = certificate_number("BW", month);
    receive(import, 500 + month);
    const int carats = 1000 + (37 * month);
    const int imported = 200 + (11 * month);
    const bool is_tracked = month % 3 == 0;
    json::object typed =
        mixed(carats, imported, is_tracked ? from(import.c_str(), imported) : json::object{{"origin", "ZA"}}, number);
    if (month == kForgottenMonth) {
      forgotten = typed;
    } else {
      enter(typed);
      accept(world_, office_key("BW"), ship(number));
    }
    enter(write_off(40 + month));
    books.stock += (500 + month) - (40 + month);
    books.add_export(format_date(world_.today()), carats, imported, is_tracked);
    if (month == kMonthOfDiscovery) {
      forgotten["late_cause"] = "found in the register";
      enter(forgotten);
      const std::string late = json_text(forgotten.at("number"));
      enter({{"action", "correct.certificate"},
             {"number", late},
             {"cause", "found in the register"},
             {"ship_date", forgotten.at("issue_date")},
             {"seals", json::array(1, "S-1")}});
      accept(world_, root("BW"), sign_correction(latest_correction(world_, late)));
    }
    ledger_.advance_days(29);
  }
  EXPECT_THAT(ledger_.rows("SELECT left_centicarats FROM stock_totals WHERE participant = 'BW' AND origin = 'all'"),
              ElementsAre(std::to_string(books.stock * 100)));
  EXPECT_EQ(ledger_.rows("SELECT quarter, sum(weight_centicarats) FROM exports WHERE exporter = 'BW' GROUP BY 1"),
            ProducersBooks::lines(books.exports));
  EXPECT_THAT(ledger_.rows("SELECT sum(mined) FROM odd_departures WHERE exporter = 'BW'"),
              ElementsAre(std::to_string(books.flows.at("BW") * 100)));
  std::map<std::string, int> flows;
  for (const std::string& line : tables::table_lines(database_, {access::AccessScope::kEverything},
                                                     "origin_flows?exporter=BW", {"origin", "centicarats"}))
    flows[line.substr(0, line.find('|'))] += std::stoi(line.substr(line.find('|') + 1));
  for (auto& [origin, carats] : books.flows) carats *= 100;
  EXPECT_EQ(flows, books.flows);
}

}  // namespace
}  // namespace kimberlite::prepare
