// Tests embargoes by motion, and the start, the amendment and the exceptions of import bans.
#include <gtest/gtest.h>

#include <string>

#include "kimberlite/v1/measures.pb.h"
#include "kimberlite/v1/motions.pb.h"
#include "tests/unit/rules_5/correcting.h"
#include "tests/unit/rules_5/stock_events.h"

namespace kimberlite::ledger {
namespace {

using namespace test;

using EmbargoByMotion = Correcting;

boost::json::object embargo_on_za(const char* resolution = "S/RES/9999", const char* author = "PLENARY") {
  return {{"action", "measure.impose"},
          {"id", "M-1"},
          {"target", "ZA"},
          {"kind", "embargo_origin"},
          {"imposed_by", author},
          {"resolution", resolution},
          {"motion", "MO-1"}};
}

boost::json::object end_of_measure(const char* id, const char* decision = "S/RES/2153") {
  return {{"action", "measure.lift"}, {"id", id}, {"decision", decision}, {"motion", "MO-2"}};
}

TEST_F(EmbargoByMotion, ANetworkWithoutASanctionsKeyHasNoneUntilVersion5) {
  start_under_4([](v1::Genesis& genesis) { genesis.clear_sanctions_key(); });
  expect_refused(world, root("EC"), motion_for(world, embargo_on_za("")), Reason::SIGNER_NOT_AUTHORISED);
  upgrade();
  decide(embargo_on_za());
  EXPECT_TRUE(record_in<v1::MotionRecord>(world, "MO-1").reserved_matter());
  EXPECT_EQ(record_in<v1::MeasureRecord>(world, "M-1").resolution(), "S/RES/9999");
  refused("EC", reexport(world, kOnward, "IN", {{"OPEN-EC-ZA", 1}}, "ZA"), Reason::ORIGIN_EMBARGOED);
  decide(end_of_measure("M-1"));
  by("EC", reexport(world, kOnward, "IN", {{"OPEN-EC-ZA", 1}}, "ZA"));
}

TEST_F(EmbargoByMotion, ItCitesAResolutionButCannotSpeakForTheSecurityCouncil) {
  expect_refused(world, root("EC"), motion_for(world, embargo_on_za("")), Reason::MISSING_FIELD);
  expect_refused(world, root("EC"), motion_for(world, embargo_on_za("S/RES/1", "UNSC")), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, root("EC"), event_from(embargo_on_za()), Reason::SIGNER_NOT_AUTHORISED);
  decide(embargo_on_za());
  expect_refused(world, root("EC"), lift("M-1"), Reason::NO_ADOPTED_MOTION);
  expect_refused(world, root("EC"), motion_for(world, end_of_measure("M-1", "")), Reason::MISSING_FIELD);
}

TEST_F(EmbargoByMotion, TheSecurityCouncilsOwnCanBeLiftedFromVersion5) {
  start_under_4();
  expect_refused(world, root("EC"), motion_for(world, end_of_measure("M-CI-1643")), Reason::SIGNER_NOT_AUTHORISED);
  upgrade();
  expect_refused(world, root("EC"), event_from(end_of_measure("M-CI-1643")), Reason::SIGNER_NOT_AUTHORISED);
  decide(end_of_measure("M-CI-1643"));
  ship_to("EC", "CI-0000001");
}

TEST_F(EmbargoByMotion, ItsTargetCanObject) {
  accept(world, root("BW"), motion_for(world, embargo_on_za()));
  support_by_four(world, "MO-1");
  accept(world, root("ZA"), R"({"action":"motion.object","id":"MO-1","cause":"no such resolution"})");
  world.advance_days(10);
  accept(world, root("BW"), close_as("MO-1", "blocked"));
}

TEST_F(EmbargoByMotion, GoodsInTransitAreReceivedAndMarked) {
  ship_to("EC", "ZA-0000001");
  decide(embargo_on_za());
  by("EC", confirm("ZA-0000001", "EC"));
  EXPECT_EQ(certificate("ZA-0000001").measures_size(), 1);
}

using LaterRestriction = Correcting;

TEST_F(LaterRestriction, AReplacementCompletesAShipmentButCoversNoOtherGoods) {
  const auto check = [&](const AnyEvent& restriction, Reason reason) {
    start_under_4();
    ship_to("EC");
    ship_to("AO", "BW-0000002");
    by("BW", lost(kNumber), lost("BW-0000002"));
    world.advance_days(2);
    accept(world, root("BW"), restriction);
    const int expiry = certificate().expiry_day();
    const auto replacement = [&](const char* number, const char* importer, int day) {
      return with(test::replace(world, "BW-0000003", number, importer), {{"expiry_day", day}});
    };
    refused("BW", replacement(kNumber, "EC", expiry), reason);
    upgrade();
    refused("BW", replacement(kNumber, "EC", expiry + 1), reason);
    refused("BW", replacement("BW-0000002", "AO", expiry), reason);
    by("BW", replacement(kNumber, "EC", expiry), undo("loss", "BW-0000002"));
    refused("BW", amend("BW-0000003", {{"expiry_day", expiry + 1}}), reason);
    by("EC", confirm("BW-0000003", "EC"));
  };
  check(impose("M-BW", "BW", v1::MEASURE_KIND_SELF_SUSPENSION, "BW"), Reason::EXPORTER_EMBARGOED);
  check(R"({"action":"area.close","zone":"BW-A","cause":"unrest"})", Reason::ZONE_NOT_ALLOWED);
}

TEST_F(LaterRestriction, TheExporterAloneCannotRetractAnAdmittedShipment) {
  by("BW", with(production(world, kNumber, "EC"), {{"zone", "BW-B"}}));
  world.advance_days(2);
  accept(world, root("BW"), R"({"action":"area.close","zone":"BW-A","cause":"unrest"})");
  world.advance_days(2);
  by("BW", ship(kNumber));
  world.advance_days(1);
  by("BW", amend(kNumber, {{"zone", "BW-A"}}));
  by("BW", amend(kNumber, {{"ship_day", world.today() - 4}}));
  EXPECT_TRUE(missing().contains("importer:EC")) << missing();
  accept(world, root("BW"), R"({"action":"area.open","zone":"BW-A","cause":"calm"})");
  world.advance_days(1);
  by("BW", amend(kNumber, {{"zone", "BW-B"}}));
  EXPECT_TRUE(missing().contains("importer:EC")) << missing();
}

TEST_F(LaterRestriction, GoodsThatLeftDespiteItEndTheirCertificate) {
  by("BW", production(world, kNumber, "EC"));
  embargo("BW");
  world.advance_days(5);
  for (const v1::Event& event : {ship(kNumber), amend(kNumber, {{"ship_day", world.today() - 3}})})
    EXPECT_TRUE(world.submit(office_key("BW"), event).refusal.value().message.text().contains("(event cert.void)"));
  by("BW", void_certificate(kNumber));
}

class Banning : public Correcting {
 public:
  static v1::Event imposition(const boost::json::object& fields) {
    return with(R"({"action":"ban.impose","origin":"BW","instrument":"law"})", fields);
  }
  static v1::Event amendment(const boost::json::object& fields) {
    return with(R"({"action":"ban.amend","origin":"BW","instrument":"law"})", fields);
  }
  static v1::Event excepted(const v1::Event& receipt) { return with(receipt, {{"ban_exception", "older stock"}}); }
};

TEST_F(Banning, WideningLeavesAGapUntilVersion5) {
  start_under_4();
  ban("EC", "BW");
  ship_to("EC");
  world.advance_days(1);
  expect_refused(world, root("EC"), amendment({{"covers_unknown", true}}), Reason::NOT_YET_IN_FORCE);
  World old = world;
  accept(old, root("EC"), R"({"action":"ban.lift","origin":"BW"})", imposition({{"covers_unknown", true}}));
  accept(old, office_key("EC"), confirm(kNumber, "EC"));
  EXPECT_EQ(record_in<v1::BanRecord>(old, "EC-BW").entered_ms(), 0);

  upgrade();
  by("AE", reexport(world, "AE-0000001", "EC", {{"OPEN-AE-2007", kWeight}}), ship("AE-0000001"));
  accept(world, root("EC"), amendment({{"covers_unknown", true}}));
  refused("EC", confirm(kNumber, "EC"), Reason::IMPORTER_RULE);
  refused("EC", confirm("AE-0000001", "EC"), Reason::IMPORTER_RULE);
  accept(world, root("EC"), amendment({}));
  by("EC", confirm("AE-0000001", "EC"));
  expect_refused(world, root("EC"), amendment({}), Reason::EXISTS_ALREADY);
  expect_refused(world, root("IN"), amendment({}), Reason::NOT_FOUND);
}

TEST_F(Banning, APastStartStopsGoodsInTransitButUndoesNoReceipt) {
  start_under_4();
  ship_to("EC", "BW-0000002");
  world.advance_days(1);
  ship_to("EC", "BW-0000003");
  deliver(production(world, kNumber, "EC"));
  const v1::Event backdated = imposition({{"start_day", world.today()}});
  world.advance_days(5);
  expect_refused(world, root("EC"), backdated, Reason::NOT_YET_IN_FORCE);
  upgrade();
  for (const int day : {-1, 1, world.today() + 2})
    expect_refused(world, root("EC"), imposition({{"start_day", day}}), Reason::BAD_DATES);
  accept(world, root("EC"), backdated);
  refused("EC", confirm("BW-0000003", "EC"), Reason::IMPORTER_RULE);
  by("EC", confirm("BW-0000002", "EC"), reexport(world, kOnward, "IN", {{kNumber, kWeight}}, "BW"));
}

TEST_F(Banning, APastStartDoesNotLeaveATradersReceiptUncheckedForGood) {
  ship_to("AE");
  accept(world, trader("AE"), acknowledge(kNumber));
  accept(world, root("AE"), imposition({{"start_day", world.today()}}));
  refused("AE", confirm(kNumber, "AE"), Reason::IMPORTER_RULE);
  by("AE", polishing(world, "AE-W1", {{kNumber, 1}}));
  refused("AE", confirm(kNumber, "AE", kWeight + 1), Reason::IMPORTER_RULE);
  by("AE", confirm(kNumber, "AE"));
  EXPECT_FALSE(certificate().unchecked());
}

TEST_F(Banning, OnlyTheRootKeyAllowsExceptions) {
  start_under_4();
  ban("EC", "BW");
  ship_to("EC");
  const v1::Event receipt = confirm(kNumber, "EC");
  refused("EC", excepted(receipt), Reason::NOT_YET_IN_FORCE);
  upgrade();
  refused("EC", excepted(receipt), Reason::IMPORTER_RULE);
  refused("EC", amendment({{"allows_exceptions", true}}), Reason::SIGNER_NOT_AUTHORISED);
  accept(world, root("EC"), amendment({{"allows_exceptions", true}}));
  refused("EC", receipt, Reason::IMPORTER_RULE);
  by("EC", excepted(receipt));
  EXPECT_EQ(certificate().ban_exception(), "older stock");
  by("EC", undo("receipt"));
  refused("EC", receipt, Reason::IMPORTER_RULE);
}

TEST_F(Banning, AnExceptionCoversOnlyTheBansThatAllowedIt) {
  by("EC", with(record_printed(world, kPaper, "EC"), {{"origins", {"BW", "RU"}}}));
  const v1::Event receipt = excepted(confirm(kRecord, "EC", 100));
  refused("EC", receipt, Reason::FIELD_OUT_OF_RANGE);
  accept(world, root("EC"), imposition({{"start_date", "2007-01-01"}, {"allows_exceptions", true}}));
  by("EC", receipt, with(supplement(kRecord, 100), {{"id", "S1"}}));
  const v1::Event more = with(supplement(kRecord, 100), {{"id", "S2"}});
  accept(world, root("EC"), imposition({{"start_date", "2007-01-01"}, {"origin", "RU"}}));
  refused("EC", excepted(more), Reason::IMPORTER_RULE);
  accept(world, root("EC"), amendment({{"origin", "RU"}, {"allows_exceptions", true}}));
  refused("EC", more, Reason::IMPORTER_RULE);
  by("EC", excepted(more));
  accept(world, root("EC"), amendment({}));
  refused("EC", amend_receipt(world, kRecord, {{"carats", "10000"}}), Reason::IMPORTER_RULE);
}

TEST_F(Banning, AnExceptionDoesNotLetTheIssueDateMoveBeforeTheBan) {
  accept(world, root("EC"), imposition({{"origin", "AO"}, {"start_date", "2007-02-20"}, {"allows_exceptions", true}}));
  by("EC", record_printed(world, kPaper, "EC"), excepted(confirm(kRecord, "EC")));
  refused("EC", amend(kRecord, {{"issue_date", "2007-02-19"}}), Reason::IMPORTER_RULE);
}

TEST_F(Banning, OnlyTheImportingOfficeAcceptsAShipmentThatWasEnteredAfterTheBan) {
  const std::string left = date_in(world, 0);
  by("BW", production(world, kNumber, "AE"));
  ban("AE", "BW");
  world.advance_days(5);
  by("BW", with(ship(kNumber), {{"ship_date", date_in(world, -4)}, {"late_cause", "forgotten"}}));
  const v1::Event receipt = confirm_alone(kNumber, "AE");
  refused("AE", excepted(receipt), Reason::IMPORTER_RULE);
  by("BW", amend(kNumber, {{"ship_date", left}}));
  refused("BW", excepted(receipt), Reason::NOT_IMPORTING_AUTHORITY);
  accept(world, trader("AE"), acknowledge(kNumber));
  EXPECT_EQ(certificate().state(), v1::CERTIFICATE_STATE_HELD);
  refused("AE", receipt, Reason::IMPORTER_RULE);
  by("AE", excepted(receipt));
  by("AE", undo("receipt"));
  accept(world, root("AE"), amendment({{"start_date", left}}));
  refused("AE", excepted(receipt), Reason::IMPORTER_RULE);
}

TEST_F(Banning, ATraderGetsNoException) {
  accept(world, root("AE"), imposition({{"allows_exceptions", true}}));
  ship_to("AE");
  accept(world, trader("AE"), acknowledge(kNumber));
  EXPECT_EQ(certificate().state(), v1::CERTIFICATE_STATE_HELD);
}

}  // namespace
}  // namespace kimberlite::ledger
