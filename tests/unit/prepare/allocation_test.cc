// Tests allocation and write-offs through the handler of /v1/complete, with the real rules and tables.
// tests/cluster/submitting/corrections_test runs the commands.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "node/guidance/correction_offers.h"
#include "node/ledger/state_key.h"
#include "node/prepare/request/completion_request.h"
#include "proto/rules_features.h"
#include "proto/text/event_json.h"
#include "proto/text/message_json.h"
#include "tests/unit/prepare/world_status.h"
#include "tests/unit/tables/ledger_with_tables.h"

namespace kimberlite::prepare {
namespace {

using namespace test;
namespace json = boost::json;

class Allocating : public testing::Test {
 protected:
  Allocating() { ledger_.advance_days(60); }

  void send(const std::string& number, int carats, const std::string& owner = "01") {
    accept(world_, office_key(number.substr(0, 2)),
           with(production(world_, number, party_, carats * 100L), {{"importer_trader", party_ + "-TRADER-" + owner}}),
           ship(number));
  }
  v1::Event receipt(const std::string& number, int carats) {
    return with(confirm(number, party_, carats * 100L), {{"cause", "inspected"}});
  }
  /// Each import arrives one day after the one before.
  void receive(const std::string& number, int carats, const std::string& owner = "01") {
    ledger_.advance_days(1);
    send(number, carats, owner);
    accept(world_, office_key(party_), receipt(number, carats));
  }

  json::object issue(int carats, json::object fields = {{"origin", "BW"}}) {
    fields.insert(
        {{"basis", "reexport"}, {"allocated", true}, {"origin", nullptr}, {"exporter_trader", party_ + "-TRADER-01"}});
    return event_to_json(with(production(world_, party_ + "-0000001", "AE", carats * 100L), fields));
  }
  json::object write_off(int carats, json::object fields = {}) {
    fields.insert({{"action", "stock.write_off"},
                   {"kind", "polished"},
                   {"carats", std::to_string(carats)},
                   {"trader", party_ + "-TRADER-01"},
                   {"allocated", true}});
    return fields;
  }
  static json::object correction(json::object fields) {
    fields.insert({{"action", "correct.certificate"}, {"number", "IN-0000001"}, {"cause", "mistyped"}});
    return fields;
  }

  json::array entries(const std::vector<json::object>& events, const Signer& signer) {
    const auto height = std::stoull(ledger_.rows("SELECT height FROM tables").front());
    CompletionContext context{.state = world_.state(), .status = WorldStatus{world_.now()}, .genesis_time = {}};
    context.lookups.height = height + lag_;
    context.lookups.tables = context.lookups.stock = [&](const std::string& target) -> std::optional<TableResponse> {
      return TableResponse{tables::to_json(tables::run_query(database_, tables::parse_query(target).value()).value())};
    };
    const json::object body{{"key", signer.public_key().hex()},
                            {"try", true},
                            {"day", format_date(world_.today())},
                            {"events", json::array(events.begin(), events.end())}};
    return complete_events(context, parse_completion_request(json::serialize(body)).value())
        .value()
        .at("events")
        .as_array();
  }
  json::object entry(const json::object& event) { return entries({event}, office_key(party_)).at(0).as_object(); }
  /// Returns the event that the ledger accepted.
  json::object enter(const json::object& event) {
    json::object completed = entry(event).at("event").as_object();
    accept(world_, office_key(party_), event_from_json(completed).value());
    return completed;
  }

  /// Returns the sources of an accepted event, "on ledger", or the reason for its refusal.
  static std::string outcome(const json::value& result) {
    if (result.as_object().contains("on_ledger")) return "on ledger";
    if (result.as_object().contains("refusal")) return json_text(result.at("refusal").at("reason"));
    std::string text;
    for (const json::value& source : result.at("event").at("sources").as_array())
      text += (text.empty() ? "" : " ") + json_text(source.at("number")) + ":" + json_text(source.at("carats"));
    return text;
  }
  static std::string warning(const json::object& result, const char* name) {
    for (const json::value& one : result.at("doubts").as_array())
      if (one.at("doubt") == name) return json::serialize(one.at("values"));
    return "";
  }

  tables::LedgerWithTables ledger_{small_genesis(kNewestRulesVersion)};
  tables::Database database_ = tables::Database::open(ledger_.file(), tables::Database::Mode::kRead).value();
  World& world_ = ledger_.world;
  std::string party_ = "IN";
  std::uint64_t lag_ = 0;
};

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
  EXPECT_EQ(warning(entry(early), "reexported_before_receipt"), "");
  early["issue_date"] = format_date(world_.today() - 1);
  EXPECT_NE(warning(entry(early), "reexported_before_receipt"), "");
  const json::object later = correction(
      {{"action", "correct.receipt"}, {"number", "BW-0000001"}, {"receipt_date", format_date(world_.today() + 1)}});
  EXPECT_EQ(warning(entry(later), "used_receipt_redated"), "");
  enter(issue(5));
  EXPECT_NE(warning(entry(later), "used_receipt_redated"), "");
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

}  // namespace
}  // namespace kimberlite::prepare
