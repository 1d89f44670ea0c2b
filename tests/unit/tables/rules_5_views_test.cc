// Tests against the real rules how write-offs, added stock, bans and administrators reach the tables.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <cstdint>
#include <string>
#include <vector>

#include "node/access/reader.h"
#include "node/tables/stock/readable_stock.h"
#include "proto/base/civil_time.h"
#include "tests/unit/rules_4/partial_world.h"
#include "tests/unit/rules_4/rules_4_world.h"
#include "tests/unit/rules_5/correction_events.h"
#include "tests/unit/tables/ledger_with_tables.h"

namespace kimberlite::tables {
namespace {

using namespace kimberlite::test;

/// A ledger on 2007-01-11 without opening stock, on which the 10,000 carats of kNumber are on their way to EC.
class Rules5Views : public testing::Test {
 protected:
  using Lines = std::vector<std::string>;

  explicit Rules5Views(std::uint32_t rules = 5) : played_(bare_genesis(rules)) {
    played_.advance_days(10);
    accept(world_, office_key("BW"), production(world_, kNumber, "EC"), ship(kNumber));
  }

  static v1::Genesis bare_genesis(std::uint32_t rules) {
    v1::Genesis genesis = small_genesis(rules);
    genesis.clear_lots();
    return genesis;
  }

  Lines rows(const std::string& query) { return played_.rows(query); }
  void sign(const AnyEvent& event) { accept(world_, office_key("EC"), event); }
  void receive(const boost::json::object& fields = {}) { sign(with(ledger::confirm_alone(kNumber, "EC"), fields)); }
  void polish(const std::string& id, const std::string& source, const char* carats, bool is_allocated = false) {
    sign(with(R"({"action":"stock.write_off","kind":"polished"})",
              {{"id", id},
               {"carats", carats},
               {"write_off_date", format_date(world_.today())},
               {"trader", default_trader("EC")},
               {"allocated", is_allocated},
               {"sources", boost::json::array{boost::json::object{{"number", source}, {"carats", carats}}}}}));
  }
  void add_angolan_lot() {
    ledger::adopt_event(world_, {{"action", "stock.add"},
                                 {"motion", "MO-1"},
                                 {"lot", "ADDED"},
                                 {"holder", "EC"},
                                 {"carats", "5000.00"},
                                 {"origins", boost::json::array{"AO"}},
                                 {"cause", "found"}});
    accept(world_, root("EC"), ledger::proposed_in(world_, "MO-1"));
  }

  /// Returns the holder, origins and open lots, and the received, re-exported, written-off and remaining carats.
  Lines balances() {
    for (const std::string table : {"stock_lots", "stock", "stock_sums", "stock_totals"})
      EXPECT_THAT(rows("SELECT * FROM " + table),
                  testing::UnorderedElementsAreArray(rows("SELECT * FROM " + table + "_counted")));
    return rows(
        "SELECT participant, origins, lots, received_centicarats / 100, reexported_centicarats / 100, "
        "written_off_centicarats / 100, left_centicarats / 100 FROM stock_balances ORDER BY 1, 2");
  }
  Lines anomalies() {
    return rows("SELECT indicator, value, detail FROM anomalies_without_values WHERE indicator > 'A31' ORDER BY 1");
  }

  LedgerWithTables played_;
  World& world_ = played_.world;
};

class ViewsBeforeRules5 : public Rules5Views {
 protected:
  ViewsBeforeRules5() : Rules5Views(4) {}
};

TEST_F(Rules5Views, BalancesKeepExhaustedLotsAndFollowUndosAndCorrections) {
  played_.advance_days(3);
  receive({{"receipt_date", "2007-01-13"}, {"late_cause", "a weekend"}});
  EXPECT_EQ(rows("SELECT received_date, upper_bound FROM stock, stock_balances"), Lines{"2007-01-13 0"});
  sign(reexport(world_, "EC-0000001", "IN", {{kNumber, 300'000}}, "BW"));
  polish("EC-1", kNumber, "7000.00");
  EXPECT_EQ(balances(), Lines{"EC BW 0 10000 3000 7000 0"});
  EXPECT_EQ(rows("SELECT 1 FROM stock UNION ALL SELECT 1 FROM stock_totals"), Lines{});

  played_.advance_days(100);
  sign(R"({"action":"correct.write_off","id":"EC-1","cause":"entered twice"})");
  EXPECT_EQ(rows("SELECT DISTINCT participant, duty, page FROM office_today WHERE record = 'correction'"),
            Lines{"EC correction to sign /correct?id=EC-1-W1"});
  EXPECT_EQ(balances(), Lines{"EC BW 0 10000 3000 7000 0"});
  accept(world_, root("EC"), sign_correction(correction_named(world_, "EC-1-W1")));
  EXPECT_EQ(balances(), Lines{"EC BW 1 10000 3000 0 7000"});
  EXPECT_EQ(rows("SELECT origins, sources, cancelled FROM written_off"), Lines{"BW BW-0000001:7000.00 1"});
  EXPECT_EQ(rows("SELECT weight_centicarats, undone_centicarats FROM written_off"), Lines{"0 700000"});
  EXPECT_EQ(anomalies(), (Lines{"A37 100 EC-1-W1 by EC", "A46 7000.00 EC-1-W1 undid a write-off",
                                "A47 7000.00 BW-0000001: returned to stock"}));

  sign(amend_receipt(world_, kNumber, {{"carats", "9000.00"}}));
  accept(world_, root("EC"), sign_correction(latest_correction(world_, kNumber)));
  EXPECT_EQ(balances(), Lines{"EC BW 1 9000 3000 0 6000"});
}

TEST_F(Rules5Views, AWriteOffFollowsTheCorrectedOriginOfItsSource) {
  receive();
  polish("EC-1", kNumber, "1.00");
  Database database = Database::open(played_.file(), Database::Mode::kWrite).value();
  ASSERT_TRUE(database.run("UPDATE certificates_origins SET value = 'NA'; UPDATE certificates SET corrections = 1"));
  const access::Reader owner{access::AccessScope::kOwnParcels, "EC", default_trader("EC")};
  EXPECT_EQ(rows("SELECT origins FROM written_off"), Lines{"NA"});
  EXPECT_EQ(played_.served_column(owner, "written_off?mined_in=NA", "origins"), Lines{"NA"});
}

TEST_F(Rules5Views, UnusedStockIsReportedUntilItIsWrittenOff) {
  receive();
  add_angolan_lot();
  const std::string added = "A45 5000.00 ADDED: declared stock, added by motion MO-1 on 2007-01-21";
  EXPECT_EQ(rows("SELECT received_date, motion FROM stock WHERE source = 'ADDED'"), Lines{"2007-01-21 MO-1"});
  played_.advance_days(670);
  accept(world_, office_key("EC"), reexport(world_, "EC-0000001", "IN", {{kNumber, 100'000}}, "BW"),
         ship("EC-0000001"));
  EXPECT_EQ(anomalies(), Lines{added});
  played_.advance_days(70);
  EXPECT_EQ(anomalies(),
            (Lines{"A43 100.00 14000.00 carats unused for over a year, 1000.00 re-exported in twelve months", added}));
  polish("EC-1", "ADDED", "4500.00");
  EXPECT_EQ(anomalies(), Lines{added});
  EXPECT_EQ(balances(), (Lines{"EC AO 1 5000 0 4500 500", "EC BW 1 10000 1000 0 9000"}));
}

TEST_F(Rules5Views, ATraderReadsItsOwnStockWithoutAllocatedSources) {
  receive();
  add_angolan_lot();
  polish("EC-1", kNumber, "1.00");
  polish("EC-2", "ADDED", "2.00", true);
  const access::Reader owner{access::AccessScope::kOwnParcels, "EC", default_trader("EC")};
  EXPECT_EQ(played_.served_column(owner, "stock_balances", "written_off_centicarats"), Lines{"100"});
  EXPECT_EQ(played_.served_column(owner, "written_off?order=id", "sources"), (Lines{"BW-0000001:1.00", ""}));
  EXPECT_EQ(played_.served_column(owner, "event_stock_write_off_sources", "number"), Lines{});
  const auto named = world_.state().get("write-off/EC-1");
  const auto allocated = world_.state().get("write-off/EC-2");
  EXPECT_TRUE(access::may_read_record(owner, "write-off/EC-1", named));
  EXPECT_FALSE(access::may_read_record(owner, "write-off/EC-2", allocated));
  EXPECT_FALSE(access::redacted_record(owner, "write-off/EC-2", allocated).value().value().contains("ADDED"));
  for (const access::Reader& other :
       {access::Reader{owner.scope, "BW", default_trader("BW")}, access::Reader{owner.scope, "EC", "RIVAL"},
        access::Reader{owner.scope, "IN", owner.trader}}) {
    for (const char* table : {"stock_balances", "written_off"})
      EXPECT_EQ(played_.served_column(other, table, "participant"), Lines{});
    EXPECT_FALSE(access::redacted_record(other, "write-off/EC-1", named));
  }
}

TEST_F(Rules5Views, OnlyAnExceptionToABanIsAnAnomaly) {
  receive();
  accept(world_, root("EC"),
         R"({"action":"ban.impose","origin":"BW","instrument":"Act 1","start_date":"2007-01-02",
             "allows_exceptions":true})");
  EXPECT_EQ(anomalies(), Lines{});
  accept(world_, office_key("BW"), production(world_, "BW-0000002", "EC"), ship("BW-0000002"));
  sign(with(ledger::confirm_alone("BW-0000002", "EC"), {{"ban_exception", "old stock"}}));
  EXPECT_EQ(anomalies(), Lines{"A44 10000.00 EC accepted the goods despite its ban on BW"});
  sign(undo_step(world_, "BW-0000002", "receipt"));
  EXPECT_EQ(anomalies(), Lines{});
  EXPECT_EQ(balances(), Lines{"EC BW 1 10000 0 0 10000"});
}

TEST_F(Rules5Views, UnreportedSealsAndAHundredthOfACaratAreNoDiscrepancy) {
  accept(world_, office_key("BW"), production(world_, "BW-0000002", "EC", 10), ship("BW-0000002"));
  accept(world_, trader("EC"),
         with(acknowledge("BW-0000002", 9), {{"seals_intact", false}, {"seals_unreported", true}}));
  EXPECT_EQ(anomalies(), Lines{});
  accept(world_, trader("EC"), with(acknowledge("BW-0000002", 8), {{"seals_intact", false}}));
  EXPECT_EQ(anomalies(), (Lines{"A32 1 ", "A33 -20.00 importer 0.08 declared 0.10"}));
  sign(with(hold(kNumber), {{"counted_parcels", 2}, {"seal_condition", "broken"}}));
  EXPECT_EQ(rows("SELECT measured_centicarats IS NULL, counted_parcels, seal_condition FROM history "
                 "WHERE event = 'receipt.hold'"),
            Lines{"1 2 broken"});
}

TEST_F(Rules5Views, TheOtherSideIsAskedToCloseReturningGoods) {
  accept(world_, office_key("EC"), refuse(kNumber), technical_issue(kNumber, "EC-T000001"), close_certificate(kNumber));
  EXPECT_EQ(rows("SELECT participant FROM certificate_duties WHERE duty_id = 'to_close'"), Lines{"BW"});
  accept(world_, office_key("BW"), close_certificate(kNumber));
  EXPECT_EQ(rows("SELECT duty FROM certificate_duties"), Lines{});
}

TEST_F(Rules5Views, ANumberIsFoundWithOtherLeadingZeros) {
  const access::Reader member{access::AccessScope::kEverything};
  EXPECT_EQ(played_.served_column(member, "search?text=BW-00000001", "number"), Lines{kNumber});
  EXPECT_EQ(played_.served_column({}, "check?number=BW-00000001", "state"), Lines{"shipped"});
}

TEST_F(Rules5Views, APendingOfficeKeyIsNoOfficeAndEndsWithTheRootKey) {
  const Signer administrator = ledger::fresh_key("BW", "administrator");
  const Signer recovery = ledger::fresh_key("BW", "recovery");
  accept(world_, root("BW"), with(R"({"action":"key.seal"})", {{"next_digest", ledger::recovery_digest(recovery)}}),
         with(R"({"action":"key.register","kind":"administrator","holder":"BW-ADMIN"})",
              {{"public_key", administrator.public_key().hex()}}));
  played_.advance_days(31);
  accept(world_, administrator, register_office("BW", "BW-PORT"));
  const access::Reader reader{access::AccessScope::kOwnKeys, "BW"};
  EXPECT_EQ(played_.served_column(reader, "today", "duty"), Lines{"office key to approve"});
  EXPECT_EQ(rows("SELECT 1 FROM issuing_keys WHERE body = 'BW-PORT' UNION ALL SELECT 2 FROM current_offices "
                 "WHERE office = 'BW-PORT' UNION ALL SELECT 3 FROM office_today WHERE remarks = 'BW-PORT'"),
            Lines{});
  accept(world_, recovery, with(R"({"action":"key.replace"})", {{"next_digest", digest_of('a')}}));
  EXPECT_EQ(rows("SELECT status FROM key_status WHERE holder IN ('BW-ADMIN', 'BW-PORT')"),
            (Lines{"revoked", "revoked"}));
  EXPECT_EQ(rows("SELECT 1 FROM duty_approve_office_key"), Lines{});
}

TEST_F(Rules5Views, ANewNestedFieldDoesNotMoveReleasedColumns) {
  EXPECT_THAT(rows("SELECT group_concat(name) FROM pragma_table_info('certificates')").at(0),
              testing::HasSubstr("acknowledgement_at,unchecked"));
}

TEST_F(ViewsBeforeRules5, StockIsAnUpperBound) {
  receive();
  EXPECT_EQ(rows("SELECT upper_bound FROM stock_balances"), Lines{"1"});
}

TEST(ReadableStock, NamesAllocationsAndShortensLongListsOfSources) {
  QueryResult result;
  result.columns = {"sources", "allocated"};
  result.rows.emplace_back(2);
  result.rows[0][0].text = "A:1.00; B:1.00; C:1.00; D:1.00";
  result.rows[0][1].text = "1";
  const auto row = with_readable_stock("written_off", result).rows.at(0);
  EXPECT_EQ(row[0].text, "4 lots (see write_offs_sources)");
  EXPECT_EQ(row[1].text, "allocated, not tracked");
}

}  // namespace
}  // namespace kimberlite::tables
