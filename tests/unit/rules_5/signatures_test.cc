// Tests who must sign a correction, and how a pending one ends.
#include <gtest/gtest.h>

#include <string>

#include "node/ledger/corrections/signatures.h"
#include "node/prepare/corrections/review.h"
#include "tests/unit/rules_5/correcting.h"

namespace kimberlite::ledger {
namespace {

using namespace test;

using Cosigning = Correcting;

TEST_F(Cosigning, OneKeySufficesUntilThePeriodForLateEntriesEnds) {
  ship_to("EC");
  world.advance_days(30);
  by("BW", amend(kNumber, {{"parcels", 3}}));
  EXPECT_EQ(certificate().revision(), 2U);
  world.set_time(TimeMs{world.now().value + 1});
  by("BW", amend(kNumber, {{"parcels", 4}}));
  EXPECT_EQ(certificate().parcels(), 3U);
  for (const Signer& other : {office_key("BW"), trader("BW"), office_key("EC"), observer("WDC")})
    expect_refused(world, other, signature(), Reason::SIGNER_NOT_AUTHORISED);
  accept(world, root("BW"), signature());
  EXPECT_EQ(certificate().parcels(), 4U);
  EXPECT_EQ(certificate().revision_envelope_id(), latest_correction(world, kNumber).envelope_id());
  EXPECT_EQ(latest_correction(world, kNumber).previous(), "BW-0000001-C1");
}

// The check itself is a new receipt, which replaces the trader's.
TEST_F(Cosigning, ACheckDoesNotMakeAnOldSupplementYoung) {
  ship_to("AE");
  accept(world, trader("AE"), acknowledge(kNumber, kWeight / 2));
  by("AE", with(supplement(kNumber, kWeight / 2), {{"id", "S1"}}));
  world.advance_days(40);
  by("AE", confirm(kNumber, "AE"));
  by("AE", undo("receipt"));
  EXPECT_EQ(missing(), "second_key:AE");
  EXPECT_EQ(certificate().received_centicarats(), kWeight);
}

TEST_F(Cosigning, ANewReceiptDoesNotMakeAnOldSupplementYoung) {
  ship_to("AE");
  accept(world, trader("AE"), acknowledge(kNumber, kWeight / 2));
  by("AE", with(supplement(kNumber, 100), {{"id", "S1"}}));
  world.advance_days(40);
  by("AE", hold(kNumber), confirm(kNumber, "AE", kWeight / 2));
  by("AE", undo("receipt"));
  EXPECT_EQ(missing(), "second_key:AE");
}

TEST_F(Cosigning, AReplacementDoesNotMakeAnOldCertificateYoung) {
  ship_to("EC");
  world.advance_days(40);
  by("BW", lost(kNumber), replace(world, "BW-0000002", kNumber, "EC"));
  by("BW", amend("BW-0000002", {{"carats", "90000"}}));
  EXPECT_EQ(missing("BW-0000002"), "second_key:BW");
}

TEST_F(Cosigning, TheImporterSignsAllButTheExportingTrader) {
  certificate_in(world, v1::CERTIFICATE_STATE_SEIZED);
  for (const char* change : {R"({"parcels":1})", R"({"seals":["X"]})", R"({"carats":"1"})", R"({"usd":"1"})",
                             R"({"importer_trader":null})", R"({"exporter_trader":null,"parcels":1})"}) {
    by("BW", amend(kNumber, boost::json::parse(change).as_object()));
    EXPECT_EQ(missing(), "importer:EC") << change;
  }
  expect_refused(world, office_key("EC", "EC-EXPORT"), signature(), Reason::SIGNER_NOT_AUTHORISED);
  EXPECT_EQ(certificate().corrections(), 0U);
  by("BW", amend(kNumber, {{"exporter_trader", nullptr}}));
  EXPECT_EQ(certificate().exporter_trader(), "");
}

TEST_F(Cosigning, AReceiptFromPaperStaysTheExportersAfterTheImporterConnects) {
  ship_to("AO");
  by("BW", record_receipt(world, kNumber));
  connect(world, "AO");
  refused("AO", amend_receipt(world, kNumber, {{"parcels", 1}}), Reason::SIGNER_NOT_AUTHORISED);
  by("BW", undo("receipt"));
  EXPECT_EQ(missing(), "importer:AO");
  by("BW", amend_receipt(world, kNumber, {{"parcels", 1}}));
  by("AO", signature());
  EXPECT_EQ(certificate().state(), v1::CERTIFICATE_STATE_CONFIRMED_SHORT);
  refused("AO", reexport(world, kPaper, "EC", {{kNumber, 1}}, "BW"), Reason::SOURCE_NOT_CONFIRMED);
}

TEST_F(Cosigning, AnExpertSignsWhatWidensAMonitoredExport) {
  const std::string number = certificate_in(world, v1::CERTIFICATE_STATE_PENDING_COAPPROVAL);
  by("GH", amend(number, {{"carats", "20000"}}));
  EXPECT_EQ(missing(number), "expert:WDC");
  accept(world, observer("WDC"), coapprove(number));
  by("GH", ship(number));
  by("GH", amend(number, {{"carats", "9000"}}));
  EXPECT_EQ(missing(number), "");
  by("GH", amend(number, {{"carats", "9001"}}));
  expect_refused(world, observer("GW"), signature(number), Reason::SIGNER_NOT_AUTHORISED);
  accept(world, observer("WDC"), signature(number));
  EXPECT_EQ(certificate(number).weight_centicarats(), 900'100);
  EXPECT_EQ(certificate(number).state(), v1::CERTIFICATE_STATE_SHIPPED);
}

TEST_F(Cosigning, EachSignatureChecksTheCorrectionAgain) {
  certificate_in(world, v1::CERTIFICATE_STATE_ARRIVED);
  by("BW", amend(kNumber, {{"carats", "20000"}}));
  world.impose("M-1", "BW", v1::MEASURE_KIND_MONITORED_EXPORT, "PLENARY", {"WDC", "GW"});
  by("EC", signature());
  EXPECT_EQ(missing(), "expert:WDC expert:GW");
  embargo("BW");
  accept(world, observer("GW"), signature());
  EXPECT_EQ(missing(), "second_key:BW");
}

TEST_F(Cosigning, TheEarlierEventsWaitForTheSameSignatures) {
  import_on_paper();
  certificate_in(world, v1::CERTIFICATE_STATE_HELD);
  world.advance_days(31);
  for (const v1::Event& event : {amend_record(world, kRecord, 5), void_record(kRecord),
                                 event_from({{"action", "receipt.withdraw"}, {"number", kRecord}, {"cause", "x"}})}) {
    by("EC", event);
    EXPECT_EQ(missing(kRecord), "second_key:EC");
    EXPECT_EQ(certificate(kRecord).received_centicarats(), kWeight);
  }
  by("BW", correct(kNumber, kWeight + 1));
  EXPECT_EQ(missing(), "second_key:BW importer:EC");
}

TEST_F(Cosigning, ASignatureCannotLandOnAnotherProposal) {
  certificate_in(world, v1::CERTIFICATE_STATE_ARRIVED);
  by("BW", amend(kNumber, {{"parcels", 3}}));
  const v1::Event first = signature();
  by("BW", amend(kNumber, {{"carats", "1"}}));
  refused("EC", first, Reason::WRONG_STATE);
  refused("EC", with(signature(), {{"envelope_id", digest_of('x')}}), Reason::WRONG_STATE);
  refused("EC", with(signature(), {{"motion", "MO-9"}}), Reason::NO_ADOPTED_MOTION);
  EXPECT_EQ(certificate().proposals().pending_size(), 1);
}

TEST_F(Cosigning, AnEnvelopeThatReliesOnAPendingCorrectionChangesNothing) {
  import_on_paper();
  const std::vector events{void_record(kRecord), record_printed(world, kPaper, "EC")};
  EXPECT_TRUE(World(world).submit(office_key("EC"), events).accepted());
  world.advance_days(31);
  EXPECT_EQ(world.submit(office_key("EC"), events).verdict(), "DUPLICATE_NUMBER");
  EXPECT_FALSE(certificate(kRecord).has_proposals());
}

TEST_F(Cosigning, RevokedKeysDoNotCount) {
  certificate_in(world, v1::CERTIFICATE_STATE_ARRIVED);
  world.advance_days(31);
  const Signer second = office_key("BW", "BW-SECOND");
  accept(world, root("BW"), register_office("BW", "BW-SECOND"));
  by("BW", amend(kNumber, {{"parcels", 3}}));
  accept(world, second, signature());
  accept(world, root("BW"), revoke(second));
  by("EC", signature());
  EXPECT_EQ(missing(), "second_key:BW");
  accept(world, root("BW"), revoke(office_key("BW")));
  expect_refused(world, root("BW"), signature(), Reason::WRONG_STATE);
  accept(world, root("BW"), register_office("BW", "BW-THIRD"));
  accept(world, office_key("BW", "BW-THIRD"), amend(kNumber, {{"parcels", 4}}));
  EXPECT_EQ(correction_named(world, "BW-0000001-C1").state(), v1::CORRECTION_STATE_LAPSED);
}

TEST_F(Cosigning, APendingCorrectionLapsesAtAStepAtACorrectionAndAfter30Days) {
  certificate_in(world, v1::CERTIFICATE_STATE_ARRIVED);
  for (const v1::Event& next : {hold(kNumber), undo("hold")}) {
    by("BW", amend(kNumber, {{"parcels", 3}}));
    const v1::CorrectionRecord pending = latest_correction(world, kNumber);
    by("EC", next);
    EXPECT_EQ(correction_named(world, pending.id()).state(), v1::CORRECTION_STATE_LAPSED);
    refused("EC", sign_correction(pending), Reason::WRONG_STATE);
  }
  by("BW", amend(kNumber, {{"parcels", 3}}));
  world.advance_days(30);
  refused("EC", signature(), Reason::WRONG_STATE);
  world.set_time(TimeMs{world.now().value - 1});
  by("EC", signature());
  EXPECT_EQ(certificate().parcels(), 3U);
}

TEST_F(Cosigning, OnlyThePartiesConcernedCanReject) {
  certificate_in(world, v1::CERTIFICATE_STATE_ARRIVED);
  for (const std::string party : {"EC", "BW"}) {
    by("BW", amend(kNumber, {{"parcels", 3}}));
    const v1::Event reject = reject_correction(latest_correction(world, kNumber));
    refused("IN", reject, Reason::SIGNER_NOT_AUTHORISED);
    by(party, reject);
    EXPECT_EQ(latest_correction(world, kNumber).state(),
              party == "EC" ? v1::CORRECTION_STATE_REFUSED : v1::CORRECTION_STATE_WITHDRAWN);
    refused("EC", signature(), Reason::WRONG_STATE);
  }
}

TEST_F(Cosigning, ACorrectionOfAnOutdatedReadingIsRefused) {
  ship_to("EC");
  const v1::Event slower = amend(kNumber, {{"usd", "5"}});
  by("BW", amend(kNumber, {{"parcels", 3}}));
  refused("BW", slower, Reason::WRONG_STATE);
  refused("BW", amend(kNumber, {}), Reason::CORRECTION_NOT_ALLOWED);
}

TEST_F(Cosigning, AMotionSignsOnlyForASideThatHasLeft) {
  ship_to("GH");
  by("GH", refuse(kNumber));
  by("BW", amend(kNumber, {{"parcels", 3}}));
  expect_refused(world, root("BW"),
                 motion_for(world, {{"action", "correct.sign"},
                                    {"id", "BW-0000001-C1"},
                                    {"envelope_id", to_hex(latest_correction(world, kNumber).envelope_id())},
                                    {"motion", "MO-1"}}),
                 Reason::SIGNER_NOT_AUTHORISED);
  accept(world, root("GH"), withdraw());
  world.advance_days(15);
  const prepare::CorrectionReader reader{world.state(), world.state(), world.now()};
  EXPECT_EQ(describe_missing_signatures(reader.find("BW-0000001-C1").value()), "a motion");
  refused("GH", undo("refusal"), Reason::NOT_A_PARTICIPANT);
  by("BW", undo("refusal"));
  EXPECT_EQ(missing(), "importer:");
  sign_by_motion(kNumber);
  EXPECT_EQ(certificate().state(), v1::CERTIFICATE_STATE_SHIPPED);
}

TEST_F(Cosigning, TheStoredCorrectionCountsTowardsTheWriteQuota) {
  ship_to("EC");
  const std::int64_t before = record_in<v1::BalanceRecord>(world, "BW").bytes();
  by("BW", undo("shipment"));
  EXPECT_GT(before - record_in<v1::BalanceRecord>(world, "BW").bytes(),
            2 * static_cast<std::int64_t>(certificate().ByteSizeLong()));
}

}  // namespace
}  // namespace kimberlite::ledger
