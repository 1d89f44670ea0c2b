// Tests decisions under rules version 3: a motion contains its event, any member can submit that event, delegates act
// for participants, and a meeting decides while in session.
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "kimberlite/v1/meetings.pb.h"
#include "kimberlite/v1/motions.pb.h"
#include "tests/unit/rules_3/rules_3_world.h"

namespace kimberlite::ledger {
namespace {

using namespace kimberlite::test;

constexpr const char* kMotion = "MO-1";
constexpr int kDays = 10;

boost::json::object suspension(const std::string& target = "ZA", const std::string& motion = kMotion) {
  return {{"action", "measure.impose"}, {"id", "M-" + target},     {"target", target},
          {"kind", "suspension"},       {"imposed_by", "PLENARY"}, {"motion", motion}};
}

v1::Event propose(const World& world, const boost::json::object& event, const std::string& id = kMotion) {
  return json_event({{"action", "motion.open"},
                     {"id", id},
                     {"closes", format_time(TimeMs{world.now().value + kDays * kDayMs})},
                     {"event", event}});
}

v1::Event on_motion(const std::string& verb, const std::string& id = kMotion) {
  return json_event({{"action", "motion." + verb}, {"id", id}, {"cause", "reserve"}});
}
v1::Event support(const std::string& id = kMotion) {
  return json_event({{"action", "motion.support"}, {"id", id}});
}
v1::Event close(const std::string& result = "adopted", const std::string& id = kMotion) {
  return json_event({{"action", "motion.close"}, {"id", id}, {"result", result}});
}

TEST(Decisions, AnyMemberSubmitsExactlyTheAdoptedEvent) {
  World world = rules_3_world();
  accept(world, root("BW"), propose(world, suspension()));
  const auto motion = world.state().record<v1::MotionRecord>("motion/MO-1");
  EXPECT_EQ(motion.subject(), "suspension:ZA");
  expect_refused(world, root("EC"), json_event(suspension()), Reason::NO_ADOPTED_MOTION);
  world.advance_days(kDays);
  accept(world, root("GH"), close());

  boost::json::object other = suspension();
  other["until"] = "2009-01-01T00:00:00Z";
  expect_refused(world, root("EC"), json_event(other), Reason::NO_ADOPTED_MOTION, "events[0].measure_impose.motion");
  expect_refused(world, root("EC"), json_event(suspension("GH")), Reason::NO_ADOPTED_MOTION);
  expect_refused(world, observer("WDC"), json_event(suspension()), Reason::NOT_A_PARTICIPANT);
  expect_refused(world, office_key("AE"), json_event(suspension()), Reason::SIGNER_NOT_AUTHORISED);
  accept(world, root("AE"), json_event(suspension()));
  EXPECT_EQ(world.state().record<v1::MotionRecord>("motion/MO-1").used_for(), "measure.impose");
  expect_refused(world, root("AE"), json_event(suspension()), Reason::NO_ADOPTED_MOTION);
}

TEST(Decisions, MotionWithInvalidEventOrSubjectIsRefused) {
  World world = rules_3_world();
  const auto in_words = [&](const std::string& subject) {
    return json_event({{"action", "motion.open"},
                       {"id", kMotion},
                       {"subject", subject},
                       {"closes", format_time(TimeMs{world.now().value + kDays * kDayMs})}});
  };
  expect_refused(world, root("BW"), in_words("expel:VE"), Reason::FIELD_OUT_OF_RANGE, "events[0].motion_open.subject");
  boost::json::object nobody = suspension();
  nobody["action"] = "measure.lift";
  expect_refused(world, root("BW"),
                 propose(world, {{"action", "measure.lift"}, {"id", "M-XX"}, {"decision", "x"}, {"motion", kMotion}}),
                 Reason::NO_SUCH_MEASURE, "events[0].motion_open.event.measure_lift.id");
  expect_refused(world, root("BW"),
                 propose(world, {{"action", "rule.change"},
                                 {"parameter", "objection_dys"},
                                 {"value", 0},
                                 {"from", "2008-01-01T00:00:00Z"},
                                 {"motion", kMotion}}),
                 Reason::FIELD_OUT_OF_RANGE, "events[0].motion_open.event.rule_change.parameter");
  expect_refused(world, root("BW"), propose(world, suspension("ZA", "MO-2")), Reason::FIELD_OUT_OF_RANGE,
                 "events[0].motion_open.event.measure_impose.motion");
  expect_refused(world, root("BW"), propose(world, {{"action", "cert.ship"}, {"number", kNumber}}),
                 Reason::FIELD_OUT_OF_RANGE, "events[0].motion_open.event");

  accept(world, root("BW"), in_words("to meet in Gaborone"));
  world.advance_days(kDays);
  accept(world, root("BW"), close());
  expect_refused(world, root("EC"), json_event(suspension()), Reason::NO_ADOPTED_MOTION);
}

TEST(Decisions, TemporaryErrorDoesNotBlockMotion) {
  World world = rules_3_world();
  const boost::json::object admission{{"action", "participant.admit"},
                                      {"code", "CG"},
                                      {"name", "Congo"},
                                      {"member_states", 1},
                                      {"role", "producer"},
                                      {"root_key", root("CG").public_key().hex()},
                                      {"decision", "adopted"},
                                      {"motion", kMotion}};
  world.impose("M-CG", "CG", v1::MEASURE_KIND_EMBARGO_ORIGIN, "UNSC");
  accept(world, root("BW"), propose(world, admission));
  EXPECT_EQ(world.state().record<v1::ProposalRecord>("proposal/MO-1").hindrance(), "CANDIDATE_EMBARGOED");
  world.advance_days(kDays);
  accept(world, root("GH"), close());
  expect_refused(world, root("GH"), json_event(admission), Reason::CANDIDATE_EMBARGOED);
  accept(world, sanctions(), lift("M-CG"));
  accept(world, root("GH"), json_event(admission));
}

TEST(Decisions, NoticePeriodCountsFromMotionOpening) {
  World world = rules_3_world();
  const TimeMs from{world.now().value + 90 * kDayMs};
  const boost::json::object change{{"action", "rule.change"},
                                   {"parameter", "validity_days"},
                                   {"value", 30},
                                   {"from", format_time(from)},
                                   {"motion", kMotion}};
  adopt_and_submit(world, change);
}

TEST(Decisions, DelegateActsInMotionsButCannotRegisterKeys) {
  World world = rules_3_world();
  const Signer delegate{"BW", &key_named("BW delegate")};
  const auto named = [&](const boost::json::object& more) {
    boost::json::object event{{"action", "key.register"},
                              {"public_key", delegate.public_key().hex()},
                              {"kind", "delegate"},
                              {"holder", "BW-AMBASSADOR"}};
    for (const auto& [key, value] : more) event[key] = value;
    return json_event(event);
  };
  const std::string until = format_time(TimeMs{world.now().value + 30 * kDayMs});
  World earlier(small_genesis(2));
  expect_refused(earlier, root("BW"), named({{"to", until}}), Reason::FIELD_OUT_OF_RANGE,
                 "events[0].key_register.kind");
  expect_refused(world, root("BW"), named({}), Reason::MISSING_FIELD, "events[0].key_register.to_ms");
  accept(world, root("BW"), named({{"to", until}}));
  accept(world, delegate, propose(world, suspension()), support(), on_motion("object"));
  accept(world, delegate, json_event({{"action", "motion.withdraw_objection"}, {"id", kMotion}}));
  expect_refused(world, delegate, register_office("BW", "BW-NEW"), Reason::SIGNER_NOT_AUTHORISED);
  world.advance_days(kDays);
  accept(world, delegate, close(), json_event(suspension()));
  world.advance_days(30);
  expect_refused(world, delegate, propose(world, suspension("GH", "MO-2"), "MO-2"), Reason::KEY_EXPIRED);
}

TEST(Decisions, CannotObjectToOwnKeyReplacementOrSuccessor) {
  World world = rules_3_world();
  const boost::json::object new_key{{"action", "key.assign"},
                                    {"party", "ZA"},
                                    {"replaces", root("ZA").public_key().hex()},
                                    {"public_key", key_named("ZA new").public_key().hex()},
                                    {"motion", kMotion}};
  accept(world, root("BW"), propose(world, new_key));
  expect_refused(world, root("ZA"), on_motion("object"), Reason::SIGNER_NOT_AUTHORISED);
  const boost::json::object chair{{"action", "chair.handover"}, {"code", "AE"}, {"motion", "MO-2"}};
  accept(world, root("BW"), propose(world, chair, "MO-2"));
  expect_refused(world, root("EC"), on_motion("object", "MO-2"), Reason::SIGNER_NOT_AUTHORISED);
  accept(world, root("AE"), on_motion("object", "MO-2"));  // The nominee itself may object.
}

TEST(Decisions, ViceChairTakesOverWithoutTheChair) {
  World world = rules_3_world();
  const v1::Event handover = json_event({{"action", "chair.handover"}, {"code", "IN"}});
  expect_refused(world, root("IN"), handover, Reason::TERM_NOT_ENDED);
  world.advance_days(366);
  expect_refused(world, root("BW"), handover, Reason::NOT_CHAIR);
  accept(world, root("IN"), handover);
  EXPECT_EQ(world.state().record<v1::ChairRecord>("chair").chair(), "IN");
  expect_refused(world, root("IN"), json_event({{"action", "chair.select_vice"}, {"code", "BW"}}),
                 Reason::NO_ADOPTED_MOTION);
}

TEST(Decisions, MeetingDecidesWhileInSession) {
  World world = rules_3_world();
  const auto at = [&](int minutes) { return format_time(TimeMs{world.now().value + minutes * 60'000}); };
  const std::string meeting = "PLENARY-2007";
  accept(world, root("EC"),
         json_event({{"action", "meeting.convene"},
                     {"id", meeting},
                     {"kind", "plenary"},
                     {"place", "Gaborone"},
                     {"begins", at(60)},
                     {"ends", at(600)}}));
  const v1::Event sign_in = json_event({{"action", "meeting.sign_in"}, {"id", meeting}});
  expect_refused(world, root("BW"), sign_in, Reason::WRONG_STATE);
  world.set_time(TimeMs{world.now().value + 60 * 60'000});
  const auto meeting_motion = [&](int minutes, const std::string& id = kMotion) {
    return with(propose(world, suspension("ZA", id), id), {{"meeting", meeting}, {"closes", at(minutes)}});
  };
  for (const char* code : {"BW", "EC", "IN"}) accept(world, root(code), sign_in);
  accept(world, observer("WDC"), sign_in);
  expect_refused(world, root("BW"), meeting_motion(10),
                 Reason::WRONG_STATE);  // Only three of seven members are present.
  accept(world, root("AE"), sign_in);
  expect_refused(world, root("BW"), meeting_motion(9), Reason::PERIOD_TOO_SHORT);
  expect_refused(world, root("BW"), meeting_motion(541), Reason::BAD_DATES);
  expect_refused(world, root("GH"), meeting_motion(10), Reason::SIGNER_NOT_AUTHORISED);
  accept(world, root("BW"), meeting_motion(10), meeting_motion(10, "MO-2"));
  EXPECT_EQ(world.state().record<v1::MotionRecord>("motion/MO-1").supports_needed(), 3);
  expect_refused(world, root("GH"), on_motion("object"), Reason::SIGNER_NOT_AUTHORISED);
  for (const char* code : {"BW", "EC", "IN"}) accept(world, root(code), support());
  for (const char* code : {"BW", "EC"}) accept(world, root(code), support("MO-2"));
  world.set_time(TimeMs{world.now().value + 10 * 60'000});
  expect_refused(world, root("BW"), close("adopted", "MO-2"), Reason::WRONG_RESULT);
  accept(world, root("BW"), close());
  accept(world, root("AE"), json_event(suspension()));

  world.advance_days(1);
  const boost::json::object minutes{{"action", "meeting.record"}, {"id", meeting},
                                    {"kind", "plenary"},          {"place", "Gaborone"},
                                    {"from_date", "2007-01-01"},  {"to_date", "2007-01-01"}};
  expect_refused(world, root("EC"), with(json_event(minutes), {{"attendance", {"XX"}}}), Reason::NOT_FOUND,
                 "events[0].meeting_report.attendance");
  accept(world, root("EC"), json_event(minutes));
  expect_refused(world, root("EC"), json_event(minutes), Reason::ALREADY_REPORTED, "events[0].meeting_report.cause");
  accept(world, root("EC"), with(json_event(minutes), {{"cause", "the place"}, {"place", "Francistown"}}));
  const auto record = world.state().record<v1::MeetingRecord>("meeting/" + meeting);
  EXPECT_EQ(record.version(), 2U);
  EXPECT_EQ(record.signed_in_size(), 5);
}

TEST(Decisions, MotionOpenedUnderVersion2KeepsItsRules) {
  v1::Genesis genesis = small_genesis(2);
  genesis.mutable_parameters()->set_written_quorum(0);
  World world(genesis);
  const std::string closes = format_time(TimeMs{world.now().value + kDays * kDayMs});
  accept(world, root("BW"),
         json_event({{"action", "motion.open"}, {"id", kMotion}, {"subject", "suspension:ZA"}, {"closes", closes}}));
  accept(world, root("EC"), json_event({{"action", "rules.begin"}, {"number", 3}}));
  world.advance_days(kDays);
  accept(world, root("GH"), close());
  expect_refused(world, root("GH"), json_event(suspension()), Reason::NOT_CHAIR);
  accept(world, root("EC"), json_event(suspension()));
}

}  // namespace
}  // namespace kimberlite::ledger
