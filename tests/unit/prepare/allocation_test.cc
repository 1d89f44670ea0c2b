// Tests allocation and write-offs through the handler of /v1/complete, with the real rules and tables.
// tests/cluster/submitting/corrections_test runs the commands.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <boost/json.hpp>
#include <cstdint>
#include <map>
#include <optional>
#include <random>
#include <string>
#include <vector>

#include "node/guidance/correction_offers.h"
#include "node/ledger/state_key.h"
#include "node/prepare/request/completion_request.h"
#include "proto/messages/row_id.h"
#include "proto/rules_features.h"
#include "proto/text/event_json.h"
#include "proto/text/message_json.h"
#include "tests/unit/prepare/allocating.h"
#include "tests/unit/tables/ledger_with_tables.h"

namespace kimberlite::prepare {
namespace {

using namespace test;
using testing::ElementsAre;
using testing::HasSubstr;
namespace json = boost::json;

TEST_F(Allocating, AnEntryOfTodayTakesGoodsThatWereDatedInAnotherTimeZone) {
  receive("BW-0000001", 10);
  const json::object event = write_off(4, {{"write_off_date", format_date(world_.today() - 1)}});
  EXPECT_EQ(outcome(entry(event)), "SOURCE_OVERDRAWN");
  days_behind_utc_ = 1;
  EXPECT_EQ(outcome(entry(event)), "BW-0000001:4.00");
  // No time zone is two days behind, so this computer's clock is wrong.
  ledger_.advance_days(1);
  days_behind_utc_ = 2;
  EXPECT_EQ(outcome(entry(event)), "SOURCE_OVERDRAWN");
}

TEST_F(Allocating, TakesTheTradersOldestMatchingLotsFirst) {
  receive("BW-0000009", 10, "02");
  receive("ZA-0000001", 10);
  receive("BW-0000005", 10);
  receive("BW-0000001", 10);
  const json::object own = entry(issue(5));
  EXPECT_EQ(outcome(own), "BW-0000005:5.00");
  EXPECT_EQ(own.at("allocation").at("matching_carats"), "20.00");
  EXPECT_EQ(warning(own, "other_traders_lots"), "");
  const json::object more = entry(issue(25, {{"origins", "BW,GH"}}));
  EXPECT_EQ(outcome(more), "BW-0000005:10.00 BW-0000001:10.00 BW-0000009:5.00");
  EXPECT_EQ(json_text(more.at("event").at("origins")), "BW, GH");
  EXPECT_EQ(warning(more, "other_traders_lots"),
            R"({"trader":"IN-TRADER-01","carats":"5.00","owners":"IN-TRADER-02"})");
  EXPECT_EQ(warning(more, "further_origins"), "");
  const json::object lacking = entry(issue(31));
  EXPECT_EQ(outcome(lacking), "SOURCE_OVERDRAWN");
  EXPECT_EQ(lacking.at("allocation").at("shortfall_carats"), "1.00");
  EXPECT_EQ(outcome(entry(write_off(25, {{"write_off_date", format_date(world_.today() - 1)}}))),
            "ZA-0000001:10.00 BW-0000005:10.00 BW-0000009:5.00");
  EXPECT_THAT(json::serialize(entries({issue(25), write_off(40)}, trader("IN"))),
              testing::Not(testing::HasSubstr("BW-0")));

  const json::object mixed = enter(issue(15, {}));
  EXPECT_EQ(json_text(mixed.at("origins")), "BW, ZA");
  EXPECT_EQ(mixed.at("unknown_origin"), true);
  EXPECT_EQ(outcome(entry(issue(15, {}))), "on ledger");
  EXPECT_EQ(outcome(entry(issue(500, {}))), "DUPLICATE_NUMBER");
  lag_ = 1;
  EXPECT_EQ(outcome(entry(write_off(1))), "UNAVAILABLE");
}

TEST_F(Allocating, DeclaredStockFollowsTheTradersOwnImports) {
  party_ = "EC";
  receive("ZA-0000001", 10, "02");
  receive("ZA-0000002", 10);
  EXPECT_EQ(outcome(entry(issue(15, {{"origin", "ZA"}}))), "ZA-0000002:10.00 OPEN-EC-ZA:5.00");
  EXPECT_EQ(outcome(entry(write_off(5, {{"kind", "never_there"}}))), "OPEN-EC-2007:5.00");
  EXPECT_EQ(outcome(entry(write_off(2'000'001, {{"kind", "never_there"}}))), "SOURCE_OVERDRAWN");
}

TEST_F(Allocating, LeavesOutStopsAndFrozenCarats) {
  receive("BW-0000001", 10);
  for (std::uint64_t at = 1; at <= 30; ++at) receive(certificate_number("ZA", at), 1);
  receive("BW-0000002", 10);
  receive("BW-0000003", 10);
  accept(world_, office_key("AE"), R"({"action":"cert.second_paper","number":"BW-0000001","found":"in Dubai"})");
  v1::CertificateRecord raised = world_.state().certificate("BW-0000002");
  raised.set_unattested_centicarats(400);
  world_.state().put(raised);
  const json::object result = entry(issue(8));
  EXPECT_EQ(outcome(result), "BW-0000002:6.00 BW-0000003:2.00");
  EXPECT_EQ(result.at("allocation").at("lots").at(0).at("stop").at("code"), "duplicate_reported");
  EXPECT_EQ(warning(result, "lots_left_out"), R"({"carats":"14.00","lots":"BW-0000001, BW-0000002"})");
  world_.impose("UN-ZA", "ZA", v1::MEASURE_KIND_EMBARGO_ORIGIN);
  EXPECT_EQ(outcome(entry(issue(8, {}))), "BW-0000002:6.00 BW-0000003:2.00");
}

TEST_F(Allocating, ADryRunSeesLotsThatEarlierEventsReceivedUsedOrFreed) {
  receive("BW-0000003", 10);
  const json::object earlier = enter(write_off(10));
  receive("BW-0000002", 10);
  send("BW-0000001", 10);
  const json::array results =
      entries({write_off(4),
               event_to_json(receipt("BW-0000001", 10)),
               write_off(7),
               {{"action", "correct.write_off"}, {"id", earlier.at("id")}, {"cause", "mistaken"}},
               issue(15),
               write_off(5)},
              office_key("IN"));
  EXPECT_EQ(outcome(results[0]), "BW-0000002:4.00");
  EXPECT_EQ(outcome(results[2]), "BW-0000001:7.00");
  EXPECT_EQ(outcome(results[4]), "BW-0000003:10.00 BW-0000001:3.00 BW-0000002:2.00");
  EXPECT_EQ(results[5].at("allocation").at("shortfall_carats"), "1.00");
}

TEST_F(Allocating, MoreLotsThanAnEventCanNameLeaveAWayForward) {
  for (std::uint64_t batch = 0; batch < 4; ++batch) {
    std::vector<v1::Event> exports;
    std::vector<v1::Event> receipts;
    for (std::uint64_t at = 1; at <= 80; ++at) {
      const std::string number = certificate_number("BW", batch * 80 + at);
      exports.insert(exports.end(), {event_of(production(world_, number, "IN", 100)), ship(number)});
      receipts.push_back(receipt(number, 1));
    }
    ASSERT_EQ(world_.submit(office_key("BW"), exports).verdict(), "accepted");
    ASSERT_EQ(world_.submit(office_key("IN"), receipts).verdict(), "accepted");
  }
  receive("BW-0000999", 100, "02");
  const json::object large = entry(issue(300));
  EXPECT_THAT(outcome(large), testing::EndsWith("BW-0000255:1.00 BW-0000999:45.00"));
  EXPECT_NE(warning(large, "small_lots_skipped"), "");
  EXPECT_EQ(outcome(entry(issue(356))), "TOO_COSTLY");
  EXPECT_EQ(entry(write_off(421)).at("allocation").at("shortfall_carats"), "1.00");
  EXPECT_THAT(json_text(entry(write_off(420)).at("refusal").at("message")),
              testing::ContainsRegex("256.00 ct.* 164.00 ct"));
  enter(write_off(256));
  enter(write_off(164));
  EXPECT_THAT(ledger_.rows("SELECT source FROM stock WHERE participant = 'IN'"), testing::IsEmpty());
}

TEST_F(Allocating, ACorrectionKeepsTheSourcesThatStillFit) {
  receive("ZA-0000001", 20);
  for (const char* number : {"BW-0000001", "BW-0000002", "BW-0000003"}) receive(number, 10);
  enter(issue(15));
  EXPECT_FALSE(entry(correction({{"parcels", 5}})).contains("allocation"));
  EXPECT_EQ(outcome(entry(correction({{"carats", "8"}}))), "BW-0000001:8.00");
  EXPECT_EQ(outcome(entry(correction({{"carats", "23"}}))), "BW-0000001:10.00 BW-0000002:10.00 BW-0000003:3.00");
  EXPECT_EQ(entry(correction({{"carats", "31"}})).at("allocation").at("shortfall_carats"), "1.00");
  EXPECT_EQ(outcome(entry(correction({{"origins", "ZA"}}))), "ZA-0000001:15.00");
  const auto lowered = [&](const char* carats) {
    const json::object source{{"number", "BW-0000001"}, {"carats", carats}};
    return outcome(entry(correction({{"allocated", true}, {"sources", json::array{source}}})));
  };
  EXPECT_EQ(lowered("7"), "BW-0000001:7.00 BW-0000002:8.00");
  EXPECT_EQ(lowered("0"), "BW-0000002:10.00 BW-0000003:5.00");
  EXPECT_THAT(
      json::serialize(entry(correction({{"action", "correct.receipt"}, {"number", "BW-0000001"}, {"carats", "7"}}))),
      testing::HasSubstr("IN-0000001 (10.00 ct, allocated)"));
  const auto undone = [&](const char* step) {
    return json::serialize(entry(correction({{"action", "correct.undo"}, {"number", "BW-0000001"}, {"step", step}})));
  };
  EXPECT_THAT(undone("receipt"), testing::HasSubstr("The re-exports: IN-0000001"));
  EXPECT_THAT(undone("hold"), testing::Not(testing::HasSubstr("The re-exports")));
  const json::object named = entry(correction({{"sources", json::parse(R"([{"number":"ZA-0000001","carats":"15"}])")}}))
                                 .at("event")
                                 .as_object();
  EXPECT_FALSE(named.contains("allocated"));
  EXPECT_EQ(json_text(named.at("origins")), "BW, ZA");
  accept(world_, office_key("IN"), void_certificate("IN-0000001"));
  enter(write_off(30));
  EXPECT_EQ(outcome(entry(correction({{"revive", true}}))), "BW-0000002:10.00 BW-0000003:5.00");
}

TEST_F(Allocating, WarnsOfGoodsThatLeaveBeforeTheyArrive) {
  receive("BW-0000001", 10);
  json::object early = entry(issue(5)).at("event").as_object();
  early.erase("allocated");
  EXPECT_EQ(warning(entry(early), "reexported_before_receipt"), "");
  early["issue_date"] = format_date(world_.today() - 1);
  EXPECT_NE(warning(entry(early), "reexported_before_receipt"), "");
  const json::object later = correction(
      {{"action", "correct.receipt"}, {"number", "BW-0000001"}, {"receipt_date", format_date(world_.today() + 1)}});
  EXPECT_EQ(warning(entry(later), "used_receipt_redated"), "");
  enter(issue(5));
  EXPECT_NE(warning(entry(later), "used_receipt_redated"), "");
}

TEST_F(Allocating, WarnsOfALaterLotThatTheUserNamedInAnAllocatedEntry) {
  receive("BW-0000001", 10);
  const std::string then = format_date(world_.today());
  receive("BW-0000002", 10);
  const auto naming = [](json::object event, int carats) {
    event["allocated"] = true;
    event["sources"] = from("BW-0000002", carats).at("sources");
    return event;
  };
  const auto is_warned = [&](const json::object& event) {
    return json::serialize(entry(event).at("doubts")).contains("_before_receipt");
  };
  const json::object late =
      issue(5, {{"origin", "BW"}, {"issue_date", then}, {"expiry_date", nullptr}, {"late_cause", "entered late"}});
  EXPECT_TRUE(is_warned(naming(write_off(5, {{"write_off_date", then}}), 5)));
  EXPECT_TRUE(is_warned(naming(late, 5)));
  enter(late);
  EXPECT_FALSE(is_warned(naming(correction({}), 0)));
  EXPECT_TRUE(is_warned(naming(correction({}), 2)));
  enter(naming(correction({}), 2));
  EXPECT_FALSE(is_warned(correction({{"parcels", 5}})));
  EXPECT_FALSE(is_warned(late));
}

TEST_F(Allocating, ASupplementCountsFromItsOwnDay) {
  send("BW-0000001", 100);
  accept(world_, office_key(party_), receipt("BW-0000001", 50));
  const auto deliver = [&](const char* id) {
    accept(world_, office_key(party_), with(supplement("BW-0000001", 1000), {{"id", id}}));
  };
  deliver("S1");
  json::object then{{"write_off_date", format_date(world_.today())}};
  ledger_.advance_days(5);
  deliver("S2");
  EXPECT_EQ(outcome(entry(write_off(70))), "BW-0000001:70.00");
  EXPECT_EQ(outcome(entry(write_off(61, then))), "SOURCE_OVERDRAWN");
  EXPECT_EQ(warning(entry(write_off(60, then)), "used_before_supplement"), "");
  enter(write_off(60, then));
  EXPECT_EQ(outcome(entry(write_off(1, then))), "SOURCE_OVERDRAWN");
  then["allocated"] = false;
  then["sources"] = json::parse(R"([{"number":"BW-0000001","carats":"1"}])");
  EXPECT_NE(warning(entry(write_off(1, then)), "used_before_supplement"), "");
}

TEST_F(Allocating, WarnsOfASecondSupplement) {
  send("BW-0000001", 100);
  accept(world_, office_key(party_), receipt("BW-0000001", 50));
  json::object more{{"action", "receipt.supplement"},
                    {"number", "BW-0000001"},
                    {"carats", "12"},
                    {"usd", "5"},
                    {"parcels", 1},
                    {"id", "first"}};
  EXPECT_EQ(warning(entry(more), "further_supplement"), "");
  enter(more);
  more["id"] = "edited";
  EXPECT_EQ(warning(entry(more), "further_supplement"), R"({"carats":"62.00"})");
}

TEST_F(Allocating, AWriteOffIsEnteredOnceUnlessItWasUndone) {
  receive("BW-0000001", 10);
  const std::string id = text_at(enter(write_off(10)), "id");
  // printf '1\n1000\nIN-TRADER-01\n\n\n' | sha256sum
  EXPECT_THAT(id, testing::MatchesRegex("IN-2007[0-9]{4}-16CFAA8E"));
  EXPECT_EQ(outcome(entry(write_off(10))), "on ledger");
  EXPECT_EQ(outcome(entry(write_off(9, {{"id", id}}))), "EXISTS_ALREADY");
  const auto key = world_.state().record<v1::KeyRecord>(ledger::signing_key_key(office_key("IN").public_key().view()));
  const guidance::CorrectionOffer offer =
      guidance::correction_offers({world_.state(), world_.state(), world_.now()}, {world_.now(), Epoch{1}},
                                  "write-off/" + id, {key})
          .offers.at(0);
  json::object undo = offer.values;
  undo.insert({{"action", offer.event}, {"cause", "mistaken"}});
  EXPECT_EQ(json_text(entry(undo).at("correction").at("record")), "write-off/" + id);
  enter(undo);
  EXPECT_EQ(outcome(entry(undo)), "on ledger");
  EXPECT_NE(warning(entry(write_off(10)), "write_off_undone"), "");
  const json::object doubtful =
      entry(write_off(1, {{"allocated", false},
                          {"sources", json::parse(R"([{"number":"BW-0000001","carats":"1"}])")},
                          {"origins", "BW,QQ"},
                          {"trader", "IN-TRADER-02"},
                          {"write_off_date", format_date(world_.today() - 1)}}));
  for (const char* name : {"other_traders_lots", "written_off_before_receipt", "unknown_country"})
    EXPECT_NE(warning(doubtful, name), "") << name;
  EXPECT_EQ(text_at(enter(write_off(10)), "id"), id + "-2");
  EXPECT_EQ(outcome(entry(write_off(10))), "on ledger");
}

TEST_F(Allocating, ALateReturnTakesNoMoreThanWasInStockOnItsDate) {
  receive("BW-0000001", 100);
  const json::object then{{"write_off_date", format_date(world_.today())}};
  receive("ZA-0000001", 100);
  receive("BW-0000002", 100);
  const json::array results = entries({issue(80), write_off(60, then), write_off(41, then)}, office_key("IN"));
  EXPECT_EQ(outcome(results[1]), "BW-0000001:20.00 BW-0000002:40.00");
  EXPECT_EQ(results[2].at("allocation").at("shortfall_carats"), "1.00");
  enter(issue(80));
  EXPECT_EQ(entry(write_off(60, then)).at("doubts"), json::array());
  enter(write_off(60, then));
  EXPECT_THAT(refusal_without_move(write_off(41, then)), testing::ContainsRegex("^1.00 ct are missing.*IN-0000001"));
  json::object without_trader = write_off(40, then);
  without_trader.erase("trader");
  EXPECT_EQ(outcome(entry(without_trader)), "BW-0000002:40.00");
}

TEST_F(Allocating, ALateReturnIsToldHowToFreeItsOriginFromALaterReexport) {
  receive("BW-0000001", 100);
  const json::object then{{"write_off_date", format_date(world_.today())}, {"origins", "BW"}};
  receive("ZA-0000001", 100);
  enter(issue(80, {}));
  EXPECT_THAT(refusal_without_move(write_off(101, then)), testing::Not(HasSubstr("correct.certificate")));
  EXPECT_THAT(refusal_without_move(write_off(60, then)), HasSubstr("40.00 ct less from BW-0000001"));
  const json::value sources =
      json::parse(R"([{"number":"BW-0000001","carats":"40"},{"number":"ZA-0000001","carats":"40"}])");
  enter(correction({{"allocated", true}, {"sources", sources}}));
  EXPECT_EQ(outcome(entry(write_off(60, then))), "BW-0000001:60.00");
}

TEST_F(Allocating, ALateReexportKeepsItsLotsInACorrection) {
  receive("BW-0000001", 10);
  const json::object late = issue(10, {{"origin", "BW"}, {"late_cause", "entered late"}});
  receive("BW-0000002", 10);
  enter(write_off(10));
  enter(late);
  EXPECT_EQ(outcome(entry(correction({{"carats", "8"}}))), "BW-0000002:8.00");
  EXPECT_EQ(outcome(entry(correction({{"issue_date", format_date(world_.today() - 2)}}))), "SOURCE_OVERDRAWN");
}

TEST_F(Allocating, AReexportThatIsDatedBackCountsItsOwnCaratsOnce) {
  receive("BW-0000001", 10);
  const std::string date = format_date(world_.today());
  receive("BW-0000002", 10);
  enter(issue(10, {{"origin", "BW"}, {"expiry_date", format_date(world_.today() + 10)}}));
  EXPECT_EQ(outcome(entry(correction({{"issue_date", date}, {"carats", "9"}}))), "BW-0000001:9.00");
  EXPECT_EQ(outcome(entry(correction({{"issue_date", date}, {"carats", "11"}}))), "SOURCE_OVERDRAWN");
}

// The model is each trader's own book, which knows no lots. Odd rounds declare no origins, and use up all stock.
TEST_F(Allocating, BalancesDoNotDependOnTheOrderOfEntry) {
  std::uint64_t serial = 0;
  std::map<std::string, int> book;
  for (unsigned seed = 0; seed < 6; ++seed) {
    SCOPED_TRACE(seed);
    std::mt19937 random(seed);
    std::vector<json::object> departures;
    const auto depart = [&](const std::string& account, int carats) {
      book[account] -= carats;
      json::object fields;
      if (seed % 2 == 0) fields["origins"] = account.substr(3);
      const bool is_reexport = random() % 2 == 0;
      fields[is_reexport ? "exporter_trader" : "trader"] = "IN-TRADER-" + account.substr(0, 2);
      fields[is_reexport ? "number" : "id"] = certificate_number("IN", ++serial);
      fields[is_reexport ? "issue_date" : "write_off_date"] = format_date(world_.today());
      if (carats > 0) departures.push_back(is_reexport ? issue(carats, fields) : write_off(carats, fields));
    };
    for (int day = 0; day < 14; ++day) {
      const std::string owner = random() % 2 == 0 ? "01" : "02";
      const std::string account = owner + (random() % 2 == 0 ? " BW" : " ZA");
      const int carats = std::uniform_int_distribution(1, 100)(random);
      receive(certificate_number(account.substr(3), ++serial), carats, owner);
      book[account] += carats;
      depart(account, std::uniform_int_distribution(0, book[account])(random));
    }
    if (seed % 2 == 1)
      for (const auto& [account, carats] : book) depart(account, carats);
    std::ranges::shuffle(departures, random);
    for (json::object& departure : departures) {
      if (departure.contains("number")) departure["late_cause"] = "entered late";
      const json::object result = entry(departure);
      ASSERT_FALSE(result.contains("refusal")) << result;
      for (const char* name : {"other_traders_lots", "written_off_before_receipt", "reexported_before_receipt"})
        EXPECT_EQ(warning(result, name), "");
      accept(world_, office_key("IN"), event_from_json(result.at("event").as_object()).value());
    }
    for (const auto& [account, carats] : book)
      EXPECT_THAT(
          ledger_.rows("SELECT left_centicarats / 100 FROM stock_balances WHERE owner || ' ' || origins = 'IN-TRADER-" +
                       account + "'"),
          ElementsAre(std::to_string(carats)))
          << account;
  }
}

TEST_F(Allocating, AMoveFreesOnlyTheCaratsThatAnEventNeeds) {
  receive("BW-0000001", 3000);
  receive("ZA-0000001", 5000);
  const std::string id = text_at(enter(write_off(3000)), "id");
  EXPECT_THAT(json_text(entry(issue(2000)).at("refusal").at("message")), HasSubstr(id));
  EXPECT_THAT(refusal_without_move(issue(3001)), HasSubstr(id));
  EXPECT_THAT(move_for(issue(2000)), ElementsAre("BW-0000001:1000.00; ZA-0000001:2000.00"));
  EXPECT_THAT(move_for(correction({{"carats", "2100"}})), ElementsAre("BW-0000001:900.00; ZA-0000001:2100.00"));
  EXPECT_THAT(move_for(correction(from("BW-0000001", 2200))), ElementsAre("BW-0000001:800.00; ZA-0000001:2200.00"));
  json::object second = issue(100, from("BW-0000001", 100));
  second["number"] = "IN-0000002";
  EXPECT_THAT(move_for(second), ElementsAre("BW-0000001:700.00; ZA-0000001:2300.00"));
  EXPECT_EQ(outcome(entry(write_off(3000))), "on ledger");
  const std::string anomalies = "SELECT indicator FROM a46 UNION SELECT indicator FROM a47";
  EXPECT_THAT(ledger_.rows(anomalies), testing::IsEmpty());
  enter({{"action", "correct.write_off"}, {"id", id + "-5"}, {"cause", "mistaken"}});
  EXPECT_THAT(ledger_.rows(anomalies), ElementsAre("A46", "A47"));
}

TEST_F(Allocating, AMoveLetsAnImportBeLoweredOrUndoneAndItsRowIsStillKnown) {
  receive("BW-0000001", 100);
  receive("ZA-0000001", 100);
  receive("BW-0000002", 100);
  const auto row = [&](int carats, const char* digest) {
    return write_off(carats, {{"id", make_row_id("IN", world_.today(), digest, "ABCDEF")},
                              {"origins", "BW"},
                              {"write_off_date", format_date(world_.today())}});
  };
  enter(row(90, "00000001"));
  EXPECT_THAT(move_for(correction({{"action", "correct.receipt"}, {"number", "BW-0000001"}, {"carats", "70"}})),
              ElementsAre("BW-0000001:70.00; BW-0000002:20.00"));
  EXPECT_THAT(move_for(correction({{"action", "correct.undo"}, {"number", "BW-0000001"}, {"step", "receipt"}})),
              ElementsAre("BW-0000002:90.00"));
  are_rows_ = true;
  const json::array again = entries({row(5, "00000002"), row(90, "00000001")}, office_key("IN"));
  EXPECT_TRUE(again[0].as_object().contains("bytes")) << again[0];
  EXPECT_EQ(outcome(again[1]), "on ledger");
  EXPECT_EQ(again[1].at("doubts"), json::array());
}

TEST_F(Allocating, AMoveIsWholeWhileItsCorrectionWaitsForASecondKey) {
  receive("BW-0000001", 100);
  receive("BW-0000002", 100);
  ledger_.advance_days(40);
  enter(write_off(90));
  EXPECT_THAT(move_for(correction({{"action", "correct.receipt"}, {"number", "BW-0000001"}, {"carats", "70"}})),
              ElementsAre("BW-0000001:70.00; BW-0000002:20.00"));
  EXPECT_THAT(ledger_.rows("SELECT key FROM corrections WHERE state = 'pending'"), ElementsAre("BW-0000001-C1"));
}

TEST_F(Allocating, ARefusalSaysWhyAWriteOffCannotBeMoved) {
  receive("BW-0000001", 60);
  receive("ZA-0000001", 100);
  enter(write_off(10, from("BW-0000001", 10)));
  enter(write_off(20, {{"origins", "BW"}}));
  enter(write_off(30));
  EXPECT_THAT(refusal_without_move(issue(60, from("BW-0000001", 60))),
              testing::AllOf(HasSubstr("10.00 ct, tied to its lots"), HasSubstr("20.00 ct, no other lot fits")));
  ledger_.advance_days(29);
  const std::vector<v1::Event> outdated = with_move(issue(30, {{"origin", "BW"}, {"late_cause", "entered late"}}));
  ledger_.advance_days(2);
  EXPECT_THAT(world_.submit(office_key("IN"), outdated).verdict(), HasSubstr("SOURCE_OVERDRAWN"));
  EXPECT_THAT(refusal_without_move(issue(30)), HasSubstr("30.00 ct, undoing it needs a second key"));
}

TEST_F(Allocating, TheAdviceForAnOldWriteOffLeadsToTheRightBalances) {
  receive("BW-0000001", 100);
  receive("BW-0000002", 30);
  const std::string date = format_date(world_.today());
  const std::string id = text_at(enter(write_off(90)), "id");
  ledger_.advance_days(40);
  const auto lowered = [](const char* carats) {
    return correction({{"action", "correct.receipt"}, {"number", "BW-0000001"}, {"carats", carats}});
  };
  const auto enter_and_sign = [&](const json::object& event, const std::string& pending) {
    enter(event);
    const json::object signature{{"action", "correct.sign"}, {"id", pending}};
    accept(world_, root("IN"), event_from_json(entries({signature}, root("IN")).at(0).at("event").as_object()).value());
  };
  EXPECT_THAT(refusal_without_move(lowered("50")), HasSubstr("too little other stock fits"));
  EXPECT_THAT(refusal_without_move(lowered("70")),
              testing::ContainsRegex(date + ".*second key.*further signatures.*original date"));
  enter_and_sign({{"action", "correct.write_off"}, {"id", id}, {"cause", "wrong lot"}}, id + "-W1");
  enter_and_sign(lowered("70"), "BW-0000001-C1");
  EXPECT_EQ(outcome(entry(write_off(90, {{"write_off_date", date}}))), "BW-0000001:70.00 BW-0000002:20.00");
}

TEST_F(Allocating, AProducerIsToldThatItsOwnStonesAreNotInStock) {
  receive("BW-0000001", 10);
  const auto is_told = [&](const char* role, const json::object& event) {
    auto participant = world_.state().record<v1::ParticipantRecord>(ledger::key_of<v1::ParticipantRecord>("IN"));
    participant.set_role(role);
    world_.state().put(ledger::key_of<v1::ParticipantRecord>("IN"), participant);
    return json::serialize(entry(event)).contains("The production of IN");
  };
  EXPECT_TRUE(is_told("producer", write_off(5)));
  EXPECT_TRUE(is_told("producer", write_off(11)));
  EXPECT_TRUE(is_told("producer", issue(5, {{"origins", "BW,IN"}})));
  EXPECT_FALSE(is_told("producer", write_off(5, {{"origins", "BW"}})));
  EXPECT_TRUE(is_told("producer", issue(11, {})));
  EXPECT_FALSE(is_told("producer", issue(5, {})));
  EXPECT_FALSE(is_told("trader", write_off(5)));
  EXPECT_FALSE(is_told("both", write_off(5)));
  accept(world_, office_key("IN"), production(world_, "IN-0000009", "AE", 100));
  EXPECT_TRUE(is_told("both", write_off(5)));
  const std::string today = format_date(world_.today());
  enter({{"action", "licence.grant"},
         {"id", "IN-L"},
         {"kind", "mine"},
         {"holder", "MINE"},
         {"area", "PANNA"},
         {"until_date", today}});
  enter({{"action", "production.note"}, {"id", "IN-P"}, {"licence", "IN-L"}, {"carats", "5"}, {"mined_date", today}});
  EXPECT_TRUE(is_told("both", write_off(5, from("IN-P", 5))));
}

}  // namespace
}  // namespace kimberlite::prepare
