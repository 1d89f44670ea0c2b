// Tests the stock, totals and tasks of a participant that returns to paper and comes back, against the real rules.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <string>
#include <vector>

#include "node/access/reader.h"
#include "tests/unit/rules_4/partial_world.h"
#include "tests/unit/rules_5/correction_events.h"
#include "tests/unit/tables/ledger_with_tables.h"

namespace kimberlite::tables {
namespace {

using namespace kimberlite::test;

/// AE has received 10,000 ct from BW in January 2007, and has a lot of 1,000,000 ct.
class LeaverViews : public testing::Test {
 protected:
  using Lines = std::vector<std::string>;

  LeaverViews() {
    played_.advance_days(10);
    send_to_leaver(kNumber);
    accept(world_, office_key("AE"), ledger::confirm_alone(kNumber, "AE"));
  }

  void send_to_leaver(const std::string& number) {
    accept(world_, office_key("BW"), production(world_, number, "AE"), ship(number));
  }
  void issue_from_stock(const std::string& number) {
    accept(world_, office_key("AE"), reexport(world_, number, "EC", {{kNumber, 100'000}}, "BW"));
  }
  void record_paper(const std::string& number, const char* issue_date) {
    accept(world_, office_key("EC"),
           with(ledger::record_printed(world_, number, "EC"),
                {{"issue_date", issue_date}, {"expiry_day", world_.today() + 9}}));
  }
  void come_back() {
    const boost::json::object lot{{"lot", "BACK-AE"}, {"origin", "BW"}, {"carats", "700.00"}};
    ledger::reconnect(world_, "AE", {{"stock", boost::json::array(1, lot)}});
  }
  Lines tasks() {
    return played_.rows(
        "SELECT participant, duty_id, about FROM today WHERE (about LIKE 'AE-0%' OR about LIKE 'BW-0%') ORDER BY 3, 1");
  }

  LedgerWithTables played_{small_genesis(6)};
  World& world_ = played_.world;
};

TEST_F(LeaverViews, StockClosesAndNothingCountsTwice) {
  issue_from_stock("AE-0000001");
  ledger::return_to_paper(world_, "AE");
  EXPECT_EQ(played_.rows("SELECT source FROM stock WHERE participant = 'AE'"), Lines{});
  come_back();
  EXPECT_EQ(played_.rows("SELECT origins, received_centicarats, reexported_centicarats, closed_centicarats, "
                         "left_centicarats FROM stock_balances WHERE participant = 'AE' ORDER BY 1, 2"),
            (Lines{"BW 70000 0 0 70000", "BW 1000000 100000 900000 0", "unknown 100000000 0 100000000 0"}));
  EXPECT_EQ(
      played_.served_column({access::AccessScope::kWithoutDollars}, "closed_stock?origin=BW", "declared_centicarats"),
      Lines{"70000"});
  EXPECT_EQ(played_.rows("SELECT * FROM stock_lots ORDER BY 2"),
            played_.rows("SELECT * FROM stock_lots_counted ORDER BY 2"));
  // The closed receipt does not ask to be compared with the new lot.
  EXPECT_EQ(tasks(), Lines{"AE to_ship AE-0000001"});
}

TEST_F(LeaverViews, GoodsThatLeftOnPaperAreNotClosedStock) {
  issue_from_stock("AE-0000001");
  ledger::return_to_paper(world_, "AE");
  accept(world_, office_key("EC"),
         with(ledger::record_printed(world_, "AE-0000001", "EC", 100'000),
              {{"origins", boost::json::array(1, "BW")}, {"duplicate_cause", "not shipped"}}),
         ledger::confirm_alone("AE-0000001-EC", "EC", 100'000));
  EXPECT_EQ(played_.rows("SELECT closed_centicarats FROM closed_stock WHERE origin = 'BW'"), Lines{"900000"});
  EXPECT_EQ(tasks(), Lines{});
}

TEST_F(LeaverViews, ItIsToldOfTheMotionAndSeesItsKeysSuspended) {
  accept(world_, root("BW"), ledger::motion_for(world_, ledger::listing_of(world_, "AE"), 24));
  EXPECT_EQ(played_.rows("SELECT participant, remarks FROM today WHERE duty_id = 'motion_about_you'"),
            Lines{"AE return_to_paper:AE"});
  played_.advance_days(1);
  ledger::return_to_paper(world_, "AE");
  EXPECT_EQ(played_.rows("SELECT DISTINCT kind FROM key_status WHERE status = 'suspended' ORDER BY 1"),
            (Lines{"body", "trader"}));
}

TEST_F(LeaverViews, PartnersGetOnlyTheTasksThatTheyCanDo) {
  send_to_leaver("BW-0000002");
  send_to_leaver("BW-0000003");
  accept(world_, office_key("AE"), ledger::confirm_alone("BW-0000003", "AE", kWeight / 2));
  for (const char* number : {"AE-0000001", "AE-0000002", "AE-0000003"}) issue_from_stock(number);
  accept(world_, office_key("AE"), ship("AE-0000002"), ship("AE-0000003"));
  accept(world_, office_key("EC"), refuse("AE-0000003"), technical_issue("AE-0000003", "EC-T000001"));
  ledger::return_to_paper(world_, "AE");
  EXPECT_EQ(tasks(),
            (Lines{"EC to_arrive AE-0000002", "EC to_take_back AE-0000003", "BW confirmation_to_request BW-0000002"}));
}

TEST_F(LeaverViews, ItsProposalsLapseAndOthersNeedAMotion) {
  issue_from_stock("AE-0000001");
  accept(world_, office_key("AE"), ship("AE-0000001"));
  accept(world_, office_key("EC"), ledger::confirm_alone("AE-0000001", "EC", 100'000));
  accept(world_, office_key("AE"), amend_certificate(world_, "AE-0000001", {{"usd", "5.00"}}));
  accept(world_, office_key("BW"), amend_certificate(world_, kNumber, {{"usd", "5.00"}}));
  EXPECT_EQ(tasks(), (Lines{"EC correction_to_sign AE-0000001-C1", "AE correction_to_sign BW-0000001-C1"}));
  ledger::return_to_paper(world_, "AE");
  EXPECT_EQ(tasks(), (Lines{"AE correction_lapsed AE-0000001-C1", "BW correction_needs_motion BW-0000001-C1"}));
}

TEST_F(LeaverViews, OnlyTheQuartersOfItsAbsenceArePartial) {
  const auto spans = [&] { return played_.rows("SELECT first_partial, last_partial FROM partial_quarters"); };
  played_.advance_days(160);
  ledger::return_to_paper(world_, "AE");
  EXPECT_EQ(spans(), Lines{"2007Q3 9999Q4"});
  record_paper("AE-0000007", "2007-06-25");
  EXPECT_EQ(spans(), Lines{"2007Q2 9999Q4"});
  come_back();
  played_.advance_days(90);
  accept(world_, office_key("AE"), reexport(world_, "AE-0000001", "EC", {{"BACK-AE", 100}}, "BW"), ship("AE-0000001"));
  EXPECT_EQ(played_.rows("SELECT quarter, coverage FROM flows WHERE participant = 'AE' ORDER BY 1"),
            (Lines{"2007Q1 ", "2007Q2 partial", "2007Q4 "}));
  EXPECT_THAT(played_.rows("SELECT incomplete FROM summary WHERE participant = 'AE'"),
              testing::ElementsAre(testing::HasSubstr("trade")));
}

}  // namespace
}  // namespace kimberlite::tables
