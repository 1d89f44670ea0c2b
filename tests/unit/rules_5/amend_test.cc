// Tests amendments of issued certificates and of receipts, and that they achieve nothing that a new entry could not.
#include <gtest/gtest.h>

#include <string>
#include <utility>

#include "tests/unit/rules_5/correcting.h"

namespace kimberlite::ledger {
namespace {

using namespace test;

using Amending = Correcting;

TEST_F(Amending, AnEmbargoedExporterCanLowerAWeightButNotRaiseItAlone) {
  certificate_in(world, v1::CERTIFICATE_STATE_SHIPPED);
  embargo("BW");
  by("BW", amend(kNumber, {{"carats", "10000.01"}}));
  EXPECT_EQ(missing(), "second_key:BW importer:EC");
  by("BW", amend(kNumber, {{"importer", "IN"}, {"importer_trader", nullptr}}));
  EXPECT_EQ(missing(), "second_key:BW importer:IN");
  by("BW", amend(kNumber, {{"carats", "9999"}}));
  EXPECT_EQ(certificate().first_weight_centicarats(), kWeight);
  by("BW", cancel_shipment(world, kNumber));
  refused("BW", undo("voiding"), Reason::EXPORTER_EMBARGOED);
}

TEST_F(Amending, AShipmentDateMovesNeitherIntoAnEmbargoNorOutOfABan) {
  by("BW", production(world, kNumber, "EC"));
  ban("EC", "BW");
  by("BW", ship(kNumber));
  by("BW", amend(kNumber, {{"ship_date", "2007-03-01"}}));
  refused("EC", confirm(kNumber, "EC"), Reason::IMPORTER_RULE);
  embargo("BW");
  world.advance_days(1);
  refused("BW", amend(kNumber, {{"ship_date", date_in(world, 0)}}), Reason::EXPORTER_EMBARGOED);
  refused("BW", amend(kNumber, {{"expiry_date", "2007-12-31"}}), Reason::VALIDITY_TOO_LONG);
}

TEST_F(Amending, GoodsThatLeftBeforeABanGrowOnlyWithTheImportersSignature) {
  ship_to("EC");
  ban("EC", "BW");
  by("BW", amend(kNumber, {{"carats", "90000"}}));
  EXPECT_EQ(missing(), "importer:EC");
  import_on_paper();
  ban("EC", "AO");
  by("EC", amend(kRecord, {{"carats", "20000"}, {"with_receipt", true}}));
  EXPECT_EQ(certificate(kRecord).received_centicarats(), 2 * kWeight);
}

TEST_F(Amending, AnOriginCanBeCorrectedToABannedOrEmbargoedOne) {
  ban("EC", "RU");
  world.advance_days(10);
  import_on_paper();
  for (const char* origin : {"RU", "CI"}) {
    by("EC", amend(kRecord, {{"origins", boost::json::array{origin}}}));
    accept(world, root("EC"), signature(kRecord));
    EXPECT_EQ(certificate(kRecord).origin(), origin);
  }
  refused("EC", reexport(world, kOnward, "IN", {{kRecord, 1}}, "CI"), Reason::ORIGIN_EMBARGOED);
  refused("EC", amend(kRecord, {{"carats", "20000"}}), Reason::ORIGIN_EMBARGOED);
}

TEST_F(Amending, TradeFromBeforeAnEmbargoNeedsAnIndependentSignature) {
  const World start = world;
  for (const auto& [importer, needed] : {std::pair{"IN", "importer:IN"}, {"AO", "importer:"}, {"ZA", "exporter:"}}) {
    world = start;
    const auto late_issue = [&](const char* to) {
      return with(reexport(world, kOnward, to, {{"OPEN-EC-ZA", 500}}, "ZA"), {{"late_cause", "forgotten"}});
    };
    const v1::Event before = late_issue(importer);
    embargo("ZA");
    world.advance_days(1);
    const v1::Event during = late_issue("IN");
    world.advance_days(1);
    refused("EC", during, Reason::ORIGIN_EMBARGOED);
    by("EC", before);
    const Reason bar = std::string(importer) == "ZA" ? Reason::IMPORTER_EMBARGOED : Reason::ORIGIN_EMBARGOED;
    refused("EC", with(ship(kOnward), {{"ship_date", "2007-03-01"}, {"late_cause", "forgotten"}}), bar);
    refused("EC", amend(kOnward, {{"ship_date", "2007-03-03"}}), bar);
    refused("EC", amend(kOnward, {{"issue_date", "2007-03-04"}}), bar);
    by("EC", amend(kOnward, {{"ship_date", "2007-03-01"}}));
    accept(world, root("EC"), signature(kOnward));
    EXPECT_EQ(missing(kOnward), needed);
    EXPECT_EQ(certificate(kOnward).shipped_ms(), 0);
    std::string(importer) == "IN" ? by("IN", signature(kOnward)) : sign_by_motion(kOnward);
    EXPECT_EQ(certificate(kOnward).state(), v1::CERTIFICATE_STATE_SHIPPED);
  }
}

TEST_F(Amending, AShipmentFromBeforeAClosureNeedsTheImporter) {
  by("BW", with(production(world, kNumber, "EC"), {{"zone", "BW-A"}}));
  world.advance_days(1);
  accept(world, root("BW"), R"({"action":"area.close","zone":"BW-A","cause":"unrest"})");
  world.advance_days(1);
  refused("BW", amend(kNumber, {{"ship_date", "2007-03-03"}}), Reason::ZONE_NOT_ALLOWED);
  by("BW", amend(kNumber, {{"ship_date", "2007-03-01"}}));
  EXPECT_EQ(missing(), "second_key:BW importer:EC");
}

TEST_F(Amending, ASourceCanBeEnteredLaterButTheOrderOfEntryAllowsNoCycle) {
  deliver(reexport(world, kOnward, "IN", {{"OPEN-EC-ZA", 500}}, "ZA"));
  deliver(reexport(world, "EC-0000002", "IN", {{"OPEN-EC-ZA", 500}}, "ZA"));
  world.advance_days(1);
  deliver(reexport(world, "IN-0000001", "EC", {{"EC-0000002", 500}}, "ZA"));
  by("IN", reexport(world, "IN-0000002", "EC", {{kOnward, 1}}, "ZA"));
  by("EC", amend(kOnward, {{"sources", draws({{"IN-0000001", 500}})}}));
  by("IN", signature(kOnward));
  refused("IN", amend("IN-0000001", {{"sources", draws({{kOnward, 1}, {"EC-0000002", 499}})}}),
          Reason::CORRECTION_NOT_ALLOWED);
}

TEST_F(Amending, TheShipmentOfAReplacementCanBeRedatedAndCancelled) {
  const char* second = "BW-0000002";
  world = world_under(5, make_confidential);
  world.advance_days(20);
  ship_to("EC");
  world.advance_days(20);
  by("BW", lost(kNumber));
  by("BW", replace(world, second, kNumber, "EC"));
  refused("BW", amend(second, {{"ship_date", "2002-03-20"}}), Reason::BAD_DATES);
  by("BW", amend(second, {{"ship_date", "2007-03-20"}}));
  EXPECT_EQ(certificate(second).ship_day(), certificate().issue_day());
  accept(world, root("BW"), signature(second));
  EXPECT_EQ(certificate(second).ship_day(), certificate().issue_day() - 1);
  by("BW", amend(second, {{"ship_date", "2007-04-01"}}));
  EXPECT_EQ(certificate(second).bookings(0).period(), "2007Q2");
  by("BW", cancel_shipment(world, second));
  EXPECT_TRUE(certificate(second).bookings().empty());
  by("BW", amend(second, {{"revive", true}, {"ship_date", "2007-03-22"}}));
  EXPECT_EQ(certificate(second).bookings(0).period(), "2007Q1");
  world.advance_days(50);
  refused("BW", amend(second, {{"ship_date", date_in(world, 0)}}), Reason::BAD_DATES);
}

TEST_F(Amending, AReceivedReexportGetsABannedSourceOnlyWithTheImportersSignature) {
  ban("IN", "RU");
  import_on_paper("RU-0000001");
  deliver(reexport(world, kOnward, "IN", {{"OPEN-EC-ZA", 500}}, "ZA"));
  const auto russian = draws({{"RU-0000001-EC", 500}});
  refused("EC", amend(kOnward, {{"sources", russian}}), Reason::ORIGIN_NOT_PROVEN);
  by("EC", amend(kOnward, {{"sources", russian}, {"origins", {"RU", "ZA"}}}));
  EXPECT_EQ(missing(kOnward), "importer:IN");
}

TEST_F(Amending, AnEarlierBanDoesNotHideALaterOne) {
  import_on_paper("RU-0000001");
  for (const char* importer : {"IN", "EC"}) ban(importer, "ZA");
  by("EC", reexport(world, kOnward, "IN", {{"OPEN-EC-ZA", 500}, {"RU-0000001-EC", 500}}), ship(kOnward));
  world.advance_days(5);
  const std::string between = date_in(world, -2);
  for (const char* importer : {"IN", "EC"}) ban(importer, "RU");
  by("EC", amend(kOnward, {{"sources", draws({{"OPEN-EC-ZA", 1}, {"RU-0000001-EC", 999}})}}));
  EXPECT_TRUE(missing(kOnward).contains("importer:IN"));
  world.advance_days(30);
  by("EC", with(record_printed(world, "AO-0000777", "EC"), {{"origins", {"RU", "ZA"}}}));
  refused("EC", amend("AO-0000777-EC", {{"issue_date", between}}), Reason::IMPORTER_RULE);
}

TEST_F(Amending, DrawsShiftToAnEmbargoedSourceOnlyIfTheGoodsLeftBefore) {
  import_on_paper();
  deliver(reexport(world, kOnward, "IN", {{"OPEN-EC-ZA", 500}, {kRecord, 500}}));
  embargo("AO");
  by("EC", amend(kOnward, {{"sources", draws({{"OPEN-EC-ZA", 1}, {kRecord, 999}})}}));
  EXPECT_EQ(missing(kOnward), "second_key:EC importer:IN");
  world.advance_days(1);
  deliver(reexport(world, "EC-0000002", "IN", {{"OPEN-EC-ZA", 500}}, "ZA"));
  refused("EC", amend("EC-0000002", {{"sources", draws({{kRecord, 500}})}, {"origins", {"AO", "ZA"}}}),
          Reason::ORIGIN_EMBARGOED);
  by("EC", amend(kOnward, {{"origins", {"AO", "CI", "ZA"}}}));
  by("IN", signature(kOnward));
  EXPECT_EQ(certificate(kOnward).origins_size(), 3);
}

TEST_F(Amending, APendingCorrectionReservesNoCarats) {
  import_on_paper();
  deliver(reexport(world, kOnward, "IN", {{kRecord, 500}}, "AO"));
  by("EC", amend(kOnward, {{"carats", "6"}, {"sources", draws({{kRecord, 600}})}}));
  by("EC", reexport(world, "EC-0000002", "IN", {{kRecord, kWeight - 500}}, "AO"));
  refused("IN", signature(kOnward), Reason::SOURCE_OVERDRAWN);
}

TEST_F(Amending, ACertificateCannotDrawOnItsDescendantOrReturnItsDrawsTwice) {
  deliver(reexport(world, kOnward, "IN", {{"OPEN-EC-ZA", 500}}, "ZA"));
  deliver(reexport(world, "IN-0000001", "EC", {{kOnward, 500}}, "ZA"));
  refused("EC", amend(kOnward, {{"sources", draws({{"IN-0000001", 500}})}}), Reason::CORRECTION_NOT_ALLOWED);
  by("EC", reexport(world, "EC-0000002", "IN", {{"OPEN-EC-ZA", 300}}, "ZA"), void_certificate("EC-0000002"));
  refused("EC", amend("EC-0000002", {{"carats", "1"}, {"sources", draws({{"OPEN-EC-ZA", 100}})}}), Reason::WRONG_STATE);
  refused("EC", cancel_shipment(world, "EC-0000002"), Reason::WRONG_STATE);
}

TEST_F(Amending, AReceiptStaysBetweenWhatIsDrawnAndWhatIsDeclared) {
  deliver(production(world, kNumber, "EC"));
  by("EC", reexport(world, kOnward, "IN", {{kNumber, 5000}}, "BW"));
  refused("EC", amend_receipt(world, kNumber, {{"carats", "10050.01"}}), Reason::EXCESS_OVER_TOLERANCE);
  refused("EC", amend_receipt(world, kNumber, {{"carats", "49.99"}}), Reason::SOURCE_OVERDRAWN);
  refused("BW", amend(kNumber, {{"carats", "1000"}}), Reason::EXCESS_OVER_TOLERANCE);
  refused("BW", amend(kNumber, {{"carats", "49.99"}, {"with_receipt", true}}), Reason::SOURCE_OVERDRAWN);
  by("EC", amend_receipt(world, kNumber, {{"carats", "50"}}));
  EXPECT_EQ(certificate().state(), v1::CERTIFICATE_STATE_CONFIRMED_SHORT);
  by("BW", amend(kNumber, {{"carats", "50"}}));
  by("EC", signature());
  EXPECT_EQ(certificate().state(), v1::CERTIFICATE_STATE_CONFIRMED);
}

TEST_F(Amending, MoreCaratsOfAnOriginThatWasAdmittedLaterMustPassTheBan) {
  ban("IN", "RU");
  by("EC", reexport(world, kOnward, "IN", {{"OPEN-EC-ZA", 500}}, "ZA"), ship(kOnward));
  by("IN", confirm_alone(kOnward, "IN", 100));
  by("EC", amend(kOnward, {{"origins", {"RU", "ZA"}}}));
  by("IN", signature(kOnward));
  refused("IN", amend_receipt(world, kOnward, {{"carats", "5"}}), Reason::IMPORTER_RULE);
  refused("IN", with(supplement(kOnward, 400), {{"id", "S1"}}), Reason::IMPORTER_RULE);
}

TEST_F(Amending, ATraderCannotReplaceTheFiguresThatItsOfficeCorrected) {
  ship_to("AE");
  accept(world, trader("AE"), acknowledge(kNumber));
  by("AE", amend_receipt(world, kNumber, {{"carats", "50"}}));
  expect_refused(world, trader("AE"), acknowledge(kNumber), Reason::ALREADY_ACKNOWLEDGED);
}

TEST_F(Amending, TheImportingOfficeNamesTheTrader) {
  by("BW", with(production(world, kNumber, "IN"), {{"importer_trader", nullptr}}), ship(kNumber));
  const v1::Event event = with(correction_of<v1::CorrectTrader>(world, kNumber), {{"importer_trader", "IN-TRADER-01"}});
  refused("BW", event, Reason::SIGNER_NOT_AUTHORISED);
  refused("IN", with(event, {{"importer_trader", "IN-NOBODY"}}), Reason::UNKNOWN_TRADER);
  by("IN", event);
  accept(world, trader("IN"), acknowledge(kNumber));
}

TEST_F(Amending, AnOmittedShipmentIsEnteredWithASecondKey) {
  by("BW", production(world, kNumber, "EC"));
  world.advance_days(100);
  refused("BW", with(ship(kNumber), {{"ship_date", "2007-03-02"}, {"late_cause", "forgotten"}}), Reason::BAD_DATES);
  by("BW", amend(kNumber, {{"ship_date", "2007-03-02"}}));
  accept(world, root("BW"), signature());
  EXPECT_EQ(certificate().state(), v1::CERTIFICATE_STATE_SHIPPED);
  EXPECT_EQ(certificate().shipped_ms(), world.now().value);
}

TEST_F(Amending, ABlockedReexportKeepsItsTrueDatesButProductionHasADeadline) {
  const v1::Event onward =
      with(reexport(world, kOnward, "IN", {{"OPEN-EC-ZA", 500}}, "ZA"), {{"late_cause", "blocked"}});
  const v1::Event mined = with(production(world, kNumber, "EC"), {{"late_cause", "blocked"}});
  world.advance_days(200);
  refused("BW", mined, Reason::BAD_DATES);
  by("EC", onward, with(ship(kOnward), {{"ship_date", "2007-03-02"}, {"late_cause", "blocked"}}));
}

TEST_F(Amending, AConfidentialValueStaysUnlessTheImporterChanges) {
  world = world_under(5, make_confidential);
  ship_to("EC");
  const v1::CertificateRecord before = certificate();
  world.encrypts_prices = false;
  refused("BW", amend(kNumber, {{"usd", "5"}}), Reason::VALUE_NOT_ENCRYPTED);
  by("BW", amend(kNumber, {{"parcels", 3}}));
  EXPECT_EQ(certificate().bookings(0).commitment(), before.declared_value().commitment());
  v1::CorrectCertificate redirect;
  amend(kNumber, {{"importer", "IN"}, {"importer_trader", nullptr}}).other().UnpackTo(&redirect);
  refused("BW", redirect, Reason::VALUE_NOT_ENCRYPTED);
  *redirect.mutable_encrypted_value() = before.declared_value();
  refused("BW", redirect, Reason::VIEWING_KEY);
}

TEST_F(Amending, ANewReexportCanDeclareFurtherOrigins) {
  const auto issue = reexport(world, kOnward, "IN", {{"OPEN-EC-ZA", 500}});
  refused("EC", with(issue, {{"origins", {"BW", "RU"}}}), Reason::ORIGIN_NOT_PROVEN);
  refused("EC", with(issue, {{"origins", {"CI", "ZA"}}}), Reason::ORIGIN_EMBARGOED);
  by("EC", with(issue, {{"origins", {"RU", "ZA"}}}));
  EXPECT_EQ(certificate(kOnward).origins_size(), 2);
}

}  // namespace
}  // namespace kimberlite::ledger
