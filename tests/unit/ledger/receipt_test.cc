// Tests receipts by the importing office, corrections, returns, seizures and incidents. state_table_test.cc tests which
// states allow each event.
#include <gtest/gtest.h>

#include <cstdint>
#include <string>

#include "node/ledger/certificate/record.h"
#include "node/ledger/lookups/amounts.h"
#include "tests/world/ledger.h"

namespace kimberlite::test {

using namespace ledger;

namespace {

/// Returns a world in which BW has shipped its production to `importer`.
World shipped(const std::string& importer = "EC", std::int64_t weight = kWeight) {
  World world;
  accept(world, office_key("BW"), production(world, kNumber, importer, weight), ship(kNumber));
  return world;
}

TEST(ReceiptConfirm, GuardsInOrder) {
  World world;
  v1::Event bad = with(confirm(kNumber, "IN", 0), {{"body", "NOT-IN-AUTHORITY"}});
  expect_refused(world, office_key("ZA"), bad, Reason::UNKNOWN_CERTIFICATE);
  accept(world, office_key("BW"), production(world, kNumber, "IN"));
  expect_refused(world, office_key("ZA"), bad, Reason::NOT_IMPORTING_AUTHORITY);
  expect_refused(world, root("IN"), bad, Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, office_key("IN"), bad, Reason::SIGNER_NOT_AUTHORISED, "events[0].receipt_confirm.body");
  bad = confirm(kNumber, "IN", 0);
  expect_refused(world, office_key("IN"), bad, Reason::NOT_SHIPPED);
  accept(world, office_key("BW"), ship(kNumber));
  expect_refused(world, office_key("IN"), bad, Reason::BAD_AMOUNT, "events[0].receipt_confirm.weight_centicarats");
  expect_refused(world, office_key("IN"), confirm(kNumber, "IN", kWeight * 2), Reason::EXCESS_OVER_TOLERANCE);
  expect_refused(world, office_key("IN"), confirm(kNumber, "IN"), Reason::ACKNOWLEDGEMENT_MISSING);
  accept(world, trader("IN", "IN-TRADER-01"), acknowledge(kNumber));
  accept(world, office_key("IN"), confirm(kNumber, "IN"));
  expect_refused(world, office_key("IN"), bad, Reason::ALREADY_CONFIRMED);
}

TEST(ReceiptConfirm, WrongStateComesBeforeAmounts) {
  World world = shipped();
  accept(world, office_key("EC"), refuse(kNumber));
  expect_refused(world, office_key("EC"), confirm(kNumber, "EC", 0), Reason::WRONG_STATE);
}

TEST(ReceiptConfirm, BadAmounts) {
  World world = shipped();
  for (const std::int64_t weight : {std::int64_t{0}, std::int64_t{-1}, INT64_MIN, INT64_MAX})
    expect_refused(world, office_key("EC"), confirm(kNumber, "EC", weight), Reason::BAD_AMOUNT);
  expect_refused(world, office_key("EC"), with(confirm(kNumber, "EC"), {{"value_cents", -1}}), Reason::BAD_AMOUNT,
                 "events[0].receipt_confirm.value_cents");
  expect_refused(world, office_key("EC"), with(confirm(kNumber, "EC"), {{"parcels", 65'536}}), Reason::BAD_AMOUNT,
                 "events[0].receipt_confirm.parcels");
}

// With 10,000.00 ct declared, the tolerance of 0.5% is 50.00 ct in each direction.
TEST(ReceiptConfirm, ToleranceIsExactToTheHundredth) {
  const auto outcome_of = [](std::int64_t received) {
    World world = shipped();
    const Outcome outcome = world.submit(office_key("EC"), confirm(kNumber, "EC", received));
    return outcome.accepted() ? std::string(state_name(world.state().certificate(kNumber).state())) : outcome.verdict();
  };
  EXPECT_EQ(outcome_of(kWeight + 5'001), "EXCESS_OVER_TOLERANCE");
  EXPECT_EQ(outcome_of(kWeight + 5'000), "CONFIRMED");
  EXPECT_EQ(outcome_of(kWeight - 5'000), "CONFIRMED");
  EXPECT_EQ(outcome_of(kWeight - 5'001), "CONFIRMED_SHORT");
}

TEST(ReceiptConfirm, ToleranceIsTheNetworksParameter) {
  v1::Genesis genesis = small_genesis();
  genesis.mutable_parameters()->set_tolerance_basis_points(100);
  World world(genesis);
  accept(world, office_key("BW"), production(world, kNumber, "EC"), ship(kNumber));
  expect_refused(world, office_key("EC"), confirm(kNumber, "EC", kWeight + 10'001), Reason::EXCESS_OVER_TOLERANCE);
  accept(world, office_key("EC"), confirm(kNumber, "EC", kWeight + 10'000));
}

TEST(ReceiptConfirm, WritesTheReceivedFigures) {
  World world = shipped();
  // The importer values the goods again, so the value may differ.
  accept(world, office_key("EC"),
         with(confirm(kNumber, "EC", kWeight - 10), {{"value_cents", kValue / 2}, {"parcels", 1}}));
  const v1::CertificateRecord record = world.state().certificate(kNumber);
  EXPECT_EQ(record.received_ms(), world.now().value);
  EXPECT_EQ(record.received_centicarats(), kWeight - 10);
  EXPECT_EQ(record.received_value_cents(), kValue / 2);
  EXPECT_EQ(record.received_parcels(), 1U);
  EXPECT_EQ(record.receiving_body(), "EC-AUTHORITY");
  EXPECT_FALSE(record.unchecked());
}

TEST(ReceiptConfirm, SuspendedImporterCanStillConfirm) {
  World world = shipped();
  world.impose("M-X", "EC", v1::MEASURE_KIND_SUSPENSION);
  accept(world, office_key("EC"), confirm(kNumber, "EC"));
}

TEST(ReceiptSupplement, AddsUpToTheTolerance) {
  World world = shipped();
  accept(world, office_key("EC"), confirm(kNumber, "EC", kWeight * 9 / 10));
  expect_refused(world, office_key("EC"), supplement(kNumber, kWeight / 10 + 5'001), Reason::EXCESS_OVER_TOLERANCE);
  for (const std::int64_t weight : {std::int64_t{0}, std::int64_t{-1}, INT64_MAX})
    expect_refused(world, office_key("EC"), supplement(kNumber, weight), Reason::BAD_AMOUNT);
  accept(world, office_key("EC"), supplement(kNumber, kWeight / 10 - 5'001));
  EXPECT_EQ(world.state().certificate(kNumber).state(), v1::CERTIFICATE_STATE_CONFIRMED_SHORT);
  accept(world, office_key("EC"), supplement(kNumber, 1));
  const v1::CertificateRecord record = world.state().certificate(kNumber);
  EXPECT_EQ(record.state(), v1::CERTIFICATE_STATE_CONFIRMED);
  EXPECT_EQ(record.received_centicarats(), kWeight - 5'000);
  EXPECT_EQ(record.received_value_cents(), kValue + 2'000);
  EXPECT_EQ(record.received_parcels(), 4U);
}

TEST(ReceiptSupplement, TotalsMustStayWithinAmountLimits) {
  World world = shipped();
  accept(world, office_key("EC"),
         with(confirm(kNumber, "EC", kWeight / 2), {{"value_cents", kValueMaxCents}, {"parcels", kParcelsMax}}));
  const auto more = [](int cents, int parcels) {
    return with(supplement(kNumber, 100), {{"value_cents", cents}, {"parcels", parcels}});
  };
  expect_refused(world, office_key("EC"), more(1, 0), Reason::BAD_AMOUNT, "events[0].receipt_supplement.value_cents");
  expect_refused(world, office_key("EC"), more(0, 1), Reason::BAD_AMOUNT, "events[0].receipt_supplement.parcels");
  accept(world, office_key("EC"), more(0, 0));
}

TEST(CertCorrect, GuardsInOrder) {
  World world = shipped();
  expect_refused(world, office_key("BW"), correct(kNumber, kWeight * 2), Reason::WRONG_STATE);
  accept(world, office_key("EC"), hold(kNumber));
  for (const std::int64_t weight : {std::int64_t{0}, std::int64_t{-5}, INT64_MIN, INT64_MAX, kWeight * 11 / 10 + 1})
    expect_refused(world, office_key("BW"), correct(kNumber, weight), Reason::CORRECTION_TOO_LARGE);
  expect_refused(world, office_key("BW"), correct(kNumber, kWeight * 9 / 10 - 1), Reason::CORRECTION_TOO_LARGE);
  expect_refused(world, office_key("BW"), correct(kNumber, kWeight + 1, 0), Reason::BAD_AMOUNT);
  v1::Event event = correct(kNumber, kWeight + 1);
  event.mutable_certificate_correct()->mutable_hs_lines(0)->set_code("710239");
  expect_refused(world, office_key("BW"), event, Reason::HS_NOT_ROUGH);
  expect_refused(world, office_key("BW"), with(correct(kNumber, kWeight + 1), {{"weight_centicarats", kWeight + 2}}),
                 Reason::HS_SUM_MISMATCH);
  accept(world, office_key("BW"), correct(kNumber, kWeight * 11 / 10, kValue + 1));
  const v1::CertificateRecord record = world.state().certificate(kNumber);
  EXPECT_EQ(record.weight_centicarats(), kWeight * 11 / 10);
  EXPECT_EQ(record.value_cents(), kValue + 1);
  EXPECT_EQ(record.hs_lines(0).weight_centicarats(), kWeight * 11 / 10);
}

TEST(CertCorrect, CaratsOfAReexportAreTiedToItsSources) {
  World world;
  accept(world, office_key("EC"), reexport(world, "EC-0000001", "ZA", {{"OPEN-EC-2007", 500}}), ship("EC-0000001"));
  accept(world, office_key("ZA"), hold("EC-0000001"));
  expect_refused(world, office_key("EC"), correct("EC-0000001", 5'000), Reason::CORRECTION_NOT_ALLOWED);
}

TEST(CertCorrect, ExcessIsHeldCorrectedAndConfirmed) {
  World world = shipped();
  const std::int64_t arrived = kWeight * 106 / 100;
  expect_refused(world, office_key("EC"), confirm(kNumber, "EC", arrived), Reason::EXCESS_OVER_TOLERANCE);
  accept(world, office_key("EC"), hold(kNumber));
  accept(world, office_key("BW"), correct(kNumber, arrived));
  accept(world, office_key("EC"), confirm(kNumber, "EC", arrived));
}

TEST(TechIssue, TechnicalNumberIsUsedOnce) {
  World world = shipped();
  accept(world, office_key("EC"), refuse(kNumber), technical_issue(kNumber, "EC-T000001"));
  accept(world, office_key("BW"), production(world, "BW-0000002", "EC"), ship("BW-0000002"));
  expect_refused(world, office_key("EC"), technical_issue("BW-0000002", "EC-T000001"), Reason::WRONG_STATE);
  accept(world, office_key("EC"), refuse("BW-0000002"));
  expect_refused(world, office_key("EC"), technical_issue("BW-0000002", "EC-T000001"), Reason::DUPLICATE_NUMBER,
                 "events[0].technical_issue.technical");
  accept(world, office_key("EC"), technical_issue("BW-0000002", "EC-T000002"));
  expect_refused(world, office_key("BW"), technical_close("BW-0000002", "EC-T000001"), Reason::WRONG_STATE,
                 "events[0].technical_close.technical");
  expect_refused(world, office_key("BW"), technical_close("BW-0000002", "EC-T000009"), Reason::WRONG_STATE);
  accept(world, office_key("BW"), technical_close("BW-0000002", "EC-T000002"));
  EXPECT_TRUE(world.state().record<v1::TechnicalRecord>("technical/EC-T000002").closed());
  EXPECT_FALSE(world.state().record<v1::TechnicalRecord>("technical/EC-T000001").closed());
}

TEST(Seizure, ReleasedGoodsCanBeConfirmed) {
  World world = shipped();
  accept(world, office_key("EC"), seize(kNumber));
  expect_refused(world, office_key("EC"), confirm(kNumber, "EC"), Reason::WRONG_STATE);
  accept(world, office_key("EC"), release(kNumber), confirm(kNumber, "EC"));
}

TEST(IncidentReport, GuardsInOrder) {
  World world = shipped();
  const v1::Event bad = with(incident(kNumber), {{"weight_centicarats", -1}});
  expect_refused(world, root("LR"), bad, Reason::NOT_A_PARTICIPANT);
  expect_refused(world, observer("WDC"), bad, Reason::NOT_A_PARTICIPANT);
  expect_refused(world, trader("EC", "EC-TRADER-01"), bad, Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, office_key("EC", "EC-EXPORT"), bad, Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, office_key("EC"), bad, Reason::KNOWN_CERTIFICATE);
  expect_refused(world, office_key("EC"), with(bad, {{"number", "AO-9999999"}}), Reason::BAD_AMOUNT);
  expect_refused(world, office_key("EC"), with(incident("AO-9999999"), {{"value_cents", -1}}), Reason::BAD_AMOUNT);
}

TEST(IncidentReport, ReportsAccumulateUnderTheForgedNumber) {
  World world;
  accept(world, office_key("EC"), incident("AO-9999999"));
  accept(world, root("ZA"), incident("AO-9999999"));
  const auto record = world.state().record<v1::IncidentRecord>("incident/AO-9999999");
  ASSERT_EQ(record.reports_size(), 2);
  EXPECT_EQ(record.reports(0).reporter(), "EC");
  EXPECT_EQ(record.reports(1).reporter(), "ZA");
  EXPECT_EQ(record.reports(0).weight_centicarats(), kWeight);
  EXPECT_EQ(record.reports(0).at_ms(), world.now().value);
}

// However often the exporter corrects, the record must keep space for the importer's events.
TEST(Correction, CorrectionsDoNotKeepTheImporterFromConfirming) {
  constexpr int kCorrectionsMost = 2'000;
  World world = shipped();
  accept(world, office_key("EC"), hold(kNumber));
  int accepted = 0;
  while (accepted < kCorrectionsMost && world.submit(office_key("BW"), correct(kNumber, kWeight)).accepted())
    ++accepted;
  EXPECT_GT(accepted, 20);
  ASSERT_LT(accepted, kCorrectionsMost);
  expect_refused(world, office_key("BW"), correct(kNumber, kWeight), Reason::RECORD_FULL,
                 std::string("certificate/") + kNumber);
  EXPECT_LE(world.state().get(std::string("certificate/") + kNumber)->size(), kRepeatedRecordBytesMax);
  accept(world, office_key("EC"), confirm(kNumber, "EC"));
}

// A record that the exporter has filled to its limit still has space for 16 seizures and a confirmation.
TEST(Seizure, IsLimitedToSixteenPerCertificate) {
  World world = shipped();
  v1::CertificateRecord large = world.state().certificate(kNumber);
  large.add_history()->set_cause(std::string(kRepeatedRecordBytesMax, 'x'));
  world.state().put(large);
  for (int i = 0; i < 16; ++i) accept(world, office_key("EC"), seize(kNumber), release(kNumber));
  expect_refused(world, office_key("EC"), seize(kNumber), Reason::RECORD_FULL, "events[0].certificate_seize.number");
  accept(world, office_key("EC"), confirm(kNumber, "EC"));
}

// Without the limit, one reporter could fill the record and block all other reports on that number.
TEST(IncidentReport, IsLimitedToFourPerPartyAndNumber) {
  World world;
  for (int i = 0; i < 4; ++i) accept(world, office_key("EC"), incident("AO-9999999"));
  expect_refused(world, office_key("EC"), incident("AO-9999999"), Reason::RECORD_FULL,
                 "events[0].incident_report.number");
  expect_refused(world, root("EC"), incident("AO-9999999"), Reason::RECORD_FULL, "events[0].incident_report.number");
  accept(world, root("ZA"), incident("AO-9999999"));
  accept(world, office_key("EC"), incident("AO-9999998"));
}

}  // namespace
}  // namespace kimberlite::test
