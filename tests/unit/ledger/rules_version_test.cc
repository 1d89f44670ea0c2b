// Tests rules versions: who starts one, when it takes effect, and that newer events are refused until then.
#include "node/ledger/rules_version/rules_version.h"

#include <gtest/gtest.h>

#include "kimberlite/v1/motions.pb.h"
#include "tests/world/ledger.h"

namespace kimberlite::ledger {
namespace {

using namespace kimberlite::test;

v1::Event begin(std::uint32_t number) {
  return with(R"({"action":"rules.begin","release":"9.9.9"})", {{"number", number}});
}

v1::Event open_motion(const World& world) {
  return with(R"({"action":"motion.open","id":"MO-1","subject":"x"})",
              {{"closes_ms", world.now().value + 30 * kDayMs}});
}

TEST(RulesVersion, DefaultsToVersion1) {
  const World world;
  EXPECT_EQ(newest_rules(world.state()).number(), 1U);
  v1::Genesis genesis = small_genesis();
  genesis.set_rules(2);
  EXPECT_EQ(newest_rules(World(genesis).state()).number(), 2U);
}

TEST(RulesVersion, OnlyChairStartsHigherVersion) {
  World world;
  expect_refused(world, root("BW"), begin(2), Reason::NOT_CHAIR);
  expect_refused(world, office_key("EC"), begin(2), Reason::NOT_CHAIR);
  expect_refused(world, root("EC"), begin(1), Reason::EXISTS_ALREADY, "events[0].rules_begin.number");
  accept(world, root("EC"), begin(2));
  expect_refused(world, root("EC"), begin(2), Reason::EXISTS_ALREADY);
}

TEST(RulesVersion, AppliesFromTheNextBlock) {
  World world;
  expect_refused(world, root("BW"), open_motion(world), Reason::NOT_YET_IN_FORCE, "events[0].motion_open");
  accept(world, root("EC"), begin(2));
  expect_refused(world, root("BW"), open_motion(world), Reason::NOT_YET_IN_FORCE);  // This is still the same block.
  world.set_time(TimeMs{world.now().value + 1});
  accept(world, root("BW"), open_motion(world));
}

TEST(RulesVersion, FieldOfLaterVersionIsRefusedUntilThen) {
  World world;
  const std::string number = certificate_in(world, v1::CERTIFICATE_STATE_CONFIRMED_SHORT);
  const v1::Event event = with(supplement(number, 1), {{"id", "S-1"}});
  expect_refused(world, office_key("EC"), event, Reason::NOT_YET_IN_FORCE, "events[0].receipt_supplement");
  accept(world, root("EC"), begin(2));
  world.set_time(TimeMs{world.now().value + 1});
  accept(world, office_key("EC"), event);
  expect_refused(world, office_key("EC"), event, Reason::EXISTS_ALREADY, "events[0].receipt_supplement.id");
  accept(world, office_key("EC"), with(event, {{"id", "S-2"}}));
}

TEST(RulesVersion, UnsupportedVersionRefusesEnvelopes) {
  World world;
  accept(world, root("EC"),
         begin(newest_supported_rules_version() + 1));  // Accepted, so that the state matches that of newer releases.
  world.set_time(TimeMs{world.now().value + 1});
  const Outcome outcome = world.submit(root("EC"), register_office("EC", "EC-NEW"));
  EXPECT_EQ(outcome.verdict(), "RULES_TOO_NEW");
  EXPECT_NE(outcome.refusal->message.text().find("Install release 9.9.9"), std::string::npos)
      << outcome.refusal->message.text();
}

}  // namespace
}  // namespace kimberlite::ledger
