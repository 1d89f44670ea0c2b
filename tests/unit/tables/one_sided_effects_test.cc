// Tests indicator A47 against the real rules: each way in which one office can return carats to stock or remove a
// restricted origin, and the honest corrections that resemble it.
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <cstdint>
#include <string>
#include <vector>

#include "node/access/reader.h"
#include "proto/rules_features.h"
#include "tests/unit/rules_4/partial_world.h"
#include "tests/unit/rules_5/correction_events.h"
#include "tests/unit/tables/ledger_with_tables.h"

namespace kimberlite::tables {
namespace {

using namespace kimberlite::test;

/// EC has recorded 10,000 carats each from AO and RU. They and NA are not connected.
class OneSidedEffects : public testing::Test {
 protected:
  using Lines = std::vector<std::string>;
  static constexpr const char* kAngolan = "AO-0000001-EC";
  static constexpr const char* kRussian = "RU-0000001-EC";
  static constexpr const char* kExport = "EC-0000001";

  explicit OneSidedEffects(std::uint32_t rules = kNewestRulesVersion) : played_(partial_genesis(rules)) {
    played_.advance_days(10);
    record("AO-0000001");
    record("RU-0000001");
  }
  static v1::Genesis partial_genesis(std::uint32_t rules) {
    v1::Genesis genesis = small_genesis(rules);
    ledger::add_unconnected_participants(genesis);
    return genesis;
  }
  static boost::json::array only(const char* source, const char* carats) {
    return boost::json::array{boost::json::object{{"number", source}, {"carats", carats}}};
  }

  void sign(const AnyEvent& event) { accept(world_, office_key("EC"), event); }
  void record(const std::string& number) {
    sign(ledger::record_printed(world_, number, "EC"));
    sign(ledger::confirm_alone(number + "-EC", "EC"));
  }
  void embargo(const char* origin) {
    accept(world_, sanctions(), impose("M-1", origin, v1::MEASURE_KIND_EMBARGO_ORIGIN, "UNSC"));
  }
  void ban_russian_goods() {
    accept(world_, root("IN"), R"({"action":"ban.impose","origin":"RU","instrument":"Act"})");
  }
  /// Ships 2,000 carats.
  void ship_to(const char* importer, const std::string& source = kAngolan) {
    sign(with(reexport(world_, kExport, importer, {{source, 200'000}}, source.substr(0, 2)),
              {{"importer_trader", nullptr}}));
    sign(ship(kExport));
  }
  void deliver(const char* source = kAngolan) {
    ship_to("NA", source);
    sign(ledger::record_receipt(world_, kExport, 200'000));
  }
  void restate(const char* carats, const char* source = kAngolan, const char* number = kExport) {
    const bool is_received = world_.state().certificate(number).received_ms() != 0;
    sign(amend_certificate(world_, number,
                           {{"carats", carats}, {"sources", only(source, carats)}, {"with_receipt", is_received}}));
  }
  void write_off(const char* id, const char* source, const char* carats, const char* kind = "polished") {
    played_.advance_days(1);
    sign(with(R"({"action":"stock.write_off"})", {{"id", id},
                                                  {"kind", kind},
                                                  {"carats", carats},
                                                  {"write_off_date", "2007-01-11"},
                                                  {"sources", only(source, carats)}}));
  }
  void undo_write_off(const char* id) {
    played_.advance_days(1);
    sign(with(R"({"action":"correct.write_off","cause":"a mistake"})", {{"id", id}}));
  }
  Lines found() { return played_.rows("SELECT subject, quantity, value FROM a47 ORDER BY 1, 2"); }
  Lines observed(const std::string& target, const std::string& column) {
    return played_.served_column({access::AccessScope::kWithoutDollars}, target, column);
  }

  LedgerWithTables played_;
  World& world_ = played_.world;
};

class OneSidedEffectsOfRules4 : public OneSidedEffects {
 protected:
  OneSidedEffectsOfRules4() : OneSidedEffects(4) {}
};

TEST_F(OneSidedEffects, SmallStepsAddUpAndTypingErrorsStayQuiet) {
  deliver();
  record("AO-0000002");
  sign(amend_certificate(world_, kExport, {{"usd", "5.00"}}));
  restate("2000", "AO-0000002-EC");
  restate("1940");
  EXPECT_EQ(found(), Lines{});
  restate("1880");
  EXPECT_EQ(found(), Lines{"EC-0000001 returned_carats 120.00"});
  for (const char* table : {"a47", "anomalies?indicator=A47&party=EC"})
    EXPECT_EQ(observed(table, "value"), Lines{"120.00"});
  restate("2000");
  EXPECT_EQ(found(), Lines{});
}

TEST_F(OneSidedEffects, AnExchangedSourceCountsOnce) {
  deliver();
  sign(amend_certificate(world_, kExport,
                         {{"sources", only(kRussian, "2000")}, {"origins", boost::json::array{"AO", "RU"}}}));
  EXPECT_EQ(found(), Lines{"EC-0000001 returned_carats 2000.00"});
  ban_russian_goods();
  EXPECT_EQ(found(), Lines{"EC-0000001 lost_origin_carats 2000.00"});
}

TEST_F(OneSidedEffects, ARaisedExportDrainsRestrictedStock) {
  deliver(kRussian);
  restate("2300", kRussian);
  EXPECT_EQ(found(), Lines{});
  ban_russian_goods();
  EXPECT_EQ(found(), Lines{"EC-0000001 lost_origin_carats 300.00"});
}

TEST_F(OneSidedEffects, AnUndoneShipmentCountsWhenItIsVoided) {
  deliver();
  for (const char* step : {"receipt", "shipment"}) sign(undo_step(world_, kExport, step));
  EXPECT_EQ(found(), Lines{});
  sign(void_certificate(kExport));
  EXPECT_EQ(found(), Lines{"EC-0000001 returned_carats 2000.00"});
}

TEST_F(OneSidedEffects, AReplacementKeepsTheSum) {
  ship_to("NA");
  restate("1940");
  sign(lost(kExport));
  sign(
      replace(world_.today(), "EC-0000002", kExport, "NA", 194'000, world_.state().certificate(kExport).value_cents()));
  EXPECT_EQ(found(), Lines{});
  restate("1880", kAngolan, "EC-0000002");
  EXPECT_EQ(found(), Lines{"EC-0000002 returned_carats 120.00"});
}

TEST_F(OneSidedEffects, AConnectedImporterIsTheSecondGovernment) {
  ship_to("IN");
  restate("200");
  EXPECT_EQ(found(), Lines{});
  accept(world_, office_key("IN"), ledger::confirm_alone(kExport, "IN", 20'000));
  EXPECT_EQ(found(), Lines{});
}

TEST_F(OneSidedEffects, ALoweredReceiptCountsUntilBothGovernmentsSign) {
  accept(world_, office_key("BW"), production(world_, kNumber, "EC"), ship(kNumber));
  sign(ledger::confirm_alone(kNumber, "EC"));
  sign(amend_receipt(world_, kNumber, {{"carats", "9000"}}));
  embargo("BW");
  accept(world_, office_key("BW"), amend_certificate(world_, kNumber, {{"carats", "9000"}}));
  EXPECT_EQ(found(), Lines{"BW-0000001 lost_origin_carats 1000.00"});
  sign(sign_correction(latest_correction(world_, kNumber)));
  EXPECT_EQ(found(), Lines{});
}

TEST_F(OneSidedEffects, ACancelledImportCountsUnlessItsOriginIsRecordedAgain) {
  ban_russian_goods();
  record("AO-0000002");
  sign(cancel_shipment(world_, kRussian));
  EXPECT_EQ(found(), Lines{"RU-0000001-EC lost_origin_carats 10000.00"});
  record("RU-0000010");
  EXPECT_EQ(found(), Lines{});
}

TEST_F(OneSidedEffects, ASecondKeyIsNoSecondGovernment) {
  sign(amend_certificate(world_, kRussian, {{"origins", boost::json::array{"AO"}}}));
  accept(world_, root("EC"), sign_correction(latest_correction(world_, kRussian)));
  EXPECT_EQ(found(), Lines{});
  embargo("RU");
  EXPECT_EQ(found(), Lines{"RU-0000001-EC lost_origin_carats 10000.00"});
}

TEST_F(OneSidedEffects, WriteOffsAddUpFromAYearBeforeAnEmbargo) {
  write_off("EC-1", "OPEN-EC-ZA", "5000");
  played_.advance_days(400);
  write_off("EC-2", "OPEN-EC-ZA", "60");
  embargo("ZA");
  EXPECT_EQ(found(), Lines{});
  write_off("EC-3", "OPEN-EC-ZA", "60", "never_there");
  EXPECT_EQ(found(), Lines{"EC lost_origin_carats 120.00"});
}

TEST_F(OneSidedEffects, PolishingThatOthersBanIsOneQuietItem) {
  ban_russian_goods();
  record("RU-0000002");
  write_off("EC-1", kRussian, "3000");
  write_off("EC-2", "RU-0000002-EC", "3000");
  EXPECT_EQ(observed("anomalies?indicator=A47&overview=1", "level"), Lines{"watch"});
  embargo("RU");
  EXPECT_EQ(observed("anomalies?indicator=A47&overview=1", "level"), (Lines{"ask", "ask"}));
}

TEST_F(OneSidedEffects, UndoneWriteOffsAddUpUntilTheyAreEnteredAgain) {
  for (const char* id : {"EC-1", "EC-2", "EC-3"}) write_off(id, kAngolan, "60");
  for (const char* id : {"EC-1", "EC-2"}) undo_write_off(id);
  EXPECT_EQ(found(), Lines{"AO-0000001-EC returned_carats 120.00"});
  write_off("EC-4", kAngolan, "120");
  EXPECT_EQ(found(), Lines{});
}

TEST_F(OneSidedEffectsOfRules4, AmendmentsVoidingsAndReturnsOnPaperCount) {
  ban_russian_goods();
  sign(ledger::amend_record(world_, kRussian, 900'000));
  sign(ledger::confirm_alone(kRussian, "EC", 800'000));
  EXPECT_EQ(found(), Lines{"RU-0000001-EC lost_origin_carats 2000.00"});
  sign(ledger::void_record(kRussian));
  ship_to("NA");
  accept(world_, office_key("EC"), refuse(kExport), technical_issue(kExport, "NA-T000001"),
         technical_close(kExport, "NA-T000001"));
  EXPECT_EQ(found(), (Lines{"EC-0000001 returned_carats 2000.00", "RU-0000001-EC lost_origin_carats 10000.00"}));
  EXPECT_EQ(played_.rows("SELECT indicator FROM indicators WHERE applies AND indicator > 'A33'"),
            (Lines{"A34", "A35", "A42", "A47"}));
}

}  // namespace
}  // namespace kimberlite::tables
