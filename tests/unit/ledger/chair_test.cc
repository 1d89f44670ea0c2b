// Tests the yearly handover from the Chair to the Vice-Chair, and the replacement of the Chair by motion.
#include "node/ledger/chair/chair.h"

#include <gtest/gtest.h>

#include <string>

#include "kimberlite/v1/motions.pb.h"
#include "proto/base/civil_time.h"
#include "tests/world/ledger.h"

namespace kimberlite::ledger {
namespace {

using namespace kimberlite::test;

v1::Genesis chaired_genesis() {
  v1::Genesis genesis = small_genesis();  // EC is the Chair in 2007.
  genesis.set_rules(2);
  genesis.mutable_parameters()->set_written_quorum(0);
  genesis.mutable_chair()->set_vice_chair("BW");
  return genesis;
}

v1::Event select_vice(const std::string& code, const std::string& motion = "") {
  return with(R"({"action":"chair.select_vice"})", {{"code", code}, {"motion", motion}});
}

v1::Event hand_over(const std::string& code, const std::string& motion = "") {
  return with(R"({"action":"chair.handover"})", {{"code", code}, {"motion", motion}});
}

/// Opens a motion, waits ten days, and closes it as adopted.
void adopt(World& world, const std::string& id, const std::string& subject, const std::string& closed_by) {
  const std::int64_t closes = world.now().value + 10 * kDayMs;
  accept(world, root("GH"),
         with(R"({"action":"motion.open"})", {{"id", id}, {"subject", subject}, {"closes_ms", closes}}));
  world.advance_days(10);
  accept(world, root(closed_by), with(R"({"action":"motion.close","result":"adopted"})", {{"id", id}}));
}

v1::ChairRecord chair_record(const World& world) {
  return world.state().record<v1::ChairRecord>("chair");
}

TEST(Chair, ViceChairTakesOverAfterTerm) {
  World world(chaired_genesis());
  expect_refused(world, root("BW"), select_vice("AE"), Reason::NOT_CHAIR);
  accept(world, root("EC"), select_vice("AE"));
  EXPECT_EQ(chair_record(world).vice_chair(), "BW") << "the Vice-Chair is unchanged until the handover";
  expect_refused(world, root("EC"), hand_over("BW"), Reason::TERM_NOT_ENDED);
  world.advance_days(365);
  expect_refused(world, root("BW"), hand_over("BW"), Reason::NOT_CHAIR);
  expect_refused(world, root("EC"), hand_over("AE"), Reason::NOT_VICE_CHAIR, "events[0].chair_handover.code");
  accept(world, root("EC"), hand_over("BW"));

  const v1::ChairRecord now = chair_record(world);
  EXPECT_EQ(now.chair(), "BW");
  EXPECT_EQ(now.vice_chair(), "AE");
  EXPECT_EQ(now.next_vice_chair(), "");
  EXPECT_EQ(now.term(), static_cast<std::uint32_t>(year_of(world.now())));
  ASSERT_EQ(now.past_size(), 1);
  EXPECT_EQ(now.past(0).participant(), "EC");
  EXPECT_EQ(now.past(0).until_ms(), world.now().value);
  expect_refused(world, root("EC"), select_vice("GH"), Reason::NOT_CHAIR);
}

TEST(Chair, ViceChairMustBeEligible) {
  World world(chaired_genesis());
  const std::string path = "events[0].chair_select_vice.code";
  // EC and BW hold an office, CI is under embargo, and XX is unknown.
  for (const char* code : {"EC", "BW", "CI", "XX"})
    expect_refused(world, root("EC"), select_vice(code), Reason::NOT_ELIGIBLE, path);
  expect_refused(world, root("EC"), select_vice("AE", "MO-1"), Reason::NO_ADOPTED_MOTION);
  adopt(world, "MO-1", "vice-chair:AE", "EC");
  expect_refused(world, root("EC"), select_vice("GH", "MO-1"), Reason::NO_ADOPTED_MOTION);
  accept(world, root("EC"), select_vice("AE", "MO-1"));
}

TEST(Chair, ChairStaysUntilViceChairExists) {
  v1::Genesis genesis = chaired_genesis();
  genesis.mutable_chair()->clear_vice_chair();
  World world(genesis);
  world.advance_days(400);
  expect_refused(world, root("EC"), hand_over("BW"), Reason::NOT_VICE_CHAIR);
  accept(world, root("EC"), select_vice("BW"), hand_over("BW"));
  EXPECT_EQ(chair_record(world).chair(), "BW");
}

TEST(Chair, MotionReplacesUnresponsiveChair) {
  World world(chaired_genesis());
  expect_refused(world, root("GH"), hand_over("BW", "MO-1"), Reason::NO_ADOPTED_MOTION);
  adopt(world, "MO-1", "chair:BW", "BW");
  expect_refused(world, office_key("GH"), hand_over("BW", "MO-1"), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, observer("WDC"), hand_over("BW", "MO-1"), Reason::NOT_A_PARTICIPANT);
  expect_refused(world, root("GH"), hand_over("AE", "MO-1"), Reason::NO_ADOPTED_MOTION);
  accept(world, root("GH"), hand_over("BW", "MO-1"));
  EXPECT_EQ(chair_record(world).chair(), "BW");
  EXPECT_EQ(chair_record(world).vice_chair(), "");
}

}  // namespace
}  // namespace kimberlite::ledger
