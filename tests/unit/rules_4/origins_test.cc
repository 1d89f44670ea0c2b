// Tests the origin sets of certificates and lots, and the embargoes and bans that test them.
#include <gtest/gtest.h>

#include "node/ledger/lookups/origin_set.h"
#include "tests/unit/rules_4/partial_world.h"

namespace kimberlite::ledger {
namespace {

using namespace test;

void deliver(World& world, const std::string& number, const std::string& importer, std::int64_t weight = kWeight) {
  accept(world, office_key(number.substr(0, 2)), ship(number));
  accept(world, office_key(importer), confirm_alone(number, importer, weight));
}

/// Gives AE one import from ZA and one from BW, and returns a re-export of 999.99 ct and 0.01 ct of them.
v1::CertificateIssue washed_parcel(World& world, const std::string& importer) {
  for (const std::string number : {"ZA-0000001", "BW-0000001"}) {
    accept(world, office_key(number.substr(0, 2)), production(world, number, "AE"));
    deliver(world, number, "AE");
  }
  return reexport(world, "AE-0000001", importer, {{"ZA-0000001", 99'999}, {"BW-0000001", 1}});
}

std::string origins_on(const World& world, const std::string& number) {
  return origins_of(world.state().certificate(number)).to_string();
}

TEST(OriginSets, AStatedListMustEqualTheSources) {
  World world = world_under(4);
  const v1::CertificateIssue parcel = washed_parcel(world, "IN");
  const auto refused = [&](const boost::json::object& change, const std::string& field) {
    expect_refused(world, office_key("AE"), with(parcel, change), Reason::ORIGIN_NOT_PROVEN,
                   "events[0].certificate_issue." + field);
  };
  refused({{"origins", boost::json::array{"BW"}}}, "origins");
  refused({{"origins", boost::json::array{"BW", "NA", "ZA"}}}, "origins");
  refused({{"origins", boost::json::array{"BW", "ZA"}}, {"unknown_origin", true}}, "origins");
  refused({{"origins", boost::json::array{"BW", "ZA"}}, {"origin", "BW"}}, "origin");
  refused({{"origin", "BW"}}, "origin");
  accept(world, office_key("AE"), with(parcel, {{"origins", boost::json::array{"ZA", "BW"}}}));
  EXPECT_EQ(origins_on(world, "AE-0000001"), "BW, ZA");
  EXPECT_EQ(world.state().certificate("AE-0000001").origin(), "");
}

TEST(OriginSets, ProductionNamesOnlyOwnTerritories) {
  World world = world_under(
      4, [](v1::Genesis& genesis) { fill(*genesis.add_territories(), {{"territory", "LS"}, {"participant", "ZA"}}); });
  const auto mined_in = [&](const boost::json::array& origins) {
    return with(production(world, "ZA-0000001", "EC"), {{"origin", nullptr}, {"origins", origins}});
  };
  expect_refused(world, office_key("ZA"), mined_in({"ZA", "BW"}), Reason::ORIGIN_NOT_PROVEN);
  expect_refused(world, office_key("ZA"), with(mined_in({"ZA"}), {{"unknown_origin", true}}),
                 Reason::ORIGIN_NOT_PROVEN);
  accept(world, office_key("ZA"), mined_in({"ZA", "LS"}));
  EXPECT_EQ(origins_on(world, "ZA-0000001"), "LS, ZA");
}

TEST(OriginSets, AnEmbargoStopsAMixedParcelOnlyFromVersion4) {
  for (const std::uint32_t rules : {3U, 4U}) {
    World world = world_under(rules);
    accept(world, office_key("AE"), washed_parcel(world, "IN"));
    deliver(world, "AE-0000001", "IN", 100'000);
    accept(world, office_key("IN"), reexport(world, "IN-0000001", "EC", {{"AE-0000001", 1}}));
    world.impose("M-ZA", "ZA", v1::MEASURE_KIND_EMBARGO_ORIGIN, "UNSC");
    const std::vector<v1::Event> events{ship("IN-0000001"),
                                        event_of(reexport(world, "IN-0000002", "EC", {{"AE-0000001", 90'000}}))};
    for (const v1::Event& event : events)
      if (rules == 3)
        accept(world, office_key("IN"), event);
      else
        expect_refused(world, office_key("IN"), event, Reason::ORIGIN_EMBARGOED);
  }
}

TEST(OriginSets, AMixedRecordOfAnOlderVersionIsUnknown) {
  World world = world_under(3);
  accept(world, office_key("AE"), washed_parcel(world, "IN"));
  deliver(world, "AE-0000001", "IN", 100'000);
  accept(world, office_key("BW"), production(world, "BW-0000002", "IN"));
  deliver(world, "BW-0000002", "IN");
  upgrade_to_4(world);
  accept(world, office_key("IN"), reexport(world, "IN-0000001", "EC", {{"AE-0000001", 1}, {"BW-0000002", 1}}));
  EXPECT_EQ(origins_on(world, "IN-0000001"), "BW, unknown");
}

TEST(OriginSets, OpeningStockDeclaresItsSet) {
  World world = partial_world();
  connect(world, "NA",
          boost::json::parse(R"({
    "stock": [{"lot": "OPEN-NA-1", "carats": "10.00"}, {"lot": "OPEN-NA-2", "carats": "10.00"}],
    "stock_origins": [{"lot": "OPEN-NA-1", "origin": "NA"}, {"lot": "OPEN-NA-1", "origin": "CI"}]})")
              .as_object());
  EXPECT_EQ(origins_of(world.state().lot("OPEN-NA-1")).to_string(), "CI, NA");
  EXPECT_EQ(origins_of(world.state().lot("OPEN-NA-2")).to_string(), "unknown");
  expect_refused(world, office_key("NA"), reexport(world, "NA-0000001", "EC", {{"OPEN-NA-1", 1}}),
                 Reason::ORIGIN_EMBARGOED);
}

/// Returns true if EC can confirm the washed parcel from AE after it has imposed `ban`.
bool passes_ban(const boost::json::object& ban) {
  World world = world_under(4);
  accept(world, root("EC"), with(R"({"action":"ban.impose","instrument":"Regulation"})", ban));
  accept(world, office_key("AE"), washed_parcel(world, "EC"));
  accept(world, office_key("AE"), ship("AE-0000001"));
  const Outcome outcome = world.submit(office_key("EC"), confirm_alone("AE-0000001", "EC", 100'000));
  EXPECT_TRUE(outcome.accepted() || outcome.refusal->reason == Reason::IMPORTER_RULE) << outcome.verdict();
  return outcome.accepted();
}

TEST(ImportBans, TestEveryOriginAndTheirOwnScope) {
  EXPECT_FALSE(passes_ban({{"origin", "ZA"}}));
  EXPECT_FALSE(passes_ban({{"origin", "BW"}}));
  EXPECT_TRUE(passes_ban({{"origin", "RU"}, {"covers_unknown", true}}));
  EXPECT_FALSE(passes_ban({{"origin", "ZA"}, {"hs_codes", boost::json::array{"710210", "710231"}}}));
  EXPECT_TRUE(passes_ban({{"origin", "ZA"}, {"hs_codes", boost::json::array{"710221"}}}));
  EXPECT_TRUE(passes_ban({{"origin", "AE"}}));
  EXPECT_FALSE(passes_ban({{"origin", "AE"}, {"covers_exports", true}}));
}

TEST(ImportBans, CanCoverUnknownOriginsUntilTheyAreLifted) {
  World world = partial_world();
  expect_refused(world, root("EC"), R"({"action":"ban.impose","origin":"RU","instrument":"R","hs_codes":["710239"]})",
                 Reason::HS_NOT_ROUGH);
  accept(world, root("EC"), R"({"action":"ban.impose","origin":"RU","instrument":"R","covers_unknown":true})");
  world.advance_days(5);
  accept(world, office_key("EC"), with(record_printed(world, "AO-0000001", "EC"), {{"unknown_origin", true}}));
  expect_refused(world, office_key("EC"), confirm_alone("AO-0000001-EC", "EC"), Reason::IMPORTER_RULE);
  accept(world, root("EC"), R"({"action":"ban.lift","origin":"RU"})");
  accept(world, office_key("EC"), confirm_alone("AO-0000001-EC", "EC"));
}

TEST(ImportBans, ATraderCannotConfirmBannedGoodsAlone) {
  for (const std::uint32_t rules : {3U, 4U}) {
    World world = world_under(rules);
    accept(world, root("EC"), R"({"action":"ban.impose","origin":"BW","instrument":"R"})",
           R"({"action":"participant.receipts","policy":"importer_suffices"})");
    accept(world, office_key("BW"), production(world, kNumber, "EC"), ship(kNumber));
    accept(world, trader("EC"), acknowledge(kNumber));
    EXPECT_EQ(world.state().certificate(kNumber).state(),
              rules == 3 ? v1::CERTIFICATE_STATE_CONFIRMED : v1::CERTIFICATE_STATE_HELD);
  }
}

}  // namespace
}  // namespace kimberlite::ledger
