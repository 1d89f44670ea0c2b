// Tests undoing the steps of a certificate, and cancelling it.
#include <gtest/gtest.h>

#include <set>
#include <string>
#include <vector>

#include "tests/unit/rules_5/correcting.h"

namespace kimberlite::ledger {
namespace {

using namespace test;

using Undoing = Correcting;

/// Returns the record as text, without the fields that tell of its corrections.
std::string without_corrections(v1::CertificateRecord record) {
  if (!record.history().rbegin()->correction().empty()) record.mutable_history()->RemoveLast();
  record.clear_corrections();
  record.clear_last_correction();
  record.clear_proposals();
  record.clear_receipt_corrections();
  record.clear_salt();
  return record.DebugString();
}

struct EnteredStep {
  const char* name;
  Signer signer;
  v1::Event event;
};

/// Enters every possible sequence of up to `depth` steps, and checks that undoing the last gives the record before it.
void undo_every_sequence(const World& before, int depth, std::set<std::string>& seen) {
  const Signer bw = office_key("BW");
  const Signer in = office_key("IN");
  static const std::vector<EnteredStep> kSteps{{"shipment", bw, ship(kNumber)},
                                               {"voiding", bw, void_certificate(kNumber)},
                                               {"arrival", in, arrive(kNumber)},
                                               {"acknowledgement", trader("IN"), acknowledge(kNumber, kWeight / 2)},
                                               {"hold", in, hold(kNumber)},
                                               {"receipt", in, confirm_alone(kNumber, "IN")},
                                               {"refusal", in, refuse(kNumber)},
                                               {"seizure", in, seize(kNumber)},
                                               {"release", in, release(kNumber)},
                                               {"forfeiture", in, forfeit(kNumber)},
                                               {"loss", bw, lost(kNumber)},
                                               {"return", in, technical_issue(kNumber, "IN-T000001")},
                                               {"return_receipt", bw, technical_close(kNumber, "IN-T000001")},
                                               {"closing", in, close_certificate(kNumber)},
                                               {"closing", bw, close_certificate(kNumber)}};
  for (const EnteredStep& step : kSteps) {
    if (step.event.has_receipt_acknowledge() && before.state().certificate(kNumber).has_acknowledgement()) continue;
    World world = before;
    world.advance_days(1);
    if (!world.submit(step.signer, step.event).accepted()) continue;
    SCOPED_TRACE(step.name);
    seen.insert(step.name);
    if (depth > 1) undo_every_sequence(world, depth - 1, seen);
    const v1::Event undo = undo_step(world, kNumber, step.name);
    expect_refused(world, step.signer.party == "BW" ? in : bw, undo, Reason::SIGNER_NOT_AUTHORISED);
    accept(world, office_key(step.signer.party), undo);
    if (const auto pending = latest_correction(world, kNumber); !pending.missing().empty())
      accept(world, in, sign_correction(pending));
    EXPECT_EQ(without_corrections(world.state().certificate(kNumber)),
              without_corrections(before.state().certificate(kNumber)));
    accept(world, step.signer, step.event);
  }
}

TEST_F(Undoing, EveryStepGivesBackTheRecordBeforeIt) {
  by("BW", production(world, kNumber, "IN"));
  std::set<std::string> seen;
  undo_every_sequence(world, 5, seen);
  EXPECT_EQ(seen.size(), 14U);
}

TEST_F(Undoing, AnExpiryNeedsASecondKeyAndTheShipmentKeepsItsTrueDate) {
  certificate_in(world, v1::CERTIFICATE_STATE_EXPIRED);
  by("BW", undo("expiry"));
  EXPECT_EQ(missing(), "second_key:BW");
  accept(world, root("BW"), signature());
  by("BW", with(ship(kNumber), {{"ship_date", "2007-03-02"}, {"late_cause", "forgotten"}}));
  refused("EC", with(confirm(kNumber, "EC"), {{"receipt_date", "2007-03-05"}}), Reason::BAD_DATES);
  by("EC", with(confirm(kNumber, "EC"), {{"receipt_date", "2007-03-05"}, {"late_cause", "blocked"}}));
  EXPECT_EQ(certificate().receipt_day(), certificate().issue_day() + 4);
}

TEST_F(Undoing, ATradersReceiptStopsTheExporterUntilItsOfficeUndoesIt) {
  ship_to("AE");
  accept(world, trader("AE"), acknowledge(kNumber));
  refused("BW", cancel_shipment(world, kNumber), Reason::WRONG_STATE);
  refused("BW", amend(kNumber, {{"importer", "EC"}, {"importer_trader", nullptr}}), Reason::WRONG_STATE);
  by("AE", undo("acknowledgement"));
  EXPECT_EQ(certificate().received_centicarats(), 0);
  by("BW", cancel_shipment(world, kNumber));
  EXPECT_EQ(certificate().state(), v1::CERTIFICATE_STATE_VOIDED);
  EXPECT_EQ(certificate().shipped_ms(), 0);
}

TEST_F(Undoing, NeverLeadsToAConfirmedState) {
  ship_to("AE");
  accept(world, trader("AE"), acknowledge(kNumber));
  by("AE", hold(kNumber));
  by("AE", undo("hold"));
  EXPECT_EQ(certificate().state(), v1::CERTIFICATE_STATE_SHIPPED);
}

TEST_F(Undoing, AChangedReceiptCanBeDisputedAgain) {
  certificate_in(world, v1::CERTIFICATE_STATE_CONFIRMED_SHORT);
  const char* dispute = R"({"action":"receipt.dispute","number":"BW-0000001","cause":"too light"})";
  world.advance_days(40);
  expect_refused(world, trader("EC"), dispute, Reason::TOO_LATE);
  by("EC", with(supplement(kNumber, 100), {{"id", "S1"}}));
  accept(world, trader("EC"), dispute);
  by("EC", R"({"action":"receipt.close_dispute","number":"BW-0000001","cause":"weighed again"})");
  expect_refused(world, trader("EC"), dispute, Reason::EXISTS_ALREADY);
  world.advance_days(40);
  by("EC", amend_receipt(world, kNumber, {{"usd", "50"}}));
  accept(world, root("EC"), sign_correction(latest_correction(world, kNumber)));
  accept(world, trader("EC"), dispute);
  EXPECT_EQ(certificate().dispute().closed_ms(), 0);
}

TEST_F(Undoing, AReceiptTakesItsSupplementsButNoOtherPartysReport) {
  certificate_in(world, v1::CERTIFICATE_STATE_CONFIRMED_SHORT);
  by("EC", with(supplement(kNumber, 100), {{"id", "S1"}}), reexport(world, kOnward, "IN", {{kNumber, 1}}, "BW"));
  by("ZA", R"({"action":"cert.second_paper","number":"BW-0000001","found":"at the border"})");
  accept(world, trader("EC"), R"({"action":"receipt.dispute","number":"BW-0000001","cause":"not ours"})");
  refused("EC", undo("receipt"), Reason::WRONG_STATE);
  by("EC", void_certificate(kOnward), undo("receipt"));
  EXPECT_EQ(latest_correction(world, kNumber).undone_size(), 2);
  EXPECT_TRUE(certificate().supplements().empty());
  EXPECT_EQ(certificate().second_papers(), 1U);
  EXPECT_TRUE(certificate().has_dispute());
  refused("EC", undo("voiding", kOnward), Reason::SOURCE_NOT_CONFIRMED);
  by("EC", amend(kOnward, {{"revive", true}, {"sources", draws({{"OPEN-EC-ZA", 1}})}, {"origins", {"BW", "ZA"}}}));
  EXPECT_EQ(world.state().lot("OPEN-EC-ZA").drawn_centicarats(), 1);
}

TEST_F(Undoing, AnAmendmentDoesNotMakeTheOtherSidesRefusalPermanent) {
  certificate_in(world, v1::CERTIFICATE_STATE_REFUSED);
  by("BW", amend(kNumber, {{"parcels", 3}}));
  by("EC", signature());
  by("EC", undo("refusal"));
  EXPECT_EQ(certificate().state(), v1::CERTIFICATE_STATE_SHIPPED);
  EXPECT_EQ(certificate().parcels(), 3U);
}

TEST_F(Undoing, ARevivedExportAwaitsItsApprovalAgainAndADeniedOneStaysDenied) {
  const std::string number = certificate_in(world, v1::CERTIFICATE_STATE_PENDING_COAPPROVAL);
  by("GH", void_certificate(number), undo("voiding", number));
  refused("GH", ship(number), Reason::CO_APPROVAL_MISSING);
  accept(world, observer("WDC"), R"({"action":"cert.deny","number":"GH-0000001","finding":"foreign stones"})");
  by("GH", void_certificate(number), undo("voiding", number));
  refused("GH", ship(number), Reason::CO_APPROVAL_MISSING);
  refused("GH", amend(number, {{"ship_date", date_in(world, 0)}}), Reason::CO_APPROVAL_MISSING);
  expect_refused(world, observer("WDC"), coapprove(number), Reason::SIGNER_NOT_AUTHORISED);
}

TEST_F(Undoing, TheArrivalThatAWithdrawalOfVersion4LeftBehind) {
  world = partial_world();
  certificate_in(world, v1::CERTIFICATE_STATE_CONFIRMED);
  by("EC", R"({"action":"receipt.withdraw","number":"BW-0000001","cause":"wrong number"})");
  refused("EC", undo("arrival"), Reason::NOT_YET_IN_FORCE);
  accept(world, root("EC"), R"({"action":"rules.begin","number":5})");
  world.advance_days(1);
  by("EC", undo("arrival"), lost(kNumber));
  EXPECT_EQ(latest_correction(world, kNumber).undone_size(), 2);
}

TEST_F(Undoing, AReceiptLeavesTheSupplementsOfAWithdrawnOne) {
  world = partial_world();
  certificate_in(world, v1::CERTIFICATE_STATE_CONFIRMED_SHORT);
  by("EC", with(supplement(kNumber, 1), {{"id", "S1"}}));
  by("EC", R"({"action":"receipt.withdraw","number":"BW-0000001","cause":"wrong number"})");
  accept(world, root("EC"), R"({"action":"rules.begin","number":5})");
  world.advance_days(1);
  by("EC", confirm(kNumber, "EC"));
  by("EC", undo("receipt"));
  EXPECT_EQ(latest_correction(world, kNumber).undone_size(), 1);
}

TEST_F(Undoing, RepeatedCorrectionsNeverFillTheRecord) {
  world = world_under(5, make_confidential);
  ship_to("EC");
  std::size_t early_bytes = 0;
  for (int round = 1; round <= 40; ++round) {
    by("EC", with(confirm(kNumber, "EC"), {{"value_cents", round}}));
    world.advance_days(130);
    by("EC", undo("receipt"));
    accept(world, root("EC"), signature());
    EXPECT_EQ(latest_correction(world, kNumber).bookings_size(), 1);
    if (round == 10) early_bytes = certificate().ByteSizeLong();
  }
  EXPECT_EQ(certificate().ByteSizeLong(), early_bytes);
}

TEST_F(Undoing, ARefusalNamesTheCorrectionThatWouldWork) {
  certificate_in(world, v1::CERTIFICATE_STATE_REFUSED);
  const auto advises = [&](const Signer& signer, const v1::Event& event, const char* advice) {
    const std::string message = world.submit(signer, event).refusal.value().message.text();
    EXPECT_TRUE(message.contains(advice)) << message;
  };
  advises(office_key("EC"), confirm(kNumber, "EC"), "EC can undo it (event correct.undo)");
  advises(office_key("IN"), confirm(kNumber, "IN"), "BW can change it (event correct.certificate)");
  advises(trader("IN"), acknowledge(kNumber), "correct.trader");
  by("EC", undo("refusal"));
  advises(office_key("BW"), void_certificate(kNumber), "correct.cancel");
  by("EC", hold(kNumber));
  advises(office_key("EC"), confirm(kNumber, "EC", kWeight + 50'000), "refuse them (event receipt.refuse)");
  by("BW", correct(kNumber, kWeight + 50'000));
  advises(office_key("EC"), confirm(kNumber, "EC", kWeight + 50'000), "BW-0000001-C2 has not taken effect");
  advises(office_key("BW"), event_of(production(world, "BW-0000002", "HK")), "enter CN");
  by("BW", production(world, "BW-0000002", "EC"));
  advises(office_key("BW"), lost("BW-0000002"), "cert.void");
  accept(world, office_key("BW"), ship("BW-0000002"), lost("BW-0000002"),
         test::replace(world.today(), "BW-0000003", "BW-0000002", "EC"));
  advises(office_key("EC"), confirm("BW-0000002", "EC"), "Use its replacement, BW-0000003");
}

}  // namespace
}  // namespace kimberlite::ledger
