// Tests meetings, motions, parameters, ids and review rounds under rules version 4.
#include <gtest/gtest.h>

#include "kimberlite/v1/motions.pb.h"
#include "kimberlite/v1/reviews.pb.h"
#include "node/facts/parameters.h"
#include "tests/unit/rules_4/rules_4_world.h"

namespace kimberlite::ledger {
namespace {

using namespace test;
using Fields = boost::json::object;

Fields measure_on_za(const char* kind, const char* motion = "MO-1") {
  return {{"action", "measure.impose"}, {"id", "M-ZA-1"},  {"target", "ZA"}, {"kind", kind},
          {"imposed_by", "PLENARY"},    {"motion", motion}};
}

v1::Event convene(const World& world, int begins, int ends) {
  return event_from({{"action", "meeting.convene"},
                     {"id", "PLENARY-1"},
                     {"kind", "plenary"},
                     {"place", "Gaborone"},
                     {"begins", in_days(world, begins)},
                     {"ends", in_days(world, ends)}});
}

void sign_in_four(World& world) {
  for (const char* code : {"BW", "EC", "IN", "AE"})
    accept(world, root(code), R"({"action":"meeting.sign_in","id":"PLENARY-1"})");
}

v1::Event in_meeting(const v1::Event& motion) {
  return with(motion, {{"meeting", "PLENARY-1"}});
}

constexpr const char* kObjection = R"({"action":"motion.object","id":"MO-1","cause":"no"})";

TEST(Meetings, NeedNoticeAndLastAtMostSevenDays) {
  World world = world_under(4);
  expect_refused(world, root("EC"), convene(world, 13, 14), Reason::PERIOD_TOO_SHORT);
  expect_refused(world, root("EC"), convene(world, 14, 22), Reason::BAD_DATES);
  accept(world, root("EC"), convene(world, 14, 21));

  World hasty = world_under(4, [](v1::Genesis& genesis) { genesis.mutable_parameters()->set_meeting_notice_days(2); });
  accept(hasty, root("EC"), convene(hasty, 2, 3));
}

TEST(Meetings, ALongMeetingOfVersion3EndsAfterSevenDaysAndTheAbsentCanThenObject) {
  World world = world_under(3);
  accept(world, root("EC"), convene(world, 0, 3650));
  sign_in_four(world);
  accept(world, root("EC"), in_meeting(motion_for(world, measure_on_za("removal"), 30)));
  upgrade_to_4(world);
  world.advance_days(7);
  expect_refused(world, root("ZA"), R"({"action":"meeting.sign_in","id":"PLENARY-1"})", Reason::WRONG_STATE);
  accept(world, root("ZA"), kObjection);
}

TEST(Meetings, DecideOrdinaryMattersQuicklyButNoReservedMatter) {
  World world = world_under(4);
  accept(world, root("EC"), convene(world, 14, 17));
  world.advance_days(14);
  sign_in_four(world);
  Fields monitored = measure_on_za("monitored_export");
  const std::vector<Fields> reserved{
      measure_on_za("removal"),
      measure_on_za("suspension"),
      measure_on_za("partial_export"),
      monitored,  // without an expert, no export could be approved
      {{"action", "measure.amend"}, {"id", "M-GH-2006A"}, {"motion", "MO-1"}},
      {{"action", "chair.handover"}, {"code", "BW"}, {"motion", "MO-1"}},
      {{"action", "rule.change"}, {"parameter", "validity_days"}, {"from", in_days(world, 99)}, {"motion", "MO-1"}},
      {{"action", "key.assign"},
       {"party", "ZA"},
       {"replaces", root("ZA").public_key().hex()},
       {"public_key", fresh_key("ZA", "assigned").public_key().hex()},
       {"motion", "MO-1"}}};
  for (const Fields& event : reserved)
    expect_refused(world, root("EC"), in_meeting(motion_for(world, event, 1)), Reason::PERIOD_TOO_SHORT);

  for (const char* expert : {"EC", "ZZZ"}) {
    monitored["approvers"] = boost::json::array{"WDC", expert};
    expect_refused(world, root("EC"), in_meeting(motion_for(world, monitored, 1)), Reason::PERIOD_TOO_SHORT);
  }

  monitored["approvers"] = boost::json::array{"WDC"};
  accept(world, root("EC"), in_meeting(motion_for(world, monitored, 1)));
  EXPECT_EQ(record_in<v1::MotionRecord>(world, "MO-1").supports_needed(), 3);
  expect_refused(world, root("ZA"), kObjection, Reason::SIGNER_NOT_AUTHORISED);
}

TEST(Meetings, AReservedMatterIsOpenedBeforehandNeedsTheWrittenQuorumAndIsOpenToTheAbsent) {
  World world = world_under(4);
  accept(world, root("EC"), convene(world, 14, 17));
  for (const int days : {13, 18})
    expect_refused(world, root("BW"), in_meeting(motion_for(world, measure_on_za("removal"), days)), Reason::BAD_DATES);
  accept(world, root("BW"), in_meeting(motion_for(world, measure_on_za("removal"), 15)));
  EXPECT_EQ(record_in<v1::MotionRecord>(world, "MO-1").supports_needed(), 4);
  support_by_four(world, "MO-1");
  world.advance_days(14);
  accept(world, root("GH"), kObjection);
  world.advance_days(1);
  accept(world, root("BW"), close_as("MO-1", "blocked"));
}

TEST(Motions, StayOpenForAtMost90DaysUnlessObjectionsNeedLonger) {
  World world = world_under(4);
  expect_refused(world, root("BW"), motion_for(world, measure_on_za("removal"), 91), Reason::BAD_DATES);
  accept(world, root("BW"), motion_for(world, measure_on_za("removal"), 90));
  World slow = world_under(4, [](v1::Genesis& genesis) { genesis.mutable_parameters()->set_objection_days(120); });
  accept(slow, root("BW"), motion_for(slow, measure_on_za("removal"), 121));
}

TEST(Motions, TheAuthorCanWithdrawOnlyBeforeTheDeadline) {
  World world = world_under(4);
  accept(world, root("BW"), motion_for(world, measure_on_za("removal")));
  support_by_four(world, "MO-1");
  World early = world;
  accept(early, root("BW"), close_as("MO-1", "withdrawn"));
  world.advance_days(10);
  expect_refused(world, root("BW"), close_as("MO-1", "withdrawn"), Reason::WRONG_RESULT);
}

TEST(Motions, LapseCountedFromTheirDeadlineAlsoIfAdoptedUnderVersion3) {
  for (const std::uint32_t rules : {3U, 4U}) {
    World world = world_under(rules);
    adopt_event(world, measure_on_za("suspension"));
    if (rules == 3) upgrade_to_4(world);
    world.advance_days(89);
    World in_time = world;
    accept(in_time, root("GH"), proposed_in(world, "MO-1"));
    world.advance_days(1);
    expect_refused(world, root("GH"), proposed_in(world, "MO-1"), Reason::TOO_LATE);
  }
}

TEST(Motions, AMeasureWhoseTermHasEndedIsNotImposed) {
  World world = world_under(4);
  Fields measure = measure_on_za("suspension");
  measure["until"] = in_days(world, 20);
  adopt_event(world, measure);
  world.advance_days(10);
  expect_refused(world, root("GH"), proposed_in(world, "MO-1"), Reason::BAD_DATES);
}

TEST(Motions, OnlyThoseWithAnEventSurviveTheUpgrade) {
  World world = world_under(2);
  accept(
      world, root("BW"),
      event_from(
          {{"action", "motion.open"}, {"id", "MO-1"}, {"subject", "suspension:ZA"}, {"closes", in_days(world, 10)}}));
  upgrade_to_4(world);
  support_by_four(world, "MO-1");
  world.advance_days(10);
  accept(world, root("BW"), close_as("MO-1", "adopted"));
  expect_refused(world, root("EC"), event_from(measure_on_za("suspension")), Reason::NO_ADOPTED_MOTION);

  // The admission of version 3 has no proofs for its keys.
  World three = world_under(3);
  accept(three, root("BW"),
         motion_for(three, {{"action", "participant.admit"},
                            {"code", "KE"},
                            {"name", "Kenya"},
                            {"member_states", 1},
                            {"role", "both"},
                            {"root_key", root("KE").public_key().hex()},
                            {"decision", "written"},
                            {"motion", "MO-1"}}));
  upgrade_to_4(three);
  support_by_four(three, "MO-1");
  three.advance_days(10);
  three.adds_key_proofs = false;
  accept(three, root("BW"), close_as("MO-1", "adopted"), proposed_in(three, "MO-1"));
}

TEST(Motions, VotesCountOnlyForThoseThatAreParticipantsAtTheDeadline) {
  const auto result_if_leaving = [](const char* leaver, bool za_objects, int delay_days, const char* result) {
    World world =
        world_under(4, [&](v1::Genesis& genesis) { genesis.mutable_parameters()->set_key_delay_days(delay_days); });
    accept(world, root("BW"), motion_for(world, measure_on_za("suspension")));
    support_by_four(world, "MO-1");
    if (za_objects) accept(world, root("ZA"), kObjection);
    accept(world, root(leaver), withdraw());
    world.advance_days(20);
    return world.submit(root("BW"), close_as("MO-1", result)).verdict();
  };
  EXPECT_EQ(result_if_leaving("ZA", true, 9, "adopted"), "accepted");
  EXPECT_EQ(result_if_leaving("ZA", true, 11, "blocked"), "accepted");
  EXPECT_EQ(result_if_leaving("AE", false, 9, "lapsed"), "accepted");
  EXPECT_EQ(result_if_leaving("AE", false, 11, "adopted"), "accepted");
}

TEST(Parameters, ChangesApplyInTheOrderOfTheirDatesFromVersion4) {
  World world = world_under(3);
  for (const auto& [id, value, days] : {std::tuple("MO-2", 30, 300), std::tuple("MO-1", 45, 150)}) {
    adopt_event(world, {{"action", "rule.change"},
                        {"parameter", "validity_days"},
                        {"value", value},
                        {"from", in_days(world, days)},
                        {"motion", id}});
    accept(world, root("BW"), proposed_in(world, id));
  }
  world.advance_days(400);
  const auto valid_for_40_days = [&] {
    return with(production(world, kNumber, "IN"), {{"expiry_day", world.today() + 40}});
  };
  EXPECT_TRUE(World(world).submit(office_key("BW"), valid_for_40_days()).accepted());
  upgrade_to_4(world);
  expect_refused(world, office_key("BW"), valid_for_40_days(), Reason::VALIDITY_TOO_LONG);
  EXPECT_EQ(facts::parameters_in_force(world.state(), world.now()).validity_days(), 30);
}

TEST(Ids, AnAdoptedMotionWhoseIdWasTakenUsesADerivedId) {
  for (const std::string motion : {"MO-1", "MO-WITH-AN-ID-OF-THIRTY-LETTERS"}) {
    World world = world_under(4);
    adopt_event(world, measure_on_za("removal", motion.c_str()));
    expect_refused(world, root("ZA"), impose("DECIDED-MO-1", "ZA", v1::MEASURE_KIND_SELF_SUSPENSION, "ZA"),
                   Reason::FIELD_OUT_OF_RANGE);
    accept(world, root("ZA"), impose("M-ZA-1", "ZA", v1::MEASURE_KIND_SELF_SUSPENSION, "ZA"));
    accept(world, root("GH"), proposed_in(world, motion));
    const std::string id = record_in<v1::MotionRecord>(world, motion).created_id();
    EXPECT_EQ(id.size(), motion == "MO-1" ? 12U : 32U);
    EXPECT_TRUE(id.starts_with("DECIDED-"));
    EXPECT_EQ(record_in<v1::MeasureRecord>(world, id).kind(), v1::MEASURE_KIND_REMOVAL);
    EXPECT_EQ(record_in<v1::ParticipantRecord>(world, "ZA").decision(), id);
  }
}

v1::Event invitation(const World& world, const char* id, int round = 1) {
  return event_from({{"action", "review.invite"},
                     {"id", id},
                     {"round", round},
                     {"from_date", date_in(world, 30)},
                     {"to_date", date_in(world, 33)}});
}

TEST(Ids, AnIdThatNamesAPartyIsOnlyForRecordsOfOrAboutIt) {
  World world = world_under(4);
  expect_refused(world, root("AE"), invitation(world, "RV-BW-2007"), Reason::WRONG_PARTY);
  expect_refused(world, root("AE"), invitation(world, "RV-2007-WDC"), Reason::WRONG_PARTY);
  accept(world, root("AE"), invitation(world, "RV-AE-2007"), invitation(world, "AE-IN-2007"));
  const auto indication = [](const char* about) {
    return event_from(
        {{"action", "indication.raise"}, {"id", "I-BW-1"}, {"about", about}, {"source", "press"}, {"text", "t"}});
  };
  expect_refused(world, root("AE"), indication("IN"), Reason::WRONG_PARTY);
  accept(world, root("AE"), indication("BW"));
  expect_refused(world, root("AE"), motion_for(world, measure_on_za("removal", "MO-GH-1")), Reason::WRONG_PARTY);
  accept(world, root("AE"), motion_for(world, measure_on_za("removal", "MO-ZA-1")));
}

TEST(ReviewRounds, OnlyTheChairOpensARound) {
  World world = world_under(4);
  const char* open = R"({"action":"review.open_round","round":2})";
  expect_refused(world, root("AE"), invitation(world, "RV-AE-2007", 2), Reason::FIELD_OUT_OF_RANGE);
  expect_refused(world, root("AE"), open, Reason::NOT_CHAIR);
  accept(world, root("EC"), open);
  expect_refused(world, root("EC"), open, Reason::EXISTS_ALREADY);
  accept(world, root("AE"), invitation(world, "RV-AE-2007", 2));
}

TEST(ReviewRounds, AVisitOfVersion3KeepsItsRoundWhenItIsRescheduled) {
  World world = world_under(3);
  accept(world, root("AE"), invitation(world, "RV-AE-2007", 3));
  upgrade_to_4(world);
  accept(world, root("AE"), invitation(world, "RV-AE-2007", 3));
}

TEST(ReviewRounds, APastVisitNamesRealPartiesAndCountsOnceItsLeaderOrTheChairConfirmsIt) {
  World world = world_under(4);
  const v1::Event past = AnyEvent(R"({"action":"review.record","id":"RV-EC-2005","round":1,"leader":"ZA",
      "from_date":"2005-05-01","to_date":"2005-05-03","observers":["WDC"]})")
                             .event;
  expect_refused(world, root("EC"), with(past, {{"observers", {"ZZZ"}}}), Reason::NOT_FOUND);
  expect_refused(world, root("EC"), with(past, {{"governments", {"US"}}}), Reason::NOT_FOUND);
  expect_refused(world, root("EC"), with(past, {{"leader", "EC"}}), Reason::NOT_ELIGIBLE);
  expect_refused(world, root("EC"), with(past, {{"round", 9}}), Reason::FIELD_OUT_OF_RANGE);
  accept(world, root("EC"), past);
  EXPECT_EQ(record_in<v1::ReviewRecord>(world, "RV-EC-2005").state(), v1::REVIEW_STATE_UNCONFIRMED);

  const char* confirmation = R"({"action":"review.confirm","id":"RV-EC-2005"})";
  expect_refused(world, root("EC"), confirmation, Reason::NOT_ELIGIBLE);
  expect_refused(world, root("BW"), confirmation, Reason::NOT_CHAIR);
  for (const char* code : {"ZA", "IN"}) {
    World confirmed = world;
    accept(confirmed, root(code), confirmation);
    EXPECT_EQ(record_in<v1::ReviewRecord>(confirmed, "RV-EC-2005").state(), v1::REVIEW_STATE_PUBLISHED);
    EXPECT_EQ(record_in<v1::ReviewRecord>(confirmed, "RV-EC-2005").confirmed_by(), code);
  }
}

TEST(Delegates, SignMinutesTeamsAndStatisticsFromVersion4) {
  World world = world_under(3, [](v1::Genesis& genesis) { genesis.mutable_observers(1)->set_kind("civil_society"); });
  for (const char* code : {"EC", "BW"})
    accept(world, root(code),
           event_from({{"action", "key.register"},
                       {"public_key", fresh_key(code, "delegate").public_key().hex()},
                       {"kind", "delegate"},
                       {"holder", "CLERK"},
                       {"to", in_days(world, 100)}}));
  accept(world, root("AE"), invitation(world, "RV-AE-2007"));
  const char* minutes = R"({"action":"meeting.record","id":"WG-1","kind":"plenary","place":"Antwerp",
      "from_date":"2007-02-01","to_date":"2007-02-02"})";
  const char* team =
      R"({"action":"review.team","id":"RV-AE-2007","leader":"ZA","governments":["IN"],"observers":["WDC","GW"]})";
  const char* production_report = R"({"action":"stats.production","period":"2006H2","carats":"1.00","usd":"1.00"})";
  const Signer of_chair = fresh_key("EC", "delegate");
  for (const char* event : {minutes, team, production_report})
    expect_refused(world, of_chair, event, Reason::SIGNER_NOT_AUTHORISED);
  upgrade_to_4(world);
  for (const char* event : {minutes, team})
    expect_refused(world, fresh_key("BW", "delegate"), event, Reason::NOT_CHAIR);
  accept(world, of_chair, minutes, team, production_report);
  expect_refused(world, of_chair, convene(world, 20, 21), Reason::SIGNER_NOT_AUTHORISED);
}

}  // namespace
}  // namespace kimberlite::ledger
