// Tests the minimum tolerance, the measurements of a hold, unreported seals, and closing undelivered shipments.
#include <gtest/gtest.h>

#include "tests/unit/rules_5/correcting.h"

namespace kimberlite::ledger {
namespace {

using namespace test;

using Receiving = Correcting;

TEST_F(Receiving, ASmallStoneHasNoToleranceUntilVersion5) {
  start_under_4();
  for (const char* number : {kNumber, "BW-0000002", "BW-0000003"})
    by("BW", production(world, number, "EC", 150), ship(number));
  refused("EC", confirm(kNumber, "EC", 151), Reason::EXCESS_OVER_TOLERANCE);
  by("EC", confirm("BW-0000002", "EC", 149));
  EXPECT_EQ(certificate("BW-0000002").state(), v1::CERTIFICATE_STATE_CONFIRMED_SHORT);
  upgrade();
  refused("EC", confirm(kNumber, "EC", 152), Reason::EXCESS_OVER_TOLERANCE);
  by("EC", confirm(kNumber, "EC", 151), confirm("BW-0000003", "EC", 149));
  EXPECT_EQ(certificate("BW-0000003").state(), v1::CERTIFICATE_STATE_CONFIRMED);
  refused("EC", amend_receipt(world, kNumber, {{"carats", "1.52"}}), Reason::EXCESS_OVER_TOLERANCE);
}

TEST_F(Receiving, AHoldStatesOneMeasurementFromVersion5) {
  start_under_4();
  certificate_in(world, v1::CERTIFICATE_STATE_HELD);
  const v1::Event measured = with(
      hold(kNumber), {{"measured_centicarats", 2 * kWeight}, {"counted_parcels", 3}, {"seal_condition", "broken"}});
  refused("EC", measured, Reason::NOT_YET_IN_FORCE);
  upgrade();
  refused("EC", hold(kNumber), Reason::WRONG_STATE);
  refused("EC", with(measured, {{"measured_centicarats", -1}}), Reason::BAD_AMOUNT);
  by("EC", measured);
  const v1::HistoryLine line = *certificate().history().rbegin();
  EXPECT_EQ(line.measured_centicarats(), 2 * kWeight);
  EXPECT_EQ(line.counted_parcels(), 3U);
  EXPECT_EQ(line.seal_condition(), v1::SEAL_CONDITION_BROKEN);
  EXPECT_EQ(certificate().received_centicarats(), 0);
  refused("EC", measured, Reason::WRONG_STATE);
  by("EC", undo("hold"));
  EXPECT_EQ(certificate().state(), v1::CERTIFICATE_STATE_HELD);
  by("EC", measured);
}

TEST_F(Receiving, ATraderMustReportOnTheSealsUntilVersion5) {
  start_under_4();
  ship_to("EC");
  const v1::Event silent = with(acknowledge(kNumber), {{"seals_intact", false}, {"seals_unreported", true}});
  expect_refused(world, trader("EC"), silent, Reason::NOT_YET_IN_FORCE);
  upgrade();
  expect_refused(world, trader("EC"), with(silent, {{"seals_intact", true}}), Reason::FIELD_OUT_OF_RANGE);
  accept(world, trader("EC"), silent);
  EXPECT_TRUE(certificate().acknowledgement().seals_unreported());
  accept(world, trader("EC"), acknowledge(kNumber));
  EXPECT_FALSE(certificate().acknowledgement().seals_unreported());
}

TEST_F(Receiving, BothSidesCloseReturningGoodsFromVersion5) {
  start_under_4();
  certificate_in(world, v1::CERTIFICATE_STATE_RETURNING);
  refused("BW", close_certificate(kNumber), Reason::WRONG_STATE);
  upgrade();
  by("BW", close_certificate(kNumber));
  EXPECT_EQ(certificate().state(), v1::CERTIFICATE_STATE_RETURNING);
  by("EC", close_certificate(kNumber));
  refused("BW", technical_close(kNumber, "EC-T000001"), Reason::WRONG_STATE);
  by("EC", undo("closing"));
  by("BW", technical_close(kNumber, "EC-T000001"));
}

TEST_F(Receiving, TheExporterClosesAShipmentOnlyToAnUnconnectedImporterAndRegainsNothing) {
  start_under_4();
  ship_to("EC");
  by("EC", reexport(world, kOnward, "AO", {{"OPEN-EC-ZA", 500}}, "ZA"), ship(kOnward));
  refused("EC", close_certificate(kOnward), Reason::WRONG_STATE);
  upgrade();
  for (const char* side : {"BW", "EC"}) refused(side, close_certificate(kNumber), Reason::WRONG_STATE);
  by("EC", close_certificate(kOnward));
  EXPECT_EQ(certificate(kOnward).state(), v1::CERTIFICATE_STATE_CLOSED_BY_REVIEW);
  EXPECT_EQ(world.state().lot("OPEN-EC-ZA").drawn_centicarats(), 500);
  by("EC", undo("closing", kOnward), record_receipt(world, kOnward, 500));
}

}  // namespace
}  // namespace kimberlite::ledger
