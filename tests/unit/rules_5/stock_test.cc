// Tests write-offs, added stock and allocated sources.
#include <gtest/gtest.h>

#include <cstdint>
#include <limits>
#include <string>
#include <vector>

#include "kimberlite/v1/motions.pb.h"
#include "tests/unit/rules_5/correcting.h"
#include "tests/unit/rules_5/stock_events.h"

namespace kimberlite::ledger {
namespace {

using namespace test;

using WritingOff = Correcting;
using AddingStock = Correcting;
using AllocatedSources = Correcting;

constexpr const char* kZaLot = "OPEN-EC-ZA";

TEST_F(WritingOff, PolishedCaratsCanBeReexportedUntilVersion5) {
  start_under_4();
  deliver(production(world, kNumber, "EC"));
  const auto polished = polishing(world, "EC-W1", {{kNumber, kWeight - 100}, {kZaLot, 500}});
  const auto everything = reexport(world, kOnward, "IN", {{kNumber, kWeight}}, "BW");
  refused("EC", polished, Reason::NOT_YET_IN_FORCE);
  EXPECT_TRUE(World(world).submit(office_key("EC"), everything).accepted());
  upgrade();
  by("EC", polished);
  refused("EC", everything, Reason::SOURCE_OVERDRAWN);
  by("EC", reexport(world, kOnward, "IN", {{kNumber, 100}}, "BW"));
  refused("EC", polishing(world, "EC-W2", {{kNumber, 1}}), Reason::SOURCE_OVERDRAWN);
  EXPECT_EQ(certificate().drawn_centicarats(), 100);
  EXPECT_EQ(certificate().written_off_centicarats(), kWeight - 100);
  EXPECT_EQ(world.state().lot(kZaLot).written_off_centicarats(), 500);
  EXPECT_EQ(record_in<v1::WriteOffRecord>(world, "EC-W1").origins_size(), 2);
}

TEST_F(WritingOff, InvalidFieldsAreRefused) {
  const auto valid = polishing(world, "EC-W1", {{kZaLot, 500}});
  refused("EC", with(valid, {{"id", "W1"}}), Reason::WRONG_PARTY);
  refused("EC", with(valid, {{"carats", "6"}}), Reason::SOURCES_NOT_EQUAL);
  refused("EC", with(valid, {{"weight_centicarats", -500}}), Reason::BAD_AMOUNT);
  refused("EC", with(valid, {{"trader", "EC-NOBODY"}}), Reason::UNKNOWN_TRADER);
  refused("EC", with(valid, {{"origins", {"BW", "RU"}}}), Reason::ORIGIN_NOT_PROVEN);
  refused("EC", with(valid, {{"sources", nullptr}, {"allocated", true}}), Reason::MISSING_FIELD);
  refused("EC", polishing(world, "EC-W1", {{kZaLot, 600}, {"OPEN-EC-2007", -100}}), Reason::SOURCE_OVERDRAWN);
  refused("EC", polishing(world, "EC-W1", {{kZaLot, 100 * kWeight}, {kZaLot, 1}}), Reason::SOURCE_OVERDRAWN);
  using Days = std::numeric_limits<std::int32_t>;
  for (const std::int32_t day : {Days::min(), 1, world.today() + 2, Days::max()})
    refused("EC", with(valid, {{"write_off_day", day}}), Reason::BAD_DATES);
  by("EC", revoke(trader("EC")), with(valid, {{"trader", default_trader("EC")}}));
  refused("EC", valid, Reason::EXISTS_ALREADY);
}

TEST_F(WritingOff, OnlyAnOfficeOfTheHolderOrItsSuccessorSigns) {
  ship_to("ZA");
  const auto polished = polishing(world, "ZA-W1", {{kNumber, 500}});
  refused("ZA", polished, Reason::SOURCE_NOT_CONFIRMED);
  by("ZA", confirm(kNumber, "ZA"));
  expect_refused(world, trader("ZA"), polished, Reason::SIGNER_NOT_AUTHORISED);
  refused("EC", polishing(world, "ZA-W1", {{kZaLot, 500}}), Reason::WRONG_PARTY);
  refused("EC", with(polished, {{"id", "EC-W1"}}), Reason::SOURCE_NOT_HELD);
  by("ZA", polished);
  refused("EC", undo_write_off("ZA-W1"), Reason::WRONG_PARTY);
  for (const char* party : {"ZA", "EC"})
    accept(world, root(party), R"({"action":"participant.merge","code":"ZA","into":"EC"})");
  refused("ZA", undo_write_off("ZA-W1"), Reason::NOT_A_PARTICIPANT);
  by("EC", undo_write_off("ZA-W1"), polishing(world, "EC-W1", {{kNumber, kWeight}}));
}

TEST_F(WritingOff, OnlyDeclaredStockWasNeverThere) {
  import_on_paper();
  refused("EC", with(polishing(world, "EC-W1", {{kZaLot, 1}, {kRecord, 1}}), {{"kind", "never_there"}}),
          Reason::FIELD_OUT_OF_RANGE);
  by("EC", with(polishing(world, "EC-W1", {{kZaLot, 1}}), {{"kind", "never_there"}}));
}

TEST_F(WritingOff, EmbargoedAndContestedGoodsCanBeSeizedAndComeBackAsTheyWere) {
  import_on_paper();
  connect(world, "AO");
  by("AO", contest(kRecord));
  embargo("ZA");
  by("EC", with(polishing(world, "EC-W1", {{kZaLot, 500}, {kRecord, 500}}), {{"kind", "seized"}}));
  by("EC", undo_write_off("EC-W1"));
  refused("EC", reexport(world, kOnward, "IN", {{kRecord, 1}}, "AO"), Reason::SOURCE_FROZEN);
  refused("EC", reexport(world, kOnward, "IN", {{kZaLot, 1}}, "ZA"), Reason::ORIGIN_EMBARGOED);
}

TEST_F(WritingOff, UnattestedCaratsCannotReplacePolishedOnes) {
  import_on_paper();
  connect(world, "AO");
  by("EC", amend(kRecord, {{"carats", "20000"}, {"with_receipt", true}}));
  by("EC", polishing(world, "EC-W1", {{kRecord, kWeight}}));
  refused("EC", reexport(world, kOnward, "IN", {{kRecord, 1}}, "AO"), Reason::SOURCE_FROZEN);
  by("EC", polishing(world, "EC-W2", {{kRecord, kWeight}}), undo_write_off("EC-W1"));
  refused("EC", reexport(world, kOnward, "IN", {{kRecord, 1}}, "AO"), Reason::SOURCE_FROZEN);
}

TEST_F(WritingOff, DailyPolishingDoesNotFillTheSource) {
  import_on_paper();
  by("EC", polishing(world, "EC-W", {{kRecord, 200}}));
  const auto bytes = certificate(kRecord).ByteSizeLong();
  for (int day = 0; day < 100; ++day) by("EC", polishing(world, "EC-W" + std::to_string(day), {{kRecord, 1}}));
  EXPECT_EQ(certificate(kRecord).ByteSizeLong(), bytes);
}

TEST_F(WritingOff, AnOldOneIsUndoneOnceAndWithASecondKey) {
  by("EC", polishing(world, "EC-1", {{kZaLot, 200}, {kZaLot, 300}}));
  world.advance_days(31);
  by("EC", undo_write_off("EC-1"));
  const v1::Event second = sign_correction(correction_named(world, "EC-1-W1"));
  refused("EC", second, Reason::SIGNER_NOT_AUTHORISED);
  EXPECT_EQ(world.state().lot(kZaLot).written_off_centicarats(), 500);
  accept(world, office_key("EC", "EC-IMPORT"), second);
  EXPECT_EQ(world.state().lot(kZaLot).written_off_centicarats(), 0);
  refused("EC", undo_write_off("EC-1"), Reason::WRONG_STATE);
  refused("EC", undo_write_off("EC-2"), Reason::NOT_FOUND);
  refused("EC", polishing(world, "EC-1", {{kZaLot, 500}}), Reason::EXISTS_ALREADY);
}

TEST_F(WritingOff, RepeatingASourceDoesNotMultiplyTheWorkOfAnUndo) {
  import_on_paper();
  const Outcome entry = world.submit(office_key("EC"), polishing(world, "EC-W1", std::vector<Draw>(256, {kRecord, 1})));
  const Outcome undone = world.submit(office_key("EC"), undo_write_off("EC-W1"));
  ASSERT_TRUE(undone.accepted());
  EXPECT_LT(undone.work_bytes, entry.work_bytes / 2);
}

TEST_F(WritingOff, NoEventClearsTheReceiptOrLowersItTooFar) {
  import_on_paper();
  by("EC", polishing(world, "EC-W1", {{kRecord, 500}}));
  for (const v1::Event& event :
       {undo("receipt", kRecord), void_record(kRecord), cancel_shipment(world, kRecord), hold(kRecord),
        event_from({{"action", "receipt.withdraw"}, {"number", kRecord}, {"cause", "x"}})})
    refused("EC", event, Reason::WRONG_STATE);
  refused("EC", amend_receipt(world, kRecord, {{"carats", "4.99"}}), Reason::SOURCE_OVERDRAWN);
  refused("EC", amend_record(world, kRecord, 499), Reason::SOURCE_OVERDRAWN);
  by("EC", amend_record(world, kRecord, 500));
  EXPECT_EQ(certificate(kRecord).received_centicarats(), 500);
  by("EC", undo_write_off("EC-W1"), void_record(kRecord));
}

TEST_F(WritingOff, NoEventClearsATradersReceipt) {
  ship_to("AE");
  accept(world, trader("AE"), acknowledge(kNumber));
  by("AE", polishing(world, "AE-W1", {{kNumber, kWeight}}));
  expect_refused(world, trader("AE"), acknowledge(kNumber, 1), Reason::ALREADY_ACKNOWLEDGED);
  for (const v1::Event& event : {hold(kNumber), undo("acknowledgement"), confirm(kNumber, "AE", kWeight - 1)})
    refused("AE", event, Reason::WRONG_STATE);
}

TEST_F(WritingOff, APendingCorrectionIsCheckedAgainstLaterWriteOffs) {
  deliver(production(world, kNumber, "EC"));
  by("BW", amend(kNumber, {{"carats", "1"}, {"with_receipt", true}}));
  by("EC", polishing(world, "EC-W1", {{kNumber, 101}}));
  refused("EC", signature(), Reason::SOURCE_OVERDRAWN);
}

TEST_F(AddingStock, GoodsThatArrivedWhileConnectingAreLostUntilVersion5) {
  start_under_4([](v1::Genesis& genesis) { genesis.mutable_parameters()->set_written_quorum(4); });
  ship_to("AO");
  by("BW", record_receipt(world, kNumber));
  connect(world, "AO");
  const boost::json::object addition = stock_addition("MO-1", "ADDED-AO", "AO");
  expect_refused(world, root("AO"), motion_for(world, addition), Reason::NOT_YET_IN_FORCE);
  upgrade();
  refused("AO", polishing(world, "AO-W1", {{kNumber, 1}}), Reason::SOURCE_NOT_CONFIRMED);
  adopt_event(world, addition);
  accept(world, root("AO"), event_from(addition));
  EXPECT_EQ(world.state().lot("ADDED-AO").motion(), "MO-1");
  EXPECT_EQ(world.state().lot("ADDED-AO").added_ms(), world.now().value);
  by("AO", reexport(world, "AO-0000009", "IN", {{"ADDED-AO", kWeight}}, "BW"));
}

TEST_F(AddingStock, ItNeedsAWrittenMotionForExactlyThatLot) {
  const boost::json::object addition = stock_addition("MO-1", "ADDED", "EC");
  expect_refused(world, root("EC"), with(event_from(addition), {{"motion", nullptr}}), Reason::NO_ADOPTED_MOTION);
  adopt_event(world, addition);
  EXPECT_TRUE(record_in<v1::MotionRecord>(world, "MO-1").reserved_matter());
  expect_refused(world, root("EC"), with(event_from(addition), {{"carats", "20000"}}), Reason::NO_ADOPTED_MOTION);
  accept(world, root("ZA"), event_from(addition));
  expect_refused(world, root("EC"), event_from(addition), Reason::NO_ADOPTED_MOTION);
}

TEST_F(AddingStock, OthersCannotDeclareStockInTheHoldersName) {
  adopt_event(world, stock_addition("MO-1", "ADDED", "ZA"));
  expect_refused(world, root("BW"), proposed_in(world, "MO-1"), Reason::SIGNER_NOT_AUTHORISED);
  accept(world, root("ZA"), proposed_in(world, "MO-1"));
}

TEST_F(AddingStock, ItPassesTheChecksOfOpeningStock) {
  const auto refuses = [&](const char* lot, const char* holder, std::int64_t weight, Reason reason) {
    expect_refused(world, root("EC"), motion_for(world, stock_addition("MO-1", lot, holder, weight)), reason);
  };
  for (const char* name : {kNumber, "BW-00000001", kRecord, "AO-00000001-EC2"})
    refuses(name, "EC", 1, Reason::FIELD_OUT_OF_RANGE);
  refuses(kZaLot, "EC", 1, Reason::EXISTS_ALREADY);
  refuses("ADDED", "EC", 0, Reason::BAD_AMOUNT);
  refuses("ADDED", "AO", 1, Reason::NOT_CONNECTED);
  refuses("ADDED", "KE", 1, Reason::NOT_A_PARTICIPANT);
  decide(stock_addition("MO-1", "ADDED", "EC", kWeight, "CI"));
  refused("EC", reexport(world, kOnward, "IN", {{"ADDED", 1}}, "CI"), Reason::ORIGIN_EMBARGOED);
}

TEST_F(AllocatedSources, TheCertificateKeepsEveryDeclaredOrigin) {
  start_under_4();
  ban("IN", "RU");
  const v1::Event declared =
      with(reexport(world, kOnward, "IN", {{kZaLot, kWeight}}), {{"allocated", true}, {"origins", {"RU", "ZA"}}});
  refused("EC", declared, Reason::NOT_YET_IN_FORCE);
  upgrade();
  refused("EC", with(declared, {{"origins", {"CI", "ZA"}}}), Reason::ORIGIN_EMBARGOED);
  by("EC", declared, ship(kOnward));
  refused("IN", confirm_alone(kOnward, "IN"), Reason::IMPORTER_RULE);
}

TEST_F(AllocatedSources, TheyAreCheckedAsUsualAndSupplyNoOrigin) {
  const auto allocated = [](const AnyEvent& event) { return with(event, {{"allocated", true}}); };
  refused("EC", allocated(reexport(world, kOnward, "IN", {{kZaLot, 1}, {"OPEN-EC-2007", 1}})),
          Reason::ORIGIN_NOT_PROVEN);
  refused("EC", allocated(reexport(world, kOnward, "IN", {{kZaLot, 1}}, "BW")), Reason::ORIGIN_NOT_PROVEN);
  refused("EC", allocated(reexport(world, kOnward, "IN", {{kZaLot, 101 * kWeight}}, "ZA")), Reason::SOURCE_OVERDRAWN);
  refused("BW", allocated(production(world, kNumber, "EC")), Reason::ORIGIN_NOT_PROVEN);
  ship_to("EC");
  refused("BW", amend(kNumber, {{"allocated", true}}), Reason::CORRECTION_NOT_ALLOWED);
}

TEST_F(AllocatedSources, TheMarkOutlastsAmendmentsAndReplacements) {
  by("EC", with(reexport(world, "EC-0000002", "IN", {{kZaLot, kWeight}}, "ZA"), {{"allocated", true}}));
  by("EC", amend("EC-0000002", {{"parcels", 1}}), ship("EC-0000002"), lost("EC-0000002"));
  by("EC", replace(world, kOnward, "EC-0000002", "IN"));
  by("IN", confirm_alone(kOnward, "IN"));
  by("EC", amend(kOnward, {{"allocated", false}}));
  EXPECT_EQ(missing(kOnward), "importer:IN");
  EXPECT_TRUE(certificate(kOnward).allocated());
}

}  // namespace
}  // namespace kimberlite::ledger
