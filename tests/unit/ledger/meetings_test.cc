// Tests meetings, working groups, recommendations and changes of the network's parameters.
#include <gtest/gtest.h>

#include <string>

#include "kimberlite/v1/meetings.pb.h"
#include "kimberlite/v1/rules.pb.h"
#include "tests/world/ledger.h"

namespace kimberlite::ledger {
namespace {

using namespace kimberlite::test;

v1::Event recommend(const std::string& owner) {
  return with(R"({"action":"recommendation.make","id":"R-2006-12","review":"three-year review of 2006",
                  "text":"publish statistics"})",
              {{"owner", owner}});
}

v1::Event progress(const std::string& state) {
  return with(R"({"action":"recommendation.progress","id":"R-2006-12"})", {{"state", state}});
}

v1::Event intersessional(const World& world) {
  return with(R"({"action":"meeting.record","id":"INTERSESSIONAL-2007","kind":"intersessional","place":"Brussels",
                  "decisions":["take stock of the recommendations"]})",
              {{"from_day", world.today() - 2}, {"to_day", world.today()}});
}

TEST(Recommendations, OwnerReportsProgressAndMonitoringGroupVerifies) {
  World world = new_world();
  expect_refused(world, root("EC"), recommend("XX"), Reason::NOT_FOUND);
  accept(world, root("EC"), recommend("ZA"));
  expect_refused(world, root("EC"), recommend("ZA"), Reason::EXISTS_ALREADY);
  expect_refused(world, root("BW"), progress("accepted"), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, root("ZA"), progress("verified"), Reason::WRONG_STATE);
  accept(world, root("ZA"), progress("accepted"), progress("done"));
  accept(world, root("EC"), appoint("WGM", "ZA"));
  expect_refused(world, root("ZA"), progress("verified"), Reason::SIGNER_NOT_AUTHORISED);
  accept(world, root("EC"), appoint("WGM", "IN"));
  accept(world, root("IN"), progress("verified"));
  expect_refused(world, root("ZA"), progress("open"), Reason::WRONG_STATE);
}

TEST(Meetings, MinutesSnapshotRecommendationStates) {
  World world = new_world(2);
  accept(world, root("EC"), recommend("ZA"));
  expect_refused(world, root("EC"), with(intersessional(world), {{"recommendations", {"R-NONE"}}}), Reason::NOT_FOUND);
  const v1::Event meeting = with(intersessional(world), {{"recommendations", {"R-2006-12"}}});
  expect_refused(world, root("IN"), meeting, Reason::NOT_CHAIR);
  accept(world, root("EC"), meeting);
  accept(world, root("ZA"), progress("accepted"));
  const auto record = world.state().record<v1::MeetingRecord>("meeting/INTERSESSIONAL-2007");
  EXPECT_EQ(record.stock(0).state(), v1::RECOMMENDATION_STATE_OPEN);
  expect_refused(world, root("EC"), meeting, Reason::EXISTS_ALREADY);
}

TEST(Meetings, MinutesRequireValidPastDates) {
  World world = new_world();
  for (const int last : {1, -3})
    expect_refused(world, root("EC"), with(intersessional(world), {{"to_day", world.today() + last}}),
                   Reason::BAD_DATES);
}

TEST(Parameters, ChangeByMotionAfterNotice) {
  World world = new_world(3);
  const v1::Event early = with(R"({"action":"rule.change","parameter":"validity_days","value":30})",
                               {{"from_ms", world.now().value + 89 * kDayMs}});
  expect_refused(world, root("EC"), with(early, {{"parameter", "validity_day"}}), Reason::FIELD_OUT_OF_RANGE,
                 "events[0].rule_change.parameter");
  expect_refused(world, root("EC"), early, Reason::PERIOD_TOO_SHORT);
  const v1::Event change = with(early, {{"from_ms", world.now().value + 90 * kDayMs}});
  expect_refused(world, root("EC"), change, Reason::NO_ADOPTED_MOTION);
  accept(world, root("EC"), with(change, {{"motion", world.adopt("rule:validity_days=30")}}));
  accept(world, office_key("BW"), production(world, "BW-0000001", "EC"));  // The old limit of 60 days still applies.
  world.advance_days(90);
  expect_refused(world, office_key("BW"), production(world, "BW-0000002", "EC"), Reason::VALIDITY_TOO_LONG);
  EXPECT_EQ(world.state().record<v1::NetworkRecord>("network").parameters().validity_days(), kValidityDays)
      << "the record keeps the genesis value and stores the change separately";
}

}  // namespace
}  // namespace kimberlite::ledger
