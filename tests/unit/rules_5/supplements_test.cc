// Tests the dates of supplements, and corrections of a single one.
#include <gtest/gtest.h>

#include "proto/base/civil_time.h"
#include "proto/messages/event.h"
#include "tests/unit/rules_5/correcting.h"

namespace kimberlite::ledger {
namespace {

using namespace kimberlite::test;

class Supplementing : public Correcting {
 public:
  void receive_half() {
    ship_to("EC");
    by("EC", confirm_alone(kNumber, "EC", kWeight / 2));
  }
  static v1::Event delivery(const char* id, std::int64_t weight = 100) {
    return with(supplement(kNumber, weight), {{"id", id}});
  }
  [[nodiscard]] v1::Event change(const char* id, const boost::json::object& fields) const {
    return amend_supplement(world, kNumber, id, fields);
  }
  [[nodiscard]] std::string days_ago(int days) const { return format_date(world.today() - days); }
};

TEST_F(Supplementing, ADateLiesBetweenTheFirstDeliveryAndToday) {
  receive_half();
  world.advance_days(200);
  const v1::Event late = with(delivery("S1"), {{"late_cause", "forgotten"}});
  refused("EC", with(delivery("S1"), {{"receipt_date", days_ago(190)}}), Reason::BAD_DATES);
  for (const int days : {201, -5}) refused("EC", with(late, {{"receipt_date", days_ago(days)}}), Reason::BAD_DATES);
  by("EC", with(late, {{"receipt_date", days_ago(190)}}));
  EXPECT_EQ(certificate().deliveries(0).receipt_day(), world.today() - 190);
  refused("EC", change("S1", {{"receipt_date", days_ago(201)}}), Reason::BAD_DATES);
  refused("EC", amend_receipt(world, kNumber, {{"receipt_date", days_ago(189)}}), Reason::BAD_DATES);
}

TEST_F(Supplementing, ACorrectionKeepsTheReceiptBetweenItsUseAndTheDeclaration) {
  receive_half();
  by("EC", delivery("S1"), delivery("S2", kWeight / 2 - 100));
  by("EC", reexport(world, kOnward, "IN", {{kNumber, kWeight / 2 + 1}}, "BW"));
  refused("EC", change("S1", {{"weight_centicarats", kWeight}}), Reason::EXCESS_OVER_TOLERANCE);
  refused("BW", change("S2", {{"cancel", true}}), Reason::SIGNER_NOT_AUTHORISED);
  refused("EC", change("", {{"cancel", true}}), Reason::MISSING_FIELD);
  by("EC", change("S2", {{"cancel", true}}));
  EXPECT_EQ(certificate().state(), v1::CERTIFICATE_STATE_CONFIRMED_SHORT);
  EXPECT_EQ(certificate().received_centicarats(), kWeight / 2 + 100);
  EXPECT_EQ(latest_correction(world, kNumber).undone_size(), 1);
  refused("EC", change("S2", {{"cancel", true}}), Reason::NOT_FOUND);
  refused("EC", change("S1", {{"cancel", true}}), Reason::SOURCE_OVERDRAWN);
}

TEST_F(Supplementing, ASecondKeySignsOnceThatSupplementIsOld) {
  receive_half();
  by("EC", delivery("OLD"));
  world.advance_days(40);
  by("EC", delivery("NEW"));
  by("EC", change("NEW", {{"carats", "2"}}));
  EXPECT_EQ(missing(), "");
  by("EC", change("OLD", {{"carats", "2"}}));
  EXPECT_EQ(missing(), "second_key:EC");
}

TEST_F(Supplementing, NoValueIsRepeatedOrPassesUnchecked) {
  world = world_under(5, make_confidential);
  receive_half();
  by("EC", delivery("S1"));
  v1::Event repeated = delivery("S2");
  repeated.mutable_receipt_supplement()->clear_value_cents();
  *repeated.mutable_receipt_supplement()->mutable_encrypted_value() = certificate().received_values(1);
  refused("EC", repeated, Reason::BAD_AMOUNT);
  v1::CorrectReceipt copying;
  ASSERT_TRUE(change("S1", {}).other().UnpackTo(&copying));
  *copying.mutable_encrypted_value() = certificate().received_values(0);
  refused("EC", copying, Reason::BAD_AMOUNT);
  copying.set_cancel(true);
  refused("EC", copying, Reason::CORRECTION_NOT_ALLOWED);
}

TEST_F(Supplementing, AnOlderSupplementHasNoFiguresOfItsOwn) {
  start_under_4();
  receive_half();
  by("EC", delivery("OLDER"));
  upgrade();
  by("EC", delivery("LAST"));
  refused("EC", change("OLDER", {{"cancel", true}}), Reason::CORRECTION_NOT_ALLOWED);
  by("EC", change("LAST", {{"cancel", true}}));
  EXPECT_EQ(certificate().received_centicarats(), kWeight / 2 + 100);
}

TEST_F(Supplementing, TheTotalsMustLeaveSomethingForTheFirstDelivery) {
  for (const World& start : {World(world), world_under(5, make_confidential)}) {
    world = start;
    receive_half();
    by("EC", delivery("S1"));
    for (const char* figure : {"carats", "usd"})
      refused("EC", amend_receipt(world, kNumber, {{figure, "1"}}), Reason::BAD_AMOUNT);
  }
  refused("BW", amend(kNumber, {{"value_cents", 9'000}, {"with_receipt", true}}), Reason::CORRECTION_NOT_ALLOWED);
}

TEST_F(Supplementing, GoodsThatAnOfficeMovesIntoATradersReceiptStay) {
  ship_to("AE");
  accept(world, trader("AE"), acknowledge(kNumber, kWeight / 2));
  by("AE", delivery("S1"));
  by("AE", change("S1", {{"cancel", true}, {"keep_totals", true}}));
  EXPECT_FALSE(world.submit(trader("AE"), acknowledge(kNumber, kWeight / 3)).accepted());
  EXPECT_EQ(certificate().received_centicarats(), kWeight / 2 + 100);
}

TEST_F(Supplementing, ConfidentialDollarsMoveOnlyWithANewValueForTheFirstDelivery) {
  world = world_under(5, make_confidential);
  receive_half();
  by("EC", delivery("S1"));
  world.encrypts_prices = false;
  auto merge = correction_of<v1::CorrectReceipt>(world, kNumber);
  merge.set_supplement("S1");
  merge.set_cancel(true);
  merge.set_keep_totals(true);
  refused("EC", make_event(merge), Reason::VALUE_NOT_ENCRYPTED);
  *merge.mutable_first_value() = certificate().received_values(1);
  refused("EC", make_event(merge), Reason::BAD_AMOUNT);
  merge.mutable_first_value()->clear_exporter_box();
  refused("EC", make_event(merge), Reason::VIEWING_KEY);
  merge.set_keep_totals(false);
  refused("EC", make_event(merge), Reason::CORRECTION_NOT_ALLOWED);
}

TEST_F(Supplementing, ASplitMakesNoOldCaratsYoung) {
  receive_half();
  world.advance_days(40);
  v1::Event split = change("LATER", {{"keep_totals", true}, {"carats", "7"}, {"usd", "1"}, {"parcels", 1}});
  refused("EC", split, Reason::MISSING_FIELD);
  split = with(split, {{"receipt_date", days_ago(3)}});
  refused("EC", with(split, {{"weight_centicarats", kWeight / 2}}), Reason::BAD_AMOUNT);
  refused("EC", with(split, {{"value_cents", certificate().received_value_cents()}}), Reason::BAD_AMOUNT);
  refused("EC", with(split, {{"parcels", 20}}), Reason::BAD_AMOUNT);
  by("EC", split);
  accept(world, root("EC"), signature());
  by("EC", change("LATER", {{"cancel", true}}));
  EXPECT_EQ(missing(), "second_key:EC");
  EXPECT_EQ(certificate().received_centicarats(), kWeight / 2);
}

}  // namespace
}  // namespace kimberlite::ledger
