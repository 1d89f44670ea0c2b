// Tests corrections of licences and notes, and that no correction spends a note twice.
#include <gtest/gtest.h>

#include <string>

#include "node/facts/verdicts/printed_certificate.h"
#include "node/ledger/controls/mines.h"
#include "node/prepare/advice.h"
#include "proto/base/civil_time.h"
#include "tests/unit/rules_5/correcting.h"

namespace kimberlite::ledger {
namespace {

using namespace test;

class CorrectingMines : public Correcting {
 public:
  CorrectingMines() {
    by("BW",
       R"({"action":"licence.grant","id":"L1","kind":"mine","holder":"M","area":"BW-A","until_date":"2007-12-31"})",
       R"({"action":"licence.grant","id":"L2","kind":"buyer","holder":"BW-TRADER-01","until_date":"2007-12-31"})",
       R"({"action":"production.note","id":"P1","licence":"L1","carats":"10000","mined_date":"2007-02-01"})");
  }

  [[nodiscard]] v1::TradeNoteRecord note(const std::string& id) const {
    return record_in<v1::TradeNoteRecord>(world, id);
  }
  [[nodiscard]] v1::Event restate(const std::string& id, const boost::json::object& fields) const {
    v1::CorrectNote event;
    fill(event, {{"id", id},
                 {"cause", "typing error"},
                 {"corrections", note(id).corrections()},
                 {"licence", note(id).licence()}});
    event.set_weight_centicarats(note(id).weight_centicarats());
    event.set_mined_day(note(id).mined_day());
    *event.mutable_sources() = note(id).sources();
    return with(event, fields);
  }
  /// Returns the names of the warnings and concerns that BW sees before it signs the event.
  [[nodiscard]] std::string advice_on(const v1::Event& event) const {
    const prepare::UsualLookup usual = [](const std::string&) { return std::optional<prepare::Usual>(); };
    const auto advice = prepare::advise({.state = world.state(), .signer = {"BW", world.now()}, .usual = usual}, event);
    std::string names;
    for (const auto& warning : advice.warnings) names.append(warning.name).append(";");
    for (const auto& concern : advice.concerns.list) names.append(concern.code()).append(";");
    return names;
  }
  static v1::Event link_to(const std::string& number, const std::string& from) {
    return event_from({{"action", "export.note"}, {"number", number}, {"sources", draws({{from, kWeight}}, "note")}});
  }
  void export_all(const std::string& number) {
    by("BW", production(world, number, "EC"),
       event_from({{"action", "export.note"}, {"number", number}, {"sources", draws({{"P1", kWeight}}, "note")}}));
  }
  void buy(const std::string& id, const std::string& from) {
    by("BW",
       event_from(
           {{"action", "purchase.note"}, {"id", id}, {"licence", "L2"}, {"sources", draws({{from, 100}}, "note")}}));
  }
};

constexpr const char* kRestatedLicence = R"({"action":"correct.licence","id":"L1","cause":"x","kind":"mine",
                                             "holder":"M","area":"BW-A","until_date":"2007-12-31"})";

TEST_F(CorrectingMines, RevivingDrawsReleasedNotesAgain) {
  export_all(kNumber);
  by("BW", void_certificate(kNumber), R"({"action":"export.release","number":"BW-0000001"})");
  export_all("BW-0000002");
  refused("BW", undo("voiding"), Reason::SOURCE_OVERDRAWN);
  by("BW", ship("BW-0000002"), cancel_shipment(world, "BW-0000002"));
  EXPECT_EQ(note("P1").drawn_centicarats(), 0);
  by("BW", undo("voiding"));
  EXPECT_EQ(note("P1").drawn_centicarats(), kWeight);
}

TEST_F(CorrectingMines, TheNotesAddUpToTheCorrectedWeight) {
  export_all(kNumber);
  const v1::Event heavier = amend(kNumber, {{"carats", "10001"}});
  const v1::Event with_notes = with(heavier, {{"notes", draws({{"P1", kWeight + 100}}, "note")}});
  refused("BW", heavier, Reason::SOURCES_NOT_EQUAL);
  refused("BW", with_notes, Reason::SOURCE_OVERDRAWN);
  refused("BW", restate("P1", {{"cancel", true}}), Reason::SOURCE_OVERDRAWN);
  refused("BW", restate("P1", {{"carats", "9999.99"}}), Reason::SOURCE_OVERDRAWN);
  refused("ZA", restate("P1", {{"carats", "10001"}}), Reason::WRONG_PARTY);
  by("BW", restate("P1", {{"carats", "10001"}}), with_notes);
  EXPECT_EQ(note("P1").drawn_centicarats(), kWeight + 100);
}

TEST_F(CorrectingMines, NothingLeavesOrGrowsInAClosedArea) {
  by("BW", with(production(world, kNumber, "EC"), {{"zone", "BW-A"}}));
  accept(world, root("BW"), R"({"action":"area.close","zone":"BW-A","cause":"unrest"})");
  EXPECT_EQ(facts::assess_certificate(world.state(), world.now(), certificate(kNumber), {}).text,
            "A restriction currently applies to these goods.");
  refused("BW", with(kRestatedLicence, {{"area", "BW-B"}}), Reason::ZONE_NOT_ALLOWED);
  refused("BW", restate("P1", {{"licence", "L2"}}), Reason::ZONE_NOT_ALLOWED);
  refused("BW", restate("P1", {{"carats", "10001"}}), Reason::ZONE_NOT_ALLOWED);
  refused("BW", amend(kNumber, {{"zone", "BW-B"}}), Reason::ZONE_NOT_ALLOWED);
  by("BW", restate("P1", {{"carats", "9000"}}));
}

constexpr const char* kOtherMine =
    R"({"action":"licence.grant","id":"L3","kind":"mine","holder":"M","until_date":"2007-12-31"})";
constexpr const char* kOtherProduction =
    R"({"action":"production.note","id":"P3","licence":"L3","carats":"50000","mined_date":"2007-02-01"})";

TEST_F(CorrectingMines, AClosureFollowsPurchasesAndEarlierSpellings) {
  start_under_4();
  by("BW", with(kOtherMine, {{"area", "Tuli east"}}), with(kOtherMine, {{"id", "L2"}, {"kind", "buyer"}}),
     kOtherProduction, with(kOtherMine, {{"id", "L4"}}), with(kOtherProduction, {{"id", "P4"}, {"licence", "L4"}}),
     R"({"action":"purchase.note","id":"B1","licence":"L2","sources":[{"note":"P3","carats":"40000"}]})");
  accept(world, root("BW"), R"({"action":"area.close","zone":"BW-TULI-EAST","cause":"unrest"})");
  for (const char* number : {"BW-0000001", "BW-0000002", "BW-0000003"})
    by("BW", with(production(world, number, "EC"), {{"zone", "BW-B"}}));
  by("BW", link_to(kNumber, "B1"), link_to("BW-0000002", "B1"), ship("BW-0000002"));
  EXPECT_EQ(advice_on(ship(kNumber)), "area_closed;zone_differs;");

  upgrade();
  EXPECT_EQ(advice_on(ship(kNumber)), "trade_barred;zone_differs;");
  for (const v1::Event& event :
       {ship(kNumber), link_to("BW-0000003", "B1"), with(kOtherProduction, {{"id", "P5"}}),
        amend(kNumber, {{"zone", "BW-C"}}), amend(kNumber, {{"notes", draws({{"P4", kWeight}}, "note")}}),
        restate("B1", {{"sources", draws({{"P4", 4 * kWeight}}, "note")}}),
        with(production(world, "BW-0000004", "EC"), {{"zone", "TULI-EAST"}})})
    refused("BW", event, Reason::ZONE_NOT_ALLOWED);
  refused("BW", with(kOtherMine, {{"id", "L5"}, {"area", "bw-tuli"}}), Reason::FIELD_OUT_OF_RANGE);
  by("BW", link_to("BW-0000003", "P4"), ship("BW-0000003"),
     with(kRestatedLicence, {{"id", "L3"}, {"area", "BW-TULI-EAST"}}));
  accept(world, root("BW"), R"({"action":"area.open","zone":"TULI-EAST","cause":"peace"})");
  by("BW", ship(kNumber));
}

TEST_F(CorrectingMines, AClosureStillCoversItsDatesAfterTheAreaReopens) {
  const auto mined_on = [](const char* id, const char* date) {
    return with(kOtherProduction, {{"id", id}, {"mined_date", date}});
  };
  const auto left_on = [](const char* date) { return with(ship(kNumber), {{"ship_date", date}, {"late_cause", "x"}}); };
  start_under_4();
  by("BW", with(kOtherMine, {{"area", "BW-A"}}), kOtherProduction,
     with(production(world, kNumber, "EC"), {{"zone", "BW-B"}}), link_to(kNumber, "P3"));
  world.advance_days(1);
  accept(world, root("BW"), R"({"action":"area.close","zone":"BW-A","cause":"unrest"})");
  world.advance_days(1);
  const v1::Event late_issue = with(production(world, "BW-0000002", "EC"), {{"zone", "BW-A"}, {"late_cause", "x"}});
  world.advance_days(3);
  accept(world, root("BW"), R"({"action":"area.open","zone":"BW-A","cause":"peace"})");
  world.advance_days(3);
  by("BW", mined_on("P4", "2007-03-03"), with(late_issue, {{"number", "BW-0000003"}}));

  upgrade();
  for (const v1::Event& event : {late_issue, left_on("2007-03-03"), amend(kNumber, {{"ship_date", "2007-03-03"}}),
                                 mined_on("P5", "2007-03-05"), restate("P4", {{"carats", "50001"}})})
    refused("BW", event, Reason::ZONE_NOT_ALLOWED);
  EXPECT_TRUE(advice_on(link_to("BW-0000003", "P4")).contains("mined_in_closure"));
  by("BW", mined_on("P5", "2007-03-06"), mined_on("P6", "2007-03-01"), left_on("2007-03-06"));
  EXPECT_EQ(advice_on(restate("P5", {{"mined_date", "2007-03-03"}})), "mined_in_closure;");
  EXPECT_EQ(advice_on(restate("P5", {{"mined_date", "2007-03-01"}})), "");
  EXPECT_TRUE(advice_on(amend(kNumber, {{"ship_date", "2007-03-03"}})).contains("shipped_in_closure"));
  by("BW", with(kOtherMine, {{"id", "L9"}}));
  EXPECT_EQ(advice_on(with(kRestatedLicence, {{"id", "L9"}})), "area_has_closure;");
  EXPECT_EQ(advice_on(with(kRestatedLicence, {{"id", "L9"}, {"area", "BW-B"}})), "");
  by("BW", restate("P5", {{"mined_date", "2007-03-03"}}));
  by("BW", link_to("BW-0000003", "P5"));
  EXPECT_TRUE(advice_on(ship("BW-0000003")).contains("mined_in_closure"));
  by("BW", amend(kNumber, {{"ship_date", "2007-03-03"}}));
  EXPECT_TRUE(advice_on(lost(kNumber)).contains("shipped_in_closure"));
  by("BW", cancel_shipment(world, kNumber));
  EXPECT_EQ(missing(), "second_key:BW importer:EC");
}

TEST_F(CorrectingMines, AnAdmittedShipmentUnderAMeasureLastsAndOpensNoTrade) {
  by("BW", production(world, kNumber, "EC"), production(world, "BW-0000002", "EC"), ship(kNumber));
  embargo("BW");
  world.advance_days(4);
  for (const v1::Event& event : {amend("BW-0000002", {{"ship_date", "2007-03-03"}}),
                                 amend(kNumber, {{"ship_date", "2007-03-03"}, {"carats", "10001"}}),
                                 amend(kNumber, {{"ship_day", world.today()}})})
    refused("BW", event, Reason::EXPORTER_EMBARGOED);
  EXPECT_TRUE(advice_on(amend(kNumber, {{"ship_date", "2007-03-03"}})).contains("shipped_under_measure"));
  by("BW", amend(kNumber, {{"ship_date", "2007-03-03"}}));
  accept(world, sanctions(), lift("M-BW"));
  refused("BW", amend(kNumber, {{"carats", "10001"}}), Reason::EXPORTER_EMBARGOED);
  const World admitted = world;
  for (const v1::Event& event : {undo("shipment"), amend(kNumber, {{"ship_date", "2007-03-01"}})}) {
    by("BW", event);
    EXPECT_EQ(missing(), "second_key:BW importer:EC");
    world = admitted;
  }
  by("BW", lost(kNumber));
  EXPECT_TRUE(advice_on(undo("loss")).contains("shipped_under_measure"));
  by("BW", test::replace(world, "BW-0000003", kNumber, "EC"));
  EXPECT_TRUE(advice_on(lost("BW-0000003")).contains("shipped_under_measure"));
}

TEST_F(CorrectingMines, ABarredIssueDateIsAdmittedOnlyWithItsShipment) {
  embargo("BW");
  world.advance_days(6);
  accept(world, sanctions(), lift("M-BW"));
  by("BW", production(world, kNumber, "EC"));
  const boost::json::object dates{{"issue_date", "2007-03-03"}, {"expiry_date", "2007-04-03"}};
  refused("BW", amend(kNumber, dates), Reason::EXPORTER_EMBARGOED);
  by("BW", ship(kNumber));
  refused("BW", amend(kNumber, dates), Reason::EXPORTER_EMBARGOED);
  by("BW", with(amend(kNumber, dates), {{"ship_date", "2007-03-04"}}));
  refused("BW", amend(kNumber, {{"ship_day", world.today()}}), Reason::EXPORTER_EMBARGOED);
  EXPECT_TRUE(advice_on(lost(kNumber)).contains("shipped_under_measure"));
}

TEST_F(CorrectingMines, ACorrectionCanAdmitAClosedSourceButAddsNoCaratsFromIt) {
  by("BW", kOtherMine, kOtherProduction, restate("P1", {{"carats", "20000"}}),
     with(production(world, kNumber, "EC"), {{"zone", "BW-B"}}), link_to(kNumber, "P3"));
  buy("B1", "P3");
  accept(world, root("BW"), R"({"action":"area.close","zone":"BW-A","cause":"unrest"})");
  world.advance_days(1);
  const World closed = world;
  const boost::json::object true_notes{{"notes", draws({{"P1", kWeight}}, "note")}};
  for (const v1::Event& admission : {amend(kNumber, true_notes), restate("P3", {{"licence", "L1"}})}) {
    by("BW", admission);
    refused("BW", ship(kNumber), Reason::ZONE_NOT_ALLOWED);
    world = closed;
  }
  for (const v1::Event& more :
       {amend(kNumber, {{"carats", "10001"}, {"notes", draws({{"P1", kWeight + 100}}, "note")}}),
        restate("B1", {{"carats", "2"}, {"sources", draws({{"P1", 200}}, "note")}}),
        restate("P3", {{"licence", "L1"}, {"carats", "50001"}})})
    refused("BW", more, Reason::ZONE_NOT_ALLOWED);
  by("BW", restate("B1", {{"sources", draws({{"P1", 100}}, "note")}}), ship(kNumber));
  EXPECT_EQ(note("P1").drawn_centicarats(), 0) << "the purchase awaits a second key";

  world.advance_days(2);
  accept(world, root("BW"), R"({"action":"area.open","zone":"BW-A","cause":"peace"})");
  by("BW", amend(kNumber, true_notes));
  EXPECT_EQ(missing(), "second_key:BW importer:EC");
  accept(world, root("BW"), signature());
  by("EC", signature());
  EXPECT_TRUE(advice_on(lost(kNumber)).contains("shipped_in_closure"));
}

TEST_F(CorrectingMines, ClosingAnAreaThatNoRecordNamesCausesAWarning) {
  prepare::RepeatFinder finder([](const std::string& query) {
    return prepare::TableResponse{query.ends_with("zone=BW-A") ? R"({"rows":[{}]})" : R"({"rows":[]})"};
  });
  const auto closing = [&](const char* zone) {
    return finder.check(world.state(), {"BW", world.now()}, event_from({{"action", "area.close"}, {"zone", zone}}));
  };
  EXPECT_FALSE(closing("BW-A"));
  EXPECT_EQ(closing("BW-AA").value().name, "unknown_area");
}

TEST_F(CorrectingMines, NeitherALowerWeightNorReplacementsShedAMine) {
  by("BW", kOtherMine, kOtherProduction, production(world, kNumber, "EC"),
     with(link_to(kNumber, "P1"), {{"sources", draws({{"P1", kWeight - 100}, {"P3", 100}}, "note")}}), ship(kNumber));
  std::string number = kNumber;
  for (int next = 100; next < 200; ++next) {
    const std::string replacement = "BW-0000" + std::to_string(next);
    by("BW", lost(number), test::replace(world, replacement, number, "EC"));
    number = replacement;
  }
  const World replaced = world;
  by("BW", lost(number));
  refused("BW", test::replace(world, "BW-0000200", number, "EC"), Reason::RECORD_FULL);
  world = replaced;
  accept(world, root("BW"), R"({"action":"area.close","zone":"BW-A","cause":"unrest"})");
  refused("BW", amend(number, {{"carats", "1"}, {"notes", draws({{"P3", 100}}, "note")}}), Reason::ZONE_NOT_ALLOWED);
}

TEST_F(CorrectingMines, FollowingNotesEndsAtTheWorkLimit) {
  NoteDraws many;
  for (std::uint64_t count = 0; count < 2 * kEnvelopeWorkBytesMax / kRecordAccessBytes; ++count)
    many.Add()->set_note(std::to_string(count));
  EXPECT_EQ(mines_behind(Transaction(world.state()), many).error().reason, Reason::TOO_COSTLY);
}

TEST_F(CorrectingMines, ProductionCanBeEnteredAfterItsLicenceExpired) {
  start_under_4();
  const std::string last_day = format_date(world.today());
  by("BW", with(kOtherMine, {{"until_date", last_day}}));
  world.set_time(TimeMs{world.now().value + kDayMs});
  const v1::Event in_time = with(kOtherProduction, {{"mined_date", last_day}});
  refused("BW", in_time, Reason::WRONG_STATE);
  upgrade();
  const boost::json::object too_late{{"mined_date", format_date(world.today())}};
  refused("BW", with(kOtherProduction, too_late), Reason::WRONG_STATE);
  by("BW", in_time);
  refused("BW", restate("P3", too_late), Reason::WRONG_STATE);
  by("BW", restate("P3", {{"carats", "50001"}}));
}

TEST_F(CorrectingMines, DoubtfulNotesCauseWarningsBeforeSigning) {
  by("BW", with(production(world, kNumber, "EC"), {{"zone", "BW-B"}}), kOtherMine,
     R"({"action":"licence.revoke","id":"L1","cause":"fraud"})");
  EXPECT_EQ(advice_on(link_to(kNumber, "P1")), "zone_differs;revoked_source;");
  by("BW", link_to(kNumber, "P1"));
  EXPECT_EQ(advice_on(amend(kNumber, {{"zone", "BW-A"}})), "revoked_source;");
  EXPECT_TRUE(advice_on(void_certificate(kNumber)).contains("notes_stay_drawn"));
  EXPECT_EQ(advice_on(with(kOtherProduction, {{"mined_date", "2005-01-01"}})), "old_production;");
  by("BW", ship(kNumber));
  world.set_time(TimeMs{world.now().value + kDayMs});
  by("BW", with(kOtherProduction, {{"mined_date", format_date(world.today())}}));
  EXPECT_EQ(advice_on(amend(kNumber, {{"notes", draws({{"P3", kWeight}}, "note")}})), "mined_after_export;");
}

TEST_F(CorrectingMines, AReplacementLeavesAgainWithTheNoteOfTheLostCertificate) {
  const char* second = "BW-0000002";
  accept(world, root("BW"), with(R"({"action":"controls.require"})", {{"from_ms", world.now().value}}));
  export_all(kNumber);
  by("BW", ship(kNumber), lost(kNumber), replace(world, second, kNumber, "EC"));
  by("BW", undo("shipment", second));
  refused("BW", link_to(second, "P1"), Reason::EXISTS_ALREADY);
  by("BW", ship(second));
  by("BW", cancel_shipment(world, second));
  EXPECT_EQ(note("P1").drawn_centicarats(), 0);
}

TEST_F(CorrectingMines, ABuyerSignsAgainAndPurchasesFormNoCycle) {
  buy("B1", "P1");
  accept(world, trader("BW"), R"({"action":"purchase.sign","id":"B1"})");
  buy("B2", "B1");
  refused("BW", restate("B1", {{"sources", draws({{"B2", 100}}, "note")}}), Reason::CORRECTION_NOT_ALLOWED);
  by("BW", restate("B1", {{"carats", "2"}, {"sources", draws({{"P1", 200}}, "note")}}),
     restate("B2", {{"cancel", true}}));
  EXPECT_EQ(note("B1").signed_ms(), 0);
  EXPECT_EQ(note("B1").drawn_centicarats(), 0);
  EXPECT_EQ(note("P1").drawn_centicarats(), 200);
}

TEST_F(CorrectingMines, NothingIsDrawnFromANoteThatItsLicenceNoLongerCovers) {
  const World granted = world;
  for (const char* change : {R"({"cancel":true})", R"({"kind":"buyer"})", R"({"until_date":"2007-01-31"})"}) {
    world = granted;
    by("BW", with(kRestatedLicence, boost::json::parse(change).as_object()));
    refused("BW", R"({"action":"purchase.note","id":"B1","licence":"L2","sources":[{"note":"P1","carats":"1"}]})",
            Reason::WRONG_STATE);
    by("BW", with(kRestatedLicence, {{"revive", true}, {"corrections", 1}, {"until_date", "2007-02-01"}}));
    buy("B1", "P1");
  }
}

TEST_F(CorrectingMines, ACancelledLicenceCoversNoFurtherCarats) {
  by("BW", with(kRestatedLicence, {{"cancel", true}}));
  refused("BW", restate("P1", {{"carats", "10001"}}), Reason::WRONG_STATE);
  world.advance_days(31);
  by("BW", with(kRestatedLicence, {{"revive", true}, {"corrections", 1}}));
  EXPECT_TRUE(record_in<v1::LicenceRecord>(world, "L1").cancelled());
  accept(world, root("BW"), sign_correction(correction_named(world, "L1-L2")));
  EXPECT_FALSE(record_in<v1::LicenceRecord>(world, "L1").cancelled());
}

}  // namespace
}  // namespace kimberlite::ledger
