// Tests motions: who may take part, the deadline, how the result is determined, and the measures that need a motion.
#include "node/ledger/motions/motions.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "tests/world/ledger.h"

namespace kimberlite::ledger {
namespace {

using namespace kimberlite::test;

constexpr const char* kMotion = "MO-2007-01";

v1::Genesis genesis_with_quorum(int quorum) {
  v1::Genesis genesis = small_genesis();
  genesis.set_rules(2);
  genesis.mutable_parameters()->set_written_quorum(quorum);
  return genesis;
}

v1::Event open(const World& world, const std::string& subject, int days = 10, const std::string& id = kMotion) {
  return with(R"({"action":"motion.open"})",
              {{"id", id}, {"subject", subject}, {"closes_ms", world.now().value + days * kDayMs}});
}

v1::Event object(const std::string& cause = "reserve") {
  return with(R"({"action":"motion.object","id":"MO-2007-01"})", {{"cause", cause}});
}

constexpr const char* kWithdrawObjection = R"({"action":"motion.withdraw_objection","id":"MO-2007-01"})";
constexpr const char* kSupport = R"({"action":"motion.support","id":"MO-2007-01"})";

v1::Event close(const std::string& result) {
  return with(R"({"action":"motion.close","id":"MO-2007-01"})", {{"result", result}});
}

v1::Event impose_with(const std::string& motion, const std::string& id = "M-X") {
  return with(impose(id, "ZA", v1::MEASURE_KIND_SUSPENSION, "PLENARY"), {{"motion", motion}});
}

v1::MotionRecord record(const World& world) {
  return world.state().record<v1::MotionRecord>(std::string("motion/") + kMotion);
}

TEST(Motions, AdoptedWithoutObjections) {
  World world(genesis_with_quorum(0));
  accept(world, root("BW"), open(world, "suspension:ZA"));
  expect_refused(world, root("EC"), close("adopted"), Reason::MOTION_STILL_OPEN);
  world.advance_days(10);
  expect_refused(world, root("BW"), close("adopted"), Reason::NOT_CHAIR);
  expect_refused(world, root("EC"), close("blocked"), Reason::WRONG_RESULT, "events[0].motion_close.result");
  accept(world, root("EC"), close("adopted"));
  expect_refused(world, root("EC"), close("adopted"), Reason::MOTION_CLOSED);
  EXPECT_EQ(record(world).state(), v1::MOTION_STATE_ADOPTED);
  EXPECT_EQ(record(world).opened_by(), "BW");
  EXPECT_EQ(record(world).closed_ms(), world.now().value);
}

TEST(Motions, OneObjectionBlocksAdoption) {
  World world(genesis_with_quorum(1));
  accept(world, root("EC"), open(world, "suspension:ZA"));
  for (const char* participant : {"BW", "EC", "AE"}) accept(world, root(participant), kSupport);
  accept(world, root("GH"), object("first"), object("second"));
  accept(world, root("BW"), object(), kWithdrawObjection);
  expect_refused(world, root("BW"), kWithdrawObjection, Reason::NO_OBJECTION);
  world.advance_days(10);
  expect_refused(world, root("AE"), object("late"), Reason::MOTION_CLOSED);
  expect_refused(world, root("AE"), kSupport, Reason::MOTION_CLOSED);
  expect_refused(world, root("GH"), kWithdrawObjection, Reason::MOTION_CLOSED);
  expect_refused(world, root("EC"), close("adopted"), Reason::WRONG_RESULT);
  accept(world, root("EC"), close("blocked"));
  const v1::MotionRecord motion = record(world);
  EXPECT_EQ(std::vector<std::string>(motion.objectors().begin(), motion.objectors().end()),
            std::vector<std::string>{"GH"});
  EXPECT_EQ(std::vector<std::string>(motion.supporters().begin(), motion.supporters().end()),
            (std::vector<std::string>{"AE", "BW", "EC"}));
  ASSERT_EQ(motion.objections_size(), 2) << "only the latest objection of each participant is kept";
  EXPECT_EQ(motion.objections(0).cause(), "second");
  EXPECT_GT(motion.objections(1).withdrawn_ms(), 0);
}

TEST(Motions, LapsesWithTooFewSupporters) {
  World world(genesis_with_quorum(2));
  accept(world, root("EC"), open(world, "suspension:ZA"));
  accept(world, root("BW"), kSupport);
  accept(world, root("BW"), kSupport);  // Repeated support counts once.
  world.advance_days(10);
  expect_refused(world, root("EC"), close("adopted"), Reason::WRONG_RESULT);
  accept(world, root("EC"), close("lapsed"));
}

TEST(Motions, DefaultQuorumIsMajorityOfMembers) {
  v1::Genesis genesis = small_genesis();
  genesis.set_rules(2);
  World world(genesis);
  world.advance_days(366);  // By then, all participants in the genesis document are members.
  accept(world, root("EC"), open(world, "suspension:ZA"));
  std::vector<std::string> codes;
  for (const v1::GenesisParticipant& participant : genesis.participants()) codes.push_back(participant.code());
  const std::size_t needed = codes.size() / 2 + 1;
  for (std::size_t index = 0; index + 1 < needed; ++index) accept(world, root(codes[index]), kSupport);
  world.advance_days(9);
  World one_short = world;
  one_short.advance_days(1);
  expect_refused(one_short, root("EC"), close("adopted"), Reason::WRONG_RESULT);
  accept(world, root(codes[needed - 1]), kSupport);
  world.advance_days(1);
  accept(world, root("EC"), close("adopted"));
}

TEST(Motions, GuardsOnSignerPeriodAndId) {
  World world(genesis_with_quorum(0));
  expect_refused(world, observer("WDC"), open(world, "x"), Reason::NOT_A_PARTICIPANT);
  expect_refused(world, office_key("BW"), open(world, "x"), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, root("BW"), open(world, "x", 9), Reason::PERIOD_TOO_SHORT, "events[0].motion_open.closes_ms");
  expect_refused(world, root("BW"), object(), Reason::UNKNOWN_MOTION);
  expect_refused(world, root("EC"), close("adopted"), Reason::UNKNOWN_MOTION);
  accept(world, root("BW"), open(world, "x"));
  expect_refused(world, root("EC"), open(world, "y"), Reason::DUPLICATE_MOTION);
  for (const AnyEvent& event : {AnyEvent(object()), AnyEvent(kSupport), AnyEvent(kWithdrawObjection)}) {
    expect_refused(world, observer("WDC"), event, Reason::NOT_A_PARTICIPANT);
    expect_refused(world, office_key("BW"), event, Reason::SIGNER_NOT_AUTHORISED);
  }
}

TEST(Motions, OpenerCanWithdrawAndReopen) {
  World world(genesis_with_quorum(0));
  accept(world, root("BW"), open(world, "suspension:ZA"));
  expect_refused(world, root("GH"), close("withdrawn"), Reason::NOT_CHAIR);
  expect_refused(world, root("EC"), close("withdrawn"), Reason::MOTION_STILL_OPEN);
  accept(world, root("BW"), close("withdrawn"));
  expect_refused(world, root("AE"), object(), Reason::MOTION_CLOSED);

  const v1::Event again = open(world, "suspension:ZA", 10, "MO-2007-02");
  expect_refused(world, root("BW"), with(again, {{"follows", "MO-2007-99"}}), Reason::UNKNOWN_MOTION,
                 "events[0].motion_open.follows");
  accept(world, root("BW"), with(again, {{"follows", kMotion}}));
}

TEST(Motions, SelfObjectionCanBeDisabled) {
  v1::Genesis genesis = genesis_with_quorum(0);
  World open_to_all(genesis);
  accept(open_to_all, root("EC"), open(open_to_all, "suspension:ZA"));
  accept(open_to_all, root("ZA"), object());
  EXPECT_TRUE(record(open_to_all).objections(0).concerned());

  genesis.mutable_parameters()->set_self_objection(false);
  World world(genesis);
  accept(world, root("EC"), open(world, "suspension:ZA"));
  expect_refused(world, root("ZA"), object(), Reason::SIGNER_NOT_AUTHORISED);
  accept(world, root("BW"), object());
  EXPECT_FALSE(record(world).objections(0).concerned());

  World lifting(genesis);
  accept(lifting, root("EC"), open(lifting, "lift:M-GH-2006A"));
  expect_refused(lifting, root("GH"), object(), Reason::SIGNER_NOT_AUTHORISED);
}

TEST(Motions, MeasureNeedsMatchingUnusedMotion) {
  World world(genesis_with_quorum(0));
  const std::string path = "events[0].measure_impose.motion";
  expect_refused(world, root("EC"), impose_with(""), Reason::NO_ADOPTED_MOTION, path);
  expect_refused(world, root("EC"), impose_with(kMotion), Reason::NO_ADOPTED_MOTION, path);
  accept(world, root("EC"), open(world, "suspension:ZA"));
  expect_refused(world, root("EC"), impose_with(kMotion), Reason::NO_ADOPTED_MOTION, path);
  world.advance_days(10);
  accept(world, root("EC"), close("adopted"));
  expect_refused(world, root("EC"), with(impose_with(kMotion), {{"kind", "removal"}}), Reason::NO_ADOPTED_MOTION, path);
  expect_refused(world, root("EC"), with(impose_with(kMotion), {{"imposed_by", "UNSC"}}), Reason::SIGNER_NOT_AUTHORISED,
                 "events[0].measure_impose.imposed_by");
  accept(world, root("EC"), impose_with(kMotion));
  EXPECT_EQ(record(world).used_for(), "measure.impose");
  expect_refused(world, root("EC"), impose_with(kMotion, "M-Y"), Reason::NO_ADOPTED_MOTION, path);

  accept(world, root("BW"), open(world, "lift:M-X", 10, "MO-2007-02"));
  world.advance_days(10);
  const v1::Event lifting = with(lift("M-X"), {{"motion", "MO-2007-02"}});
  expect_refused(world, root("EC"), lifting, Reason::NO_ADOPTED_MOTION, "events[0].measure_lift.motion");
  accept(world, root("EC"), with(close("adopted"), {{"id", "MO-2007-02"}}), lifting);
}

// A full record would block later objections, so it must fit the longest possible objection from every country.
TEST(Motions, RecordFitsObjectionsFromAllCountries) {
  constexpr int kStates = 195;
  v1::MotionRecord motion;
  for (int state = 0; state < kStates; ++state) {
    motion.add_supporters("XX");
    motion.add_objectors("XX");
    v1::MotionObjection& objection = *motion.add_objections();
    objection.set_participant("XX");
    objection.set_cause(std::string(200, 'x'));
    objection.set_at_ms(kDayMs * 30'000);
    objection.set_withdrawn_ms(kDayMs * 30'000);
    objection.set_concerned(true);
  }
  EXPECT_LT(motion.ByteSizeLong(), kRecordBytesMax);
}

}  // namespace
}  // namespace kimberlite::ledger
