// Tests corrections of licences and notes, and that no correction spends a note twice.
#include <gtest/gtest.h>

#include <string>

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
  refused("BW", with(kRestatedLicence, {{"area", "BW-B"}}), Reason::ZONE_NOT_ALLOWED);
  refused("BW", restate("P1", {{"licence", "L2"}}), Reason::ZONE_NOT_ALLOWED);
  refused("BW", restate("P1", {{"carats", "10001"}}), Reason::ZONE_NOT_ALLOWED);
  refused("BW", amend(kNumber, {{"zone", "BW-B"}}), Reason::ZONE_NOT_ALLOWED);
  by("BW", restate("P1", {{"carats", "9000"}}));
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
