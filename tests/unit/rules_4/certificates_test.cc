// Tests late entries, the dates of shipment and receipt, duplicates, corrections and disputes under rules version 4.
#include <gtest/gtest.h>

#include "node/facts/verdicts/printed_certificate.h"
#include "tests/unit/rules_4/rules_4_world.h"

namespace kimberlite::ledger {
namespace {

using namespace test;

v1::Event issued_on(const char* date, const std::string& number, const std::string& importer) {
  return with(production(day_of(*parse_time(std::string(date) + "T00:00:00Z")), number, importer),
              {{"late_cause", "outage"}});
}

v1::Event shipped_on(const std::string& date, const std::string& number = kNumber) {
  return with(ship(number), {{"ship_date", date}, {"late_cause", "outage"}});
}

TEST(LateEntries, MustHaveBeenAllowedOnTheirOwnDate) {
  World world = world_under(4);
  world.impose("M-1", "ZA", v1::MEASURE_KIND_EMBARGO_ORIGIN, "UNSC");
  world.set_time(*parse_time("2007-05-05T12:00:00Z"));
  accept(world, sanctions(), lift("M-1"));
  world.advance_days(5);
  // LR was admitted on 4 May.
  expect_refused(world, office_key("LR"), issued_on("2007-05-03", "LR-0000001", "EC"), Reason::NOT_A_PARTICIPANT,
                 "events[0].certificate_issue.issue_day");
  expect_refused(world, office_key("BW"), issued_on("2007-05-03", kNumber, "LR"), Reason::IMPORTER_NOT_PARTICIPANT);
  accept(world, office_key("LR"), issued_on("2007-05-04", "LR-0000001", "EC"));
  expect_refused(world, office_key("ZA"), issued_on("2007-05-04", "ZA-0000001", "EC"), Reason::EXPORTER_EMBARGOED);
  accept(world, office_key("ZA"), issued_on("2007-05-05", "ZA-0000001", "EC"));

  world.set_time(*parse_time("2013-07-10T00:00:00Z"));
  const auto of_ec = [](const char* date) {
    return with(issued_on(date, "EU-0000001", "IN"),
                {{"body", "EC-AUTHORITY"}, {"origin", "EC"}, {"exporter_trader", nullptr}});
  };
  expect_refused(world, office_key("EC"), of_ec("2013-06-30"), Reason::PREFIX_MISMATCH);
  accept(world, office_key("EC"), of_ec("2013-07-01"));
}

TEST(LateEntries, AShipmentCannotBeDatedIntoASuspension) {
  World world = world_under(4);
  accept(world, office_key("BW"), production(world, kNumber, "EC"));
  world.impose("M-1", "BW", v1::MEASURE_KIND_EMBARGO_ORIGIN, "UNSC");
  world.advance_days(5);
  accept(world, sanctions(), lift("M-1"));
  expect_refused(world, office_key("BW"), shipped_on(date_in(world, -2)), Reason::EXPORTER_EMBARGOED);
}

TEST(LateEntries, ACertificateThatLeftInTimeIsAcceptedAfterItsExpiry) {
  World three = world_under(3);
  expect_refused(three, office_key("BW"), issued_on("2006-10-01", kNumber, "EC"), Reason::BAD_DATES);
  World world = world_under(4);
  expect_refused(world, office_key("BW"), issued_on("1997-10-01", kNumber, "EC"), Reason::BAD_DATES);
  accept(world, office_key("BW"), issued_on("2006-10-01", kNumber, "EC"));
  expect_refused(world, office_key("BW"), ship(kNumber), Reason::CERT_EXPIRED);
  expect_refused(world, office_key("BW"), shipped_on("2006-12-01"), Reason::CERT_EXPIRED);
  accept(world, office_key("BW"), shipped_on("2006-11-30"));
  EXPECT_EQ(format_date(world.state().certificate(kNumber).ship_day()), "2006-11-30");
}

TEST(LocalDates, AreBoundedLikeLateEntries) {
  World world = world_under(4);
  accept(world, office_key("BW"), production(world, kNumber, "EC"));
  expect_refused(world, office_key("BW"), shipped_on(date_in(world, -1)), Reason::BAD_DATES);
  expect_refused(world, office_key("BW"), shipped_on(date_in(world, 1)), Reason::BAD_DATES);
  world.advance_days(40);
  expect_refused(world, office_key("BW"), shipped_on(date_in(world, -31)), Reason::BAD_DATES);
  expect_refused(world, office_key("BW"), with(ship(kNumber), {{"ship_date", date_in(world, -1)}}), Reason::BAD_DATES);
  accept(world, office_key("BW"), shipped_on(date_in(world, -30)));

  const v1::Event dated = with(confirm(kNumber, "EC"), {{"receipt_date", date_in(world, -20)}});
  expect_refused(world, office_key("EC"), dated, Reason::BAD_DATES);
  accept(world, office_key("EC"), with(dated, {{"late_cause", "outage"}}));
  EXPECT_EQ(world.state().certificate(kNumber).receipt_day(), world.today() - 20);
  accept(world, office_key("EC"), R"({"action":"receipt.withdraw","number":"BW-0000001","cause":"mistake"})");
  EXPECT_EQ(world.state().certificate(kNumber).receipt_day(), 0);
}

TEST(LocalDates, AShipmentNeverCountsBeforeTheIssueDateOfAnOfficeThatIsAheadOfUtc) {
  World world =
      world_under(4, [](v1::Genesis& genesis) { genesis.mutable_parameters()->set_issue_date_slack_days(1); });
  accept(world, office_key("BW"), production(world.today() + 1, kNumber, "EC"), ship(kNumber));
  EXPECT_EQ(world.state().certificate(kNumber).ship_day(), world.today() + 1);
}

TEST(GenesisTime, NothingIsRecordedBeforeIt) {
  World world(small_genesis(4));
  const TimeMs begins = world.now();
  const char* ban = R"({"action":"ban.impose","origin":"CI","instrument":"law"})";
  world.set_time(TimeMs{begins.value - 1});
  expect_refused(world, root("BW"), ban, Reason::NOT_YET_IN_FORCE);
  world.set_time(begins);
  accept(world, root("BW"), ban);
}

constexpr const char* kDuplicate = R"({"action":"cert.second_paper","number":"BW-0000001","found":"at the border"})";

TEST(Duplicates, OnlyCurrentParticipantsReportThem) {
  World world = world_under(4);
  certificate_in(world, v1::CERTIFICATE_STATE_SHIPPED);
  accept(world, root("ZA"), withdraw());
  world.advance_days(14);
  for (const Signer& signer : {office_key("ZA"), office_key("LR"), observer("WDC")})
    expect_refused(world, signer, kDuplicate, Reason::NOT_A_PARTICIPANT);
}

TEST(Duplicates, TheExportersAnswerEndsTheOrderToHoldForThatReporter) {
  World world = world_under(4);
  certificate_in(world, v1::CERTIFICATE_STATE_SHIPPED);
  const auto verdict = [&] {
    return facts::assess_printed_certificate(world.state(), world.now(), {.number = kNumber, .stated_centicarats = {}})
        .verdict;
  };
  const char* answer = R"({"action":"cert.close_incident","number":"BW-0000001","text":"ours is genuine"})";
  accept(world, office_key("AE"), kDuplicate);
  EXPECT_EQ(verdict(), v1::PAPER_VERDICT_SECOND_PAPER);
  accept(world, root("BW"), answer);
  for (int again = 0; again < 6; ++again) {
    EXPECT_EQ(verdict(), v1::PAPER_VERDICT_DUPLICATE_ANSWERED);
    world.advance_days(1);
    accept(world, office_key("AE"), kDuplicate);
  }
  accept(world, office_key("IN"), kDuplicate);
  EXPECT_EQ(verdict(), v1::PAPER_VERDICT_SECOND_PAPER);
  accept(world, root("BW"), answer);
  accept(world, root("AE"), answer);
  EXPECT_EQ(verdict(), v1::PAPER_VERDICT_DUPLICATE_ANSWERED);
  accept(world, root("IN"), answer);
  EXPECT_EQ(verdict(), v1::PAPER_VERDICT_VALID);
}

TEST(Acknowledgements, CanBeCorrectedThreeTimesUntilAnOfficeConfirms) {
  World world = world_under(4);
  certificate_in(world, v1::CERTIFICATE_STATE_ARRIVED);
  accept(world, trader("EC"), acknowledge(kNumber, 80), acknowledge(kNumber));
  EXPECT_EQ(world.state().certificate(kNumber).acknowledgement().weight_centicarats(), kWeight);
  EXPECT_EQ(world.state().certificate(kNumber).earlier_acknowledgements(0).weight_centicarats(), 80);
  World confirmed = world;
  accept(confirmed, office_key("EC"), confirm(kNumber, "EC"));
  expect_refused(confirmed, trader("EC"), acknowledge(kNumber), Reason::ALREADY_ACKNOWLEDGED);
  accept(world, trader("EC"), acknowledge(kNumber), acknowledge(kNumber));
  expect_refused(world, trader("EC"), acknowledge(kNumber), Reason::ALREADY_ACKNOWLEDGED);
}

TEST(Acknowledgements, ACorrectionReplacesTheTradersOwnReceiptUnlessAReexportDrawsOnIt) {
  World world = world_under(4);
  accept(world, office_key("BW"), production(world, kNumber, "AE"), ship(kNumber));
  accept(world, trader("AE"), acknowledge(kNumber, 80));
  EXPECT_EQ(world.state().certificate(kNumber).state(), v1::CERTIFICATE_STATE_CONFIRMED_SHORT);
  accept(world, trader("AE"), acknowledge(kNumber));
  EXPECT_EQ(world.state().certificate(kNumber).state(), v1::CERTIFICATE_STATE_CONFIRMED);
  EXPECT_EQ(world.state().certificate(kNumber).received_centicarats(), kWeight);
  accept(world, office_key("AE"), reexport(world, "AE-0000001", "EC", {{kNumber, 500}}, "BW"));
  expect_refused(world, trader("AE"), acknowledge(kNumber, 80), Reason::ALREADY_ACKNOWLEDGED);
}

TEST(Disputes, TheImporterDisputesOnceWithin30DaysAndTheOfficeClosesIt) {
  World world = world_under(4);
  const char* dispute = R"({"action":"receipt.dispute","number":"BW-0000001","cause":"a parcel was open"})";
  const char* decision = R"({"action":"receipt.close_dispute","number":"BW-0000001","cause":"weighed again"})";
  certificate_in(world, v1::CERTIFICATE_STATE_ARRIVED);
  expect_refused(world, trader("EC"), dispute, Reason::WRONG_STATE);
  accept(world, office_key("EC"), confirm(kNumber, "EC"));
  expect_refused(world, office_key("EC"), decision, Reason::WRONG_STATE);
  expect_refused(world, trader("EC", "EC-TRADER-02"), dispute, Reason::NOT_THE_IMPORTER);
  world.advance_days(30);
  World late = world;
  late.advance_days(1);
  expect_refused(late, trader("EC"), dispute, Reason::TOO_LATE);

  accept(world, trader("EC"), dispute);
  EXPECT_EQ(world.state().certificate(kNumber).state(), v1::CERTIFICATE_STATE_CONFIRMED);
  accept(world, office_key("EC"), reexport(world, "EC-0000001", "IN", {{kNumber, kWeight}}, "BW"));
  expect_refused(world, office_key("BW"), decision, Reason::NOT_IMPORTING_AUTHORITY);
  accept(world, office_key("EC"), decision);
  EXPECT_EQ(world.state().certificate(kNumber).dispute().decision(), "weighed again");
  expect_refused(world, trader("EC"), dispute, Reason::EXISTS_ALREADY);
}

}  // namespace
}  // namespace kimberlite::ledger
