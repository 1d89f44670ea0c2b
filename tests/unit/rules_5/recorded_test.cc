// Tests corrections of certificates that an importer recorded from paper.
#include <gtest/gtest.h>

#include <string>

#include "tests/unit/rules_5/correcting.h"

namespace kimberlite::ledger {
namespace {

using namespace test;

using CorrectingRecords = Correcting;

TEST_F(CorrectingRecords, ADrawnRecordGetsItsTrueWeightAndStaysContestedUntilItIsAttested) {
  import_on_paper();
  by("EC", reexport(world, kOnward, "IN", {{kRecord, 5000}}, "AO"));
  const std::int32_t received = certificate(kRecord).receipt_day();
  connect(world, "AO");
  by("AO", contest(kRecord));
  by("EC", amend_record(world, kRecord, 80'000));
  EXPECT_EQ(certificate(kRecord).receipt_day(), received);
  const auto rest = reexport(world, "EC-0000002", "IN", {{kRecord, 75'000}}, "AO");
  refused("EC", rest, Reason::SOURCE_FROZEN);
  by("AO", attest(kRecord, 80'000, 2));
  by("EC", rest);
  refused("EC", reexport(world, "EC-0000003", "IN", {{kRecord, 1}}, "AO"), Reason::SOURCE_OVERDRAWN);
}

TEST_F(CorrectingRecords, AddedCaratsAndTheirToleranceAreFrozenAfterTheExporterConnects) {
  import_on_paper();
  connect(world, "AO");
  by("AO", attest(kRecord));
  by("EC", amend(kRecord, {{"carats", "90000"}}));
  by("EC", amend_receipt(world, kRecord, {{"carats", "90450"}}));
  EXPECT_EQ(certificate(kRecord).vouched_by(), v1::VOUCHER_IMPORTER_ONLY);
  by("EC", reexport(world, kOnward, "IN", {{kRecord, kWeight}}, "AO"));
  const auto more = reexport(world, "EC-0000002", "IN", {{kRecord, 1}}, "AO");
  refused("EC", more, Reason::SOURCE_FROZEN);
  by("AO", attest(kRecord, 9'000'000, 2));
  by("EC", more);
}

TEST_F(CorrectingRecords, ARevivedRecordCountsAsAdded) {
  import_on_paper();
  by("EC", cancel_shipment(world, kRecord));
  connect(world, "AO");
  by("EC", undo("voiding", kRecord), confirm_alone(kRecord, "EC"));
  refused("EC", reexport(world, kOnward, "IN", {{kRecord, 1}}, "AO"), Reason::SOURCE_FROZEN);
}

TEST_F(CorrectingRecords, RemovingAnEmbargoedOriginNeedsTheExporterOrAMotion) {
  import_on_paper();
  by("EC", amend(kRecord, {{"origins", {"AO", "CI", "NA"}}}));
  by("EC", amend(kRecord, {{"origins", {"AO", "NA"}}}));
  EXPECT_EQ(missing(kRecord), "second_key:EC exporter:");
  accept(world, root("EC"), signature(kRecord));
  refused("EC", reexport(world, kOnward, "IN", {{kRecord, 1}}), Reason::ORIGIN_EMBARGOED);
  sign_by_motion(kRecord);
  by("EC", reexport(world, kOnward, "IN", {{kRecord, 1}}));
  EXPECT_EQ(certificate(kRecord).removed_origins(0), "CI");
  EXPECT_TRUE(certificate(kRecord).measures().empty());
}

TEST_F(CorrectingRecords, NoOrderOfVoidingAndRecordingRemovesAnOriginWithOneKey) {
  const v1::Event clean = record_printed(world, kPaper, "EC");
  const v1::Event mixed = with(clean, {{"origins", {"AO", "RU"}}});
  const World empty = world;
  by("EC", mixed, void_record(kRecord));
  refused("EC", clean, Reason::ORIGIN_NOT_PROVEN);

  world = empty;
  by("EC", mixed, with(clean, {{"duplicate_cause", "again"}}), void_record(kRecord));
  EXPECT_EQ(missing(kRecord), "second_key:EC");

  world = empty;
  by("EC", clean, void_record(kRecord), mixed, void_record("AO-0000001-EC2"));
  by("EC", undo("voiding", kRecord));
  EXPECT_EQ(missing(kRecord), "second_key:EC");
}

TEST_F(CorrectingRecords, ARevivedReexportMustStateAnOriginThatItsSourceHasGained) {
  import_on_paper();
  by("EC", reexport(world, kOnward, "IN", {{kRecord, 1}}, "AO"), amend(kRecord, {{"origins", {"AO", "RU"}}}));
  EXPECT_EQ(record_in<v1::AddedOriginsRecord>(world).origins(0), "RU");
  by("EC", void_certificate(kOnward));
  refused("EC", undo("voiding", kOnward), Reason::ORIGIN_NOT_PROVEN);
  by("EC", amend(kOnward, {{"revive", true}, {"origins", {"AO", "RU"}}}));
}

TEST_F(CorrectingRecords, RecordingAfterTheDeadlineNeedsASecondKey) {
  const v1::Event late = with(record_printed(world, kPaper, "EC"), {{"late_cause", "found"}});
  connect(world, "AO");
  world.advance_days(120);
  refused("EC", late, Reason::ALREADY_CONNECTED);
  refused("EC", with(record_printed(world, kNumber, "EC"), {{"correction_cause", "x"}}), Reason::ALREADY_CONNECTED);
  by("EC", with(late, {{"correction_cause", "the number was mistyped"}}));
  EXPECT_FALSE(world.state().contains(key_of<v1::CertificateRecord>(kRecord)));
  accept(world, root("EC"), sign_correction(correction_named(world, "AO-0000001-R1")));
  EXPECT_EQ(correction_named(world, "AO-0000001-R1").state(), v1::CORRECTION_STATE_APPLIED);
  EXPECT_EQ(certificate(kRecord).unattested_centicarats(), kWeight);
}

TEST_F(CorrectingRecords, TheIssueDateDoesNotMoveBeforeABan) {
  ban("EC", "AO");
  world.advance_days(5);
  by("EC", record_printed(world, kPaper, "EC"));
  refused("EC", amend(kRecord, {{"issue_date", "2007-02-28"}, {"expiry_date", "2007-04-01"}}), Reason::IMPORTER_RULE);
  by("EC", cancel_shipment(world, kRecord));
  by("EC", with(record_printed(world, kPaper, "EC"), {{"issue_date", "2007-02-28"}, {"expiry_date", "2007-04-01"}}));
}

}  // namespace
}  // namespace kimberlite::ledger
