// Tests certificates that have both the exporter's own production and imported goods.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "kimberlite/v1/controls.pb.h"
#include "node/facts/concerns/assessor.h"
#include "tests/unit/rules_5/stock_events.h"
#include "tests/unit/rules_6/producing.h"

namespace kimberlite::ledger {
namespace {

using namespace test;
using boost::json::array;
using testing::HasSubstr;

using MixedProduction = Producing;

TEST_F(MixedProduction, DrawsOnlyItsImportedPartAndReturnsItWhenVoided) {
  by("BW", mixed());
  EXPECT_EQ(certificate().basis(), v1::BASIS_PRODUCTION);
  EXPECT_EQ(certificate().mined_centicarats(), 70'000);
  EXPECT_EQ(drawn(), 30'000);
  by("BW", void_certificate(kNumber));
  EXPECT_EQ(drawn(), 0);
  by("BW", undo("voiding"));
  EXPECT_EQ(drawn(), 30'000);
}

TEST_F(MixedProduction, ATypingErrorNeverBecomesProduction) {
  refused("BW", mixed({{"mined_carats", "70.00"}}), Reason::SOURCES_NOT_EQUAL);
  refused("BW", mixed({{"sources", nullptr}}), Reason::SOURCES_NOT_EQUAL);
  refused("BW", with(mixed({{"sources", nullptr}}), {{"sources", draws({{kFromNamibia, 3'000}})}}),
          Reason::SOURCES_NOT_EQUAL);
  refused("BW", mixed({{"imported_carats", "30.00"}}), Reason::SOURCES_NOT_EQUAL);
  refused("BW", mixed({{"mined_carats", nullptr}, {"mined_origin", nullptr}}), Reason::ORIGIN_NOT_PROVEN);
  for (const std::int64_t mined : {std::int64_t{-1}, std::int64_t{100'000}, INT64_MAX, INT64_MIN})
    refused("BW", mixed({{"mined_centicarats", mined}}), Reason::BAD_AMOUNT);
  by("BW", mixed({{"imported_carats", "300.00"}}));
}

TEST_F(MixedProduction, ItsOriginsIncludeBothPartsAndMayDeclareMore) {
  const auto of = [&](const array& origins) { return with(mixed({{"origins", nullptr}}), {{"origins", origins}}); };
  refused("BW", of(array(1, "BW")), Reason::ORIGIN_NOT_PROVEN);
  refused("BW", of(array(1, "NA")), Reason::ORIGIN_NOT_PROVEN);
  refused("BW", mixed({{"mined_origin", "NA"}}), Reason::ORIGIN_NOT_PROVEN);
  refused("BW", mixed({{"mined_origin", nullptr}}), Reason::ORIGIN_NOT_PROVEN);
  refused("BW", mixed({{"basis", "reexport"}}), Reason::ORIGIN_NOT_PROVEN);
  by("BW", with(of(array{"BW", "NA", "ZA"}), {{"allocated", true}}));
  EXPECT_EQ(certificate().origins_size(), 3);
}

TEST_F(MixedProduction, ReturnedStonesCanLeaveWithNewProduction) {
  deliver(production(world, "BW-0000009", "EC"));
  deliver(reexport(world, kOnward, "BW", {{"BW-0000009", 30'000}}, "BW"));
  by("BW", with(mixed({{"sources", nullptr}, {"origins", nullptr}}),
                {{"origin", "BW"}, {"sources", draws({{kOnward, 30'000}})}}));
  EXPECT_EQ(drawn(kOnward), 30'000);
}

TEST_F(MixedProduction, TheExportNoteCoversOnlyTheMinedPart) {
  mine();
  accept(world, root("BW"), R"({"action":"controls.require"})");
  by("BW", mixed());
  refused("BW", ship(kNumber), Reason::NOT_FOUND);
  refused("BW", export_note(100'000), Reason::SOURCES_NOT_EQUAL);
  by("BW", export_note(70'000), ship(kNumber));
}

TEST_F(MixedProduction, TheControlsOnProductionStopTheWholeCertificate) {
  accept(world, root("BW"), R"({"action":"area.close","zone":"BW-A","cause":"unrest"})");
  refused("BW", mixed(), Reason::ZONE_NOT_ALLOWED);
  refused("BW", mixed({{"zone", "BW-A"}}), Reason::ZONE_NOT_ALLOWED);
  world.impose("M-1", "BW", v1::MEASURE_KIND_MONITORED_EXPORT, "PLENARY", {"ZA"});
  by("BW", mixed({{"zone", "BW-B"}}));
  refused("BW", ship(kNumber), Reason::CO_APPROVAL_MISSING);
}

TEST_F(MixedProduction, AnEmbargoOnTheImportedPartStopsIt) {
  by("BW", mixed());
  embargo("NA");
  refused("BW", ship(kNumber), Reason::ORIGIN_EMBARGOED);
  refused("BW", mixed({{"number", "BW-0000002"}}), Reason::ORIGIN_EMBARGOED);
}

TEST_F(MixedProduction, TheOldCorrectionRefusesIt) {
  by("BW", mixed(), ship(kNumber));
  by("EC", hold(kNumber));
  refused("BW", correct(kNumber, 100'100), Reason::CORRECTION_NOT_ALLOWED);
}

class ChangedSplit : public Producing {
 public:
  /// Returns a correction to this weight and mined part, with the rest from NA.
  [[nodiscard]] v1::Event split(std::int64_t weight, std::int64_t mined) const {
    return with(amend(kNumber, {{"weight_centicarats", weight}, {"mined_centicarats", mined}, {"sources", nullptr}}),
                {{"sources", draws({{kFromNamibia, weight - mined}})}});
  }
  [[nodiscard]] v1::Event all_mined() const {
    return with(
        amend(kNumber,
              {{"mined_carats", nullptr}, {"mined_origin", nullptr}, {"sources", nullptr}, {"origins", nullptr}}),
        {{"origins", array(1, "BW")}});
  }
};

TEST_F(ChangedSplit, ACertificateOfVersion5GainsItsSourcesInTransit) {
  start_under(5);
  by("BW", production(world, kNumber, "EC", 100'000), ship(kNumber));
  const auto truth = [&] {
    return with(split(100'000, 70'000), {{"mined_origin", "BW"}, {"origins", array{"BW", "NA"}}});
  };
  refused("BW", truth(), Reason::NOT_YET_IN_FORCE);
  begin_version_6();
  refused("BW", with(split(100'000, 70'000), {{"mined_origin", "BW"}}), Reason::ORIGIN_NOT_PROVEN);
  by("BW", truth());
  EXPECT_EQ(missing(), "");
  EXPECT_EQ(drawn(), 30'000);
  by("EC", confirm_alone(kNumber, "EC", 100'000));
}

TEST_F(ChangedSplit, MovingCaratsToTheMinedPartNeedsASecondKey) {
  by("BW", mixed(), ship(kNumber));
  by("BW", split(100'000, 99'900));
  EXPECT_EQ(missing(), "second_key:BW");
  EXPECT_TRUE(latest_correction(world, kNumber).widens());
  EXPECT_EQ(drawn(), 30'000);
  accept(world, root("BW"), signature());
  EXPECT_EQ(drawn(), 100);
}

TEST_F(ChangedSplit, TwoCorrectionsCannotMoveThemWithOneKey) {
  by("BW", mixed(), ship(kNumber));
  by("BW", split(129'900, 99'900));
  EXPECT_EQ(missing(), "");
  by("BW", split(100'000, 99'900));
  EXPECT_EQ(missing(), "second_key:BW");
  by("BW", cancel_shipment(world, kNumber));
  by("BW", with(split(100'000, 99'900), {{"revive", true}, {"ship_date", nullptr}, {"seals", nullptr}}));
  EXPECT_EQ(missing(), "second_key:BW");
}

TEST_F(ChangedSplit, MoreMinedCaratsNeedNotesAndTheExpert) {
  mine();
  by("BW", mixed(), export_note(70'000), ship(kNumber));
  refused("BW", split(100'000, 80'000), Reason::SOURCES_NOT_EQUAL);
  by("BW", with(split(100'000, 80'000), {{"notes", draws({{"P-1", 80'000}}, "note")}}));
  accept(world, root("BW"), signature());
  EXPECT_EQ(record_in<v1::TradeNoteRecord>(world, "P-1").drawn_centicarats(), 80'000);

  start_under(6);
  by("BW", mixed(), ship(kNumber));
  world.advance_days(1);
  world.impose("M-1", "BW", v1::MEASURE_KIND_MONITORED_EXPORT, "PLENARY", {"ZA"});
  by("BW", split(100'000, 80'000));
  EXPECT_EQ(missing(), "second_key:BW expert:ZA");
}

TEST_F(ChangedSplit, DroppingAnEmbargoedOriginNeedsTheImporter) {
  by("BW", mixed());
  embargo("NA");
  by("BW", all_mined());
  EXPECT_EQ(missing(), "second_key:BW importer:EC");
}

TEST_F(ChangedSplit, WithoutSourcesItNamesOnlyItsOwnTerritories) {
  by("BW", mixed());
  refused("BW", with(all_mined(), {{"origins", array{"BW", "NA"}}}), Reason::ORIGIN_NOT_PROVEN);
  refused("BW", amend(kNumber, {{"mined_origin", "NA"}}), Reason::ORIGIN_NOT_PROVEN);
  by("BW", all_mined());
  accept(world, root("BW"), signature());
  EXPECT_EQ(drawn(), 0);
  EXPECT_EQ(certificate().origin(), "BW");
}

class MixingUnderVersion5 : public Producing {
 public:
  MixingUnderVersion5() { start_under(5); }

  [[nodiscard]] bool has_check(const std::string& number) const {
    const facts::Concerns concerns = facts::Assessor(world.state(), world.now()).of_id(number);
    const facts::Concern* found = concerns.find("production_as_stock");
    return found != nullptr && found->level == facts::ConcernLevel::kCheck;
  }
};

TEST_F(MixingUnderVersion5, EveryTruthfulFormIsToldTheStopgapAndWhatItMisstates) {
  mine();
  const v1::Event without_parts = mixed({{"mined_carats", nullptr}, {"mined_origin", nullptr}});
  const v1::Event as_reexport = with(without_parts, {{"basis", "reexport"}});
  for (const v1::Event& form : {mixed(), without_parts, with(without_parts, {{"sources", nullptr}}), as_reexport,
                                with(as_reexport, {{"sources", draws({{"P-1", 70'000}})}})})
    EXPECT_THAT(answer_to(form), testing::AllOf(HasSubstr("stock.add"), HasSubstr("cannot trace them to a mine")));
  EXPECT_THAT(answer_to(with(production(world, kNumber, "EC"), {{"origin", "NA"}})),
              testing::Not(HasSubstr("stock.add")));
}

TEST_F(MixingUnderVersion5, DeclaredProductionGetsACheckOnlyUnderAClosureOrMeasure) {
  decide(stock_addition("MO-1", "BW-2007", "BW"));
  decide(stock_addition("MO-2", "BW-FOUND", "BW", kWeight, "ZA"));
  by("BW", reexport(world, "BW-0000001", "EC", {{"BW-2007", 100}}, "BW"), ship("BW-0000001"),
     reexport(world, "BW-0000002", "EC", {{"BW-2007", 100}}, "BW"),
     reexport(world, "BW-0000003", "EC", {{"BW-FOUND", 100}}, "ZA"));
  EXPECT_FALSE(has_check("BW-0000002"));
  world.advance_days(1);
  accept(world, root("BW"), R"({"action":"area.close","zone":"BW-A","cause":"unrest"})");
  EXPECT_FALSE(has_check("BW-0000001")) << "it left before the closure";
  EXPECT_TRUE(has_check("BW-0000002"));
  EXPECT_FALSE(has_check("BW-0000003")) << "that lot was not mined in BW";
  world.advance_days(1);
  accept(world, root("BW"), R"({"action":"area.open","zone":"BW-A","cause":"calm"})");
  EXPECT_FALSE(has_check("BW-0000002"));
  world.impose("M-1", "BW", v1::MEASURE_KIND_MONITORED_EXPORT, "PLENARY", {"ZA"});
  EXPECT_TRUE(has_check("BW-0000002"));
}

}  // namespace
}  // namespace kimberlite::ledger
