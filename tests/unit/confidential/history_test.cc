// Tests the totals of goods that are dated before their importer's first provable quarter, 2007Q1.
#include <gtest/gtest.h>

#include <cstdint>
#include <string>

#include "tests/unit/confidential/confidential_world.h"
#include "tests/unit/confidential/signed_corrections.h"

namespace kimberlite::ledger {
namespace {

using namespace kimberlite::test;

class UnbookedHistory : public testing::Test {
 protected:
  static constexpr const char* kOld = "AO-0000001-EC";

  static World world_in_january(std::uint32_t rules) {
    v1::Genesis genesis = small_genesis(rules);
    add_unconnected_participants(genesis);
    make_confidential(genesis);
    genesis.set_rules(rules);
    World world(genesis);
    go_to(world, "2007-01-11");
    return world;
  }

  /// EC receives half of the goods, for 900 cents.
  void receive(const char* day, const std::string& number = "AO-0000001") {
    accept(
        world_, office_key("EC"),
        with(record_printed(world_, number, "EC"),
             {{"issue_date", "2006-06-01"}, {"expiry_date", "2006-07-01"}, {"late_cause", "history"}}),
        with(confirm_for(number + "-EC", "EC", 900, kWeight / 2), {{"receipt_date", day}, {"late_cause", "history"}}));
  }
  void deliver_rest(const std::string& id) {
    accept(world_, office_key("EC"), with(supplement(id, 1), {{"id", "D-1"}, {"value_cents", 50}}));
  }
  void correct_date(const char* day) {
    accept_signed(world_, "EC", amend_receipt(world_, kOld, {{"receipt_date", day}}));
  }
  void upgrade() {
    accept(world_, root("EC"), R"({"action":"rules.begin","number":5})");
    go_to(world_, "2007-03-01");
  }
  std::string first_quarter(bool discloses = true) {
    go_to(world_, "2007-05-15");
    return publish_totals(world_, "EC", "2007Q1", discloses);
  }
  [[nodiscard]] std::int64_t reported_cents() const {
    return record_in<v1::StatisticsRecord>(world_, "EC-2007Q1").imported_value_cents();
  }

  World world_ = world_in_january(5);
};

TEST_F(UnbookedHistory, OnlyItsSupplementCounts) {
  receive("2006-06-05");
  deliver_rest(kOld);
  EXPECT_EQ(first_quarter(), "0 50");
  EXPECT_EQ(reported_cents(), 50);
  EXPECT_EQ(seen_by(world_, "EC", kOld).received_value_cents(), 950);
}

TEST_F(UnbookedHistory, SupplementsDoNotMakeATotalThick) {
  for (const char* number : {"AO-0000001", "NA-0000001", "RU-0000001"}) {
    receive("2006-06-05", number);
    deliver_rest(std::string(number) + "-EC");
  }
  export_for(world_, kNumber, "EC", 1'000'000);
  accept(world_, office_key("EC"), confirm_for(kNumber, "EC", 1'000'000));
  EXPECT_EQ(first_quarter(false), "0 -");
}

TEST_F(UnbookedHistory, ACorrectedDateMovesTheValueInAndOut) {
  receive("2007-01-05");
  correct_date("2006-06-05");
  EXPECT_TRUE(world_.state().certificate(kOld).bookings().empty());
  correct_date("2007-01-06");
  EXPECT_EQ(first_quarter(), "0 900");
  correct_date("2006-06-05");
  go_to(world_, "2007-08-15");
  EXPECT_EQ(draft_of(world_, "EC", "2007Q2", false).value().flows.at(1).status, guidance::FigureStatus::kHeldBack);
  EXPECT_EQ(publish_totals(world_, "EC", "2007Q2"), "0 -900");
}

TEST_F(UnbookedHistory, ABookingOfVersion4StaysOutOfTheReport) {
  world_ = world_in_january(4);
  receive("2006-06-05");
  upgrade();
  deliver_rest(kOld);
  correct_date("2006-06-06");
  EXPECT_EQ(first_quarter(), "0 950");
  EXPECT_EQ(reported_cents(), 0);
}

TEST_F(UnbookedHistory, ABookingOfVersion4LeavesAQuarterThatNobodyCanProve) {
  world_ = world_in_january(4);
  receive("2006-12-30");
  upgrade();
  correct_date("2007-01-03");
  EXPECT_EQ(first_quarter(), "0 900");
  EXPECT_EQ(reported_cents(), 900);
}

}  // namespace
}  // namespace kimberlite::ledger
