// Checks the trade, the stock and the values of a participant that returns to paper and comes back.
#include <gtest/gtest.h>

#include <string>

#include "tests/unit/rules_5/stock_events.h"
#include "tests/unit/rules_6/leaving.h"

namespace kimberlite::ledger {
namespace {

using test::kNumber;

constexpr const char* kLeaversLot = "OPEN-AE-2007";

TEST_F(Leaving, PartnersFinishShipmentsInBothDirections) {
  ship_to("AE");
  by("AE", from_stock(kLeaversLot), test::ship(kFromLeaver));
  leave();
  by("BW", record_receipt(world, kNumber));
  by("EC", confirm_alone(kFromLeaver, "EC", 10'000));
  EXPECT_EQ(certificate().receipt_vouched_by(), v1::VOUCHER_EXPORTER_ONLY);
  by("EC", test::reexport(world, kOnward, "IN", {{kFromLeaver, 10'000}}));
}

TEST_F(Leaving, ImporterFinishesTheReturnOfItsGoods) {
  by("AE", from_stock(kLeaversLot), test::ship(kFromLeaver));
  leave();
  by("EC", test::refuse(kFromLeaver), test::technical_issue(kFromLeaver, "EC-T000001"),
     test::technical_close(kFromLeaver, "EC-T000001"));
  EXPECT_EQ(certificate(kFromLeaver).state(), v1::CERTIFICATE_STATE_RETURNED);
  EXPECT_EQ(certificate(kFromLeaver).history().rbegin()->on_behalf_of(), "AE");
}

TEST_F(Leaving, ItsOwnReceiptChangesOnlyByMotion) {
  ship_to("AE");
  by("AE", confirm_alone(kNumber, "AE", test::kWeight / 2));
  leave();
  refused("BW", test::with(test::supplement(kNumber, 100), {{"id", "S-1"}}), Reason::SIGNER_NOT_AUTHORISED);
  by("BW", amend(kNumber, {{"weight_centicarats", test::kWeight / 2}}));
  EXPECT_EQ(missing(), "importer:");
  by("BW", undo("receipt"));
  EXPECT_EQ(missing(), "importer:");
  EXPECT_NE(certificate().received_ms(), 0);
  sign_for_leaver();
  EXPECT_EQ(certificate().state(), v1::CERTIFICATE_STATE_SHIPPED);
}

TEST_F(Leaving, ExporterCorrectsItsOwnRecordOfAReceiptAlone) {
  ship_to("AE");
  by("AE", test::arrive(kNumber));
  leave();
  by("BW", record_receipt(world, kNumber, test::kWeight / 2));
  by("BW", test::amend_receipt(world, kNumber, {{"weight_centicarats", test::kWeight}}));
  EXPECT_EQ(certificate().state(), v1::CERTIFICATE_STATE_CONFIRMED);
}

TEST_F(Leaving, CannotCancelAloneTheReceiptThatAnExporterRecordedForIt) {
  const std::string id = "AO-0000001-AE";
  by("AE", record_printed(world, kPaper, "AE"));
  connect(world, "AO");
  leave();
  by("AO", record_receipt(world, id));
  come_back();
  by("AE", test::cancel_shipment(world, id));
  EXPECT_EQ(missing(id), "second_key:AE exporter:AO");
}

TEST_F(Leaving, ImporterUndoesItsShipmentByMotion) {
  by("AE", from_stock(kLeaversLot), test::ship(kFromLeaver));
  leave();
  by("EC", undo("shipment", kFromLeaver));
  EXPECT_EQ(missing(kFromLeaver), "exporter:");
  sign_for_leaver(kFromLeaver);
  EXPECT_EQ(certificate(kFromLeaver).state(), v1::CERTIFICATE_STATE_ISSUED);
}

TEST_F(Leaving, ItsProposalsLapseAndDoNotRevive) {
  const boost::json::object listing = listing_of(world, "AE");
  by("AE", from_stock(kLeaversLot), test::ship(kFromLeaver));
  by("EC", test::arrive(kFromLeaver));
  const test::Signer opener = adopt_without(world, "AE", listing, 24);
  by("AE", amend(kFromLeaver, {{"parcels", 7}}));
  test::accept(world, opener, event_from(listing));
  refused("EC", signature(kFromLeaver), Reason::WRONG_STATE);
  come_back();
  refused("EC", signature(kFromLeaver), Reason::WRONG_STATE);
}

TEST_F(Leaving, PaperOfAnUnshippedCertificateKeepsItsOriginsAndCountsOnce) {
  ship_to("AE");
  by("AE", confirm_alone(kNumber, "AE"), from_stock(kNumber, "BW"));
  const int issued = world.today();
  leave();
  const v1::Event paper = test::with(record_printed(world, kFromLeaver, "EC", 10'000),
                                     {{"issue_day", issued}, {"duplicate_cause", "never shipped on the ledger"}});
  refused("EC", paper, Reason::ORIGIN_NOT_PROVEN);
  const std::string id = "AE-0000001-EC";
  by("EC", test::with(paper, {{"origins", boost::json::array(1, "BW")}}));
  EXPECT_TRUE(certificate(id).presented_twice());
  by("EC", confirm_alone(id, "EC", 10'000));
  EXPECT_FALSE(certificate(id).presented_twice());
  EXPECT_EQ(certificate(kFromLeaver).state(), v1::CERTIFICATE_STATE_VOIDED);
  refused("EC", amend(id, {{"origins", boost::json::array(1, "AE")}}), Reason::ORIGIN_NOT_PROVEN);
}

TEST_F(Leaving, ShipmentWithWrongDetailsCountsOnceAndIsCancelledByMotion) {
  by("AE", from_stock(kLeaversLot), test::ship(kFromLeaver));
  leave();
  const std::string id = "AE-0000001-EC";
  by("EC",
     test::with(record_printed(world, kFromLeaver, "EC", 90'000),
                {{"unknown_origin", true}, {"duplicate_cause", "heavier"}}),
     confirm_alone(id, "EC", 90'000));
  refused("EC", confirm_alone(kFromLeaver, "EC", 10'000), Reason::ALREADY_CONFIRMED);
  EXPECT_TRUE(certificate(kFromLeaver).presented_twice());
  by("EC", test::cancel_shipment(world, kFromLeaver));
  sign_for_leaver(kFromLeaver);
  EXPECT_EQ(certificate(kFromLeaver).state(), v1::CERTIFICATE_STATE_VOIDED);
  EXPECT_FALSE(certificate(id).presented_twice());
}

TEST_F(Leaving, PapersOfEveryAbsenceCanBeRecorded) {
  leave();
  come_back();
  world.advance_days(10);
  refused("EC", record_printed(world, "AE-0000007", "EC"), Reason::ALREADY_CONNECTED);
  leave();
  world.advance_days(100);
  by("EC", record_printed(world, "AE-0000007", "EC"));
}

TEST_F(Leaving, StockClosesAndIsDeclaredAgain) {
  ship_to("AE");
  by("AE", confirm_alone(kNumber, "AE"));
  leave();
  const boost::json::object lot{{"lot", "BACK-AE"}, {"origin", "BW"}, {"carats", "100.00"}};
  come_back({{"stock", boost::json::array(1, lot)}});
  refused("AE", from_stock(kLeaversLot), Reason::SOURCE_FROZEN);
  refused("AE", from_stock(kNumber, "BW"), Reason::SOURCE_FROZEN);
  refused("AE", test::polishing(world, "AE-W1", {{kNumber, 100}}), Reason::SOURCE_FROZEN);
  by("AE", from_stock("BACK-AE", "BW"));
  EXPECT_EQ(world.state().lot("BACK-AE").added_ms(), world.now().value);

  by("AE", undo("receipt"));
  EXPECT_EQ(missing(), "second_key:AE importer:");
}

TEST_F(Leaving, CheckOfATradersReceiptDoesNotReopenItsStock) {
  ship_to("AE");
  test::accept(world, test::trader("AE"), test::acknowledge(kNumber));
  leave();
  come_back();
  refused("AE", confirm_alone(kNumber, "AE"), Reason::SOURCE_FROZEN);
  refused("AE", test::hold(kNumber), Reason::SOURCE_FROZEN);
  test::expect_refused(world, test::trader("AE"), test::acknowledge(kNumber, test::kWeight - 1), Reason::SOURCE_FROZEN);
}

TEST_F(Leaving, StockOfAMergedParticipantClosesToo) {
  ship_to("ZA");
  by("ZA", confirm_alone(kNumber, "ZA"));
  for (const char* party : {"ZA", "AE", "EC"})
    test::accept(world, test::root(party), R"({"action":"participant.merge","code":"ZA","into":"AE"})");
  leave();
  come_back();
  refused("AE", from_stock(kNumber, "BW"), Reason::SOURCE_FROZEN);
}

TEST_F(Leaving, GoodsThatArriveDuringTheMotionCanBeAdopted) {
  ship_to("AE");
  leave();
  world.advance_days(1);
  by("BW", record_receipt(world, kNumber));
  come_back();
  by("AE", confirm_alone(kNumber, "AE"), from_stock(kNumber, "BW"));
}

TEST_F(Leaving, ComingBackDoesNotLetOneKeyBackdateProductionIntoItsEarlierConnection) {
  const int connected_day = world.today();
  leave("BW");
  const int paper_day = world.today() + 1;
  world.advance_days(60);
  reconnect(world, "BW");
  const auto ship_on = [&](int day, const std::string& number) {
    by("BW", test::with(test::production(day, number, "EC"), {{"late_cause", "issued by hand"}}));
    return world.submit(test::office_key("BW"),
                        test::with(test::ship(number), {{"ship_day", day}, {"late_cause", "so"}}));
  };
  EXPECT_TRUE(ship_on(paper_day, "BW-0000001").accepted());
  EXPECT_FALSE(ship_on(connected_day, "BW-0000002").accepted());
}

TEST_F(Leaving, ValuesAreEncryptedToItOnlyWhileItIsConnected) {
  start(test::make_confidential);
  ship_to("AE");
  leave();
  ship_to("AE", "BW-0000002");
  by("BW", record_receipt(world, kNumber));
  come_back();
  ship_to("AE", "BW-0000003");
  EXPECT_NE(certificate().declared_value().importer_box(), "");
  EXPECT_EQ(certificate("BW-0000002").declared_value().importer_box(), "");
  EXPECT_NE(certificate("BW-0000003").declared_value().importer_box(), "");
}

}  // namespace
}  // namespace kimberlite::ledger
