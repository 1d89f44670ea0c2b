// Tests production that is entered after the period for late entries, and that backdating escapes no restriction.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "node/guidance/actions.h"
#include "tests/unit/rules_6/producing.h"

namespace kimberlite::ledger {
namespace {

using namespace test;
using testing::HasSubstr;

constexpr int kLateEntryDays = 30;

class ForgottenExport : public Producing {
 public:
  ForgottenExport() { world.advance_days(200); }

  [[nodiscard]] v1::Event ship_late(int age, const std::string& number = kNumber) const {
    return with(ship(number), {{"ship_day", world.today() - age}, {"late_cause", "issued by hand"}});
  }
  [[nodiscard]] v1::Event backdate(int age) const {
    return amend(kNumber, {{"issue_day", world.today() - age}, {"expiry_day", world.today() - age + kValidityDays}});
  }
  /// Lets ZA monitor the exports of BW for ten days, which end `days_since` before the new today.
  void monitor_in_the_past(int days_since = 50) {
    const boost::json::object measure{{"action", "measure.impose"},
                                      {"id", "M-1"},
                                      {"target", "BW"},
                                      {"kind", "monitored_export"},
                                      {"imposed_by", "PLENARY"},
                                      {"approvers", boost::json::array(1, "ZA")},
                                      {"motion", "MO-1"}};
    // Measures need a fifth supporter.
    const auto carry_out = [&](const boost::json::object& event, const std::string& id) {
      accept(world, root("BW"), motion_for(world, event));
      support_by_four(world, id);
      accept(world, root("ZA"), event_from({{"action", "motion.support"}, {"id", id}}));
      world.advance_days(10);
      accept(world, root("BW"), close_as(id, "adopted"));
      accept(world, root("ZA"), proposed_in(world, id));
    };
    carry_out(measure, "MO-1");
    carry_out({{"action", "measure.lift"}, {"id", "M-1"}, {"motion", "MO-2"}}, "MO-2");
    world.advance_days(days_since);
  }
};

TEST_F(ForgottenExport, GetsItsTrueDatesAndShipsOnlyWithASecondKey) {
  refused("BW", with(forgotten(100), {{"late_cause", nullptr}}), Reason::BAD_DATES);
  by("BW", forgotten(100));
  refused("BW", ship_late(99), Reason::WRONG_STATE);
  by("BW", amend(kNumber, {{"parcels", 5}}));
  ASSERT_EQ(certificate().corrections(), 1U);
  refused("BW", ship_late(99), Reason::WRONG_STATE);
  by("BW", shipment_of(99));
  EXPECT_EQ(missing(), "second_key:BW");
  refused("BW", signature(), Reason::SIGNER_NOT_AUTHORISED);
  accept(world, root("BW"), signature());
  EXPECT_EQ(certificate().ship_day(), world.today() - 99);
  by("EC", with(confirm_alone(kNumber, "EC"), {{"receipt_day", world.today() - 95}, {"late_cause", "not entered"}}));
}

TEST_F(ForgottenExport, TheLastDayOfThePeriodNeedsNoSecondKey) {
  by("BW", forgotten(kLateEntryDays), ship_late(kLateEntryDays), forgotten(kLateEntryDays + 1, "BW-0000002"));
  refused("BW", ship("BW-0000002"), Reason::WRONG_STATE);
  by("BW", shipment_of(0, "BW-0000002"));
  EXPECT_EQ(missing("BW-0000002"), "second_key:BW");
}

TEST_F(ForgottenExport, ItsNextStepIsTheCorrection) {
  by("BW", forgotten(40));
  EXPECT_EQ(guidance::next_steps(certificate(), {}, true).at(0).event->name, "correct.certificate");
}

TEST_F(ForgottenExport, ARestrictionOfItsOwnDatesRefusesIt) {
  accept(world, root("BW"), R"({"action":"area.close","zone":"BW-A","cause":"unrest"})");
  world.advance_days(10);
  accept(world, root("BW"), R"({"action":"area.open","zone":"BW-A","cause":"calm"})");
  world.advance_days(50);
  refused("BW", with(forgotten(55), {{"zone", "BW-A"}}), Reason::ZONE_NOT_ALLOWED);
  by("BW", with(forgotten(65), {{"zone", "BW-A"}}));
  refused("BW", shipment_of(55), Reason::ZONE_NOT_ALLOWED);
  refused("BW", backdate(55), Reason::ZONE_NOT_ALLOWED);
}

TEST_F(ForgottenExport, ARestrictionOfTodayNeedsTheImporterInstead) {
  const auto check = [&](const Signer& signer, const AnyEvent& restriction, Reason reason) {
    start_under(6);
    world.advance_days(200);
    accept(world, signer, restriction);
    world.advance_days(5);
    refused("BW", forgotten(2), reason);
    by("BW", forgotten(100), forgotten(10, "BW-0000002"));
    by("BW", shipment_of(99));
    EXPECT_THAT(missing(), HasSubstr("second_key:BW importer:EC"));
    refused("BW", ship_late(9, "BW-0000002"), reason);
  };
  check(sanctions(), impose("M-BW", "BW", v1::MEASURE_KIND_EMBARGO_ORIGIN, "UNSC"), Reason::EXPORTER_EMBARGOED);
  check(root("BW"), R"({"action":"area.close","zone":"BW-A","cause":"unrest"})", Reason::ZONE_NOT_ALLOWED);
}

TEST_F(ForgottenExport, TheExpertOfItsOwnDatesSignsItsShipment) {
  monitor_in_the_past();
  for (const auto& [number, issued, shipped, signers] : {std::tuple("BW-0000001", 55, 45, "second_key:BW expert:ZA"),
                                                         std::tuple("BW-0000002", 65, 55, "second_key:BW expert:ZA"),
                                                         std::tuple("BW-0000003", 65, 45, "second_key:BW")}) {
    by("BW", forgotten(issued, number));
    by("BW", shipment_of(shipped, number));
    EXPECT_EQ(missing(number), signers) << number;
  }
}

TEST_F(ForgottenExport, OneKeyCannotIssueTodayAndBackdate) {
  monitor_in_the_past();
  by("BW", production(world, kNumber, "EC"));
  by("BW", backdate(kLateEntryDays));
  EXPECT_EQ(missing(), "");
  by("BW", backdate(55));
  EXPECT_EQ(missing(), "second_key:BW expert:ZA");
  by("BW", backdate(40));
  accept(world, root("BW"), signature());
  refused("BW", ship_late(39), Reason::WRONG_STATE);
}

TEST_F(ForgottenExport, OneKeyCannotMakeItTimely) {
  by("BW", forgotten(kLateEntryDays + 1));
  by("BW", backdate(kLateEntryDays));
  EXPECT_EQ(missing(), "second_key:BW");
}

TEST_F(ForgottenExport, WithinThePeriodItAwaitsTheExpertOfItsIssueDate) {
  monitor_in_the_past(10);
  by("BW", forgotten(15), forgotten(5, "BW-0000002"));
  EXPECT_EQ(certificate().state(), v1::CERTIFICATE_STATE_PENDING_COAPPROVAL);
  EXPECT_EQ(certificate("BW-0000002").state(), v1::CERTIFICATE_STATE_ISSUED);
  by("BW", amend("BW-0000002", {{"issue_day", world.today() - 15}, {"expiry_day", world.today() + 15}}));
  EXPECT_EQ(missing("BW-0000002"), "expert:ZA");
}

TEST_F(ForgottenExport, OneKeyCannotEnlargeOrMoveItAfterwards) {
  monitor_in_the_past();
  by("BW", forgotten(65));
  by("BW", shipment_of(45));
  accept(world, root("BW"), signature());
  by("BW", amend(kNumber, {{"weight_centicarats", 2 * kWeight}}));
  EXPECT_EQ(missing(), "second_key:BW");
  by("BW", amend(kNumber, {{"ship_day", world.today() - 55}}));
  EXPECT_EQ(missing(), "second_key:BW expert:ZA");
  by("BW", lost(kNumber), test::replace(world, "BW-0000002", kNumber, "EC"));
  by("BW", amend("BW-0000002", {{"ship_day", world.today() - 55}}));
  EXPECT_EQ(missing("BW-0000002"), "second_key:BW expert:ZA");
}

TEST_F(ForgottenExport, Version5NamesTheStopgapWhoseFalseDatesVersion6Repairs) {
  start_under(5);
  world.advance_days(200);
  EXPECT_THAT(answer_to(forgotten(38)),
              testing::AllOf(HasSubstr(format_date(world.today() - kLateEntryDays)), HasSubstr("false dates")));
  by("BW", forgotten(kLateEntryDays), ship_late(kLateEntryDays));
  const auto truth = [&] { return with(backdate(38), {{"ship_day", world.today() - 37}}); };
  refused("BW", truth(), Reason::BAD_DATES);
  begin_version_6();
  by("BW", truth());
  accept(world, root("BW"), signature());
  EXPECT_EQ(certificate().ship_day(), world.today() - 37);
}

}  // namespace
}  // namespace kimberlite::ledger
