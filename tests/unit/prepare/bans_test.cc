// Tests the warnings and concerns about import bans against what the rules then do with the goods.
#include <gtest/gtest.h>

#include <algorithm>
#include <boost/json.hpp>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "node/prepare/advice.h"
#include "proto/base/civil_time.h"
#include "tests/unit/rules_5/correction_events.h"
#include "tests/world/ledger.h"

namespace kimberlite::prepare {
namespace {

class BanAdvice : public testing::Test {
 protected:
  static constexpr const char* kImpose = R"({"action":"ban.impose","origin":"BW","instrument":"Act 1"})";
  static constexpr const char* kAmend = R"({"action":"ban.amend","origin":"BW","instrument":"Act 2"})";
  static constexpr const char* kLift = R"({"action":"ban.lift","origin":"BW"})";

  static Advice advice(const test::World& world, const test::AnyEvent& event) {
    return advise({.state = world.state(), .signer = {"EC", world.now()}, .usual = [](auto&) { return std::nullopt; }},
                  event.event);
  }

  /// Applies the event, and returns the names of the warnings that its signer got.
  static std::string warned(test::World& world, const test::AnyEvent& event) {
    std::string names;
    for (const EventWarning& warning : advice(world, event).warnings) names += warning.name;
    test::accept(world, test::root("EC"), event);
    return names;
  }
};

TEST_F(BanAdvice, ADateThatCrossesTheStartOfABanGetsAWarning) {
  test::World world = test::new_world(5);
  test::certificate_in(world, v1::CERTIFICATE_STATE_SHIPPED);
  world.advance_days(2);
  test::accept(world, test::root("EC"), kImpose);
  world.advance_days(2);
  const auto redated = [&](int days_ago) {
    return test::amend_certificate(world, test::kNumber, {{"ship_date", format_date(world.today() - days_ago)}});
  };
  const auto warns = [&](const v1::Event& event, std::string_view name) {
    return std::ranges::count(advice(world, event).warnings, name, &EventWarning::name) > 0;
  };
  EXPECT_FALSE(warns(redated(3), "redated_into_ban"));
  EXPECT_TRUE(warns(redated(0), "redated_into_ban"));
  test::accept(world, test::office_key("BW"), redated(0));
  const v1::Event receipt = test::with(test::confirm(test::kNumber, "EC"), {{"ban_exception", "air waybill"}});
  EXPECT_EQ(advice(world, receipt).concerns.level(), facts::ConcernLevel::kStop);
  test::accept(world, test::office_key("BW"), redated(4));
  EXPECT_EQ(advice(world, test::confirm(test::kNumber, "EC")).concerns.level(), facts::ConcernLevel::kStop);
  EXPECT_NE(advice(world, receipt).concerns.level(), facts::ConcernLevel::kStop);
  EXPECT_TRUE(warns(receipt, "shipped_before_ban"));
}

TEST_F(BanAdvice, EveryVersionWarnsOfTheGapThatLetsGoodsPass) {
  for (const std::uint32_t version : {2U, 4U, 5U}) {
    test::World world = test::new_world(version);
    EXPECT_EQ(warned(world, kImpose), "");
    test::certificate_in(world, v1::CERTIFICATE_STATE_HELD);
    world.advance_days(2);
    EXPECT_EQ(warned(world, kLift), version == 5 ? "ban_lifted" : "ban_lifted_final");
    if (version == 5) world.advance_days(1);
    EXPECT_EQ(warned(world, kImpose), version == 5 ? "ban_gap" : "ban_gap_final");
    test::accept(world, test::office_key("EC"), test::confirm(test::kNumber, "EC"));
  }
}

TEST_F(BanAdvice, ImposingAgainAtOnceLeavesNoGapUnderVersion5) {
  test::World world = test::new_world(5);
  warned(world, kImpose);
  test::certificate_in(world, v1::CERTIFICATE_STATE_HELD);
  world.advance_days(2);
  warned(world, kLift);
  EXPECT_EQ(warned(world, kImpose), "");
  test::expect_refused(world, test::office_key("EC"), test::confirm(test::kNumber, "EC"), Reason::IMPORTER_RULE);
}

TEST_F(BanAdvice, TheAdvisedStartDateClosesTheGap) {
  test::World world = test::new_world(5);
  warned(world, kImpose);
  test::certificate_in(world, v1::CERTIFICATE_STATE_HELD);
  world.advance_days(2);
  warned(world, kLift);
  world.advance_days(1);
  const std::string date(advice(world, kImpose).warnings.at(0).values.at("date").as_string());
  EXPECT_EQ(warned(world, test::with(kImpose, {{"start_day", parse_date(date).value()}})), "");
  test::expect_refused(world, test::office_key("EC"), test::confirm(test::kNumber, "EC"), Reason::IMPORTER_RULE);
}

TEST_F(BanAdvice, OnlyAnAmendmentThatGivesSomethingUpWarns) {
  test::World world = test::new_world(5);
  warned(world, kImpose);
  const auto limit_to = [&](const std::string& codes) {
    return warned(world,
                  (R"({"action":"ban.amend","origin":"BW","instrument":"Act 2","hs_codes":[)" + codes + "]}").c_str());
  };
  EXPECT_EQ(limit_to(R"("710231")"), "ban_narrowed");
  EXPECT_EQ(limit_to(R"("710210","710231")"), "");
  EXPECT_EQ(limit_to(R"("710210","710221")"), "ban_narrowed");
  EXPECT_EQ(warned(world, test::with(kAmend, {{"covers_exports", true}})), "");
  EXPECT_EQ(warned(world, test::with(kAmend, {{"covers_unknown", true}})), "ban_narrowed");
  EXPECT_EQ(warned(world, kAmend), "ban_narrowed");
  EXPECT_EQ(warned(world, test::with(kAmend, {{"start_day", day_of(world.now()) - 9}})), "");
  EXPECT_EQ(warned(world, test::with(kAmend, {{"start_day", day_of(world.now()) - 8}})), "ban_starts_later");
  EXPECT_EQ(warned(world, test::with(kAmend, {{"allows_exceptions", true}})), "ban_exceptions");
}

TEST_F(BanAdvice, ABackdatedBanRaisesNoConcernAboutAReceipt) {
  test::World world = test::new_world(5);
  test::certificate_in(world, v1::CERTIFICATE_STATE_CONFIRMED);
  warned(world, test::with(kImpose, {{"start_day", day_of(world.now()) - 30}}));
  EXPECT_TRUE(facts::Assessor(world.state(), world.now()).of_id(test::kNumber).list.empty());
}

}  // namespace
}  // namespace kimberlite::prepare
