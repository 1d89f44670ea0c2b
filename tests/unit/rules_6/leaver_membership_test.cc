// Checks how a participant returns to paper and comes back: the motion, its keys, its validator and its offices.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "kimberlite/v1/chair.pb.h"
#include "kimberlite/v1/motions.pb.h"
#include "tests/unit/rules_6/leaving.h"

namespace kimberlite::ledger {
namespace {

using test::accept;
using test::expect_refused;
using test::root;
using testing::ElementsAre;
using testing::IsEmpty;

v1::Event seal_for(const test::Signer& recovery) {
  return event_from({{"action", "key.seal"}, {"next_digest", recovery_digest(recovery)}});
}

v1::Event replacement_naming(const test::Signer& next) {
  return event_from({{"action", "key.replace"}, {"next_digest", recovery_digest(next)}});
}

TEST_F(Leaving, IsRefusedUnderVersion5) {
  world = world_under(5);
  expect_refused(world, root("BW"), motion_for(world, listing_of(world, "AE"), 24), Reason::ALREADY_CONNECTED);
}

TEST_F(Leaving, SilentParticipantGetsTimeToReplaceAStolenKeyAndObject) {
  expect_refused(world, root("BW"), motion_for(world, listing_of(world, "AE"), 23), Reason::PERIOD_TOO_SHORT);
  start([](v1::Genesis& genesis) { genesis.mutable_parameters()->set_self_objection(false); });
  const boost::json::object listing = listing_of(world, "AE");
  const std::string id(listing.at("motion").as_string());
  accept(world, root("BW"), motion_for(world, listing, 24));
  support_by_four(world, id);
  accept(world, root("AE"), event_from({{"action", "motion.object"}, {"id", id}, {"cause", "we are here"}}));
  world.advance_days(24);
  accept(world, root("BW"), close_as(id, "blocked"));
}

TEST_F(Leaving, OwnMotionTakesTheUsualTimeAndKeepsTheRecord) {
  const v1::ParticipantRecord before = participant();
  const boost::json::object listing = listing_of(world, "AE");
  const std::string id(listing.at("motion").as_string());
  accept(world, root("AE"), motion_for(world, listing));
  support_by_four(world, id);
  world.advance_days(10);
  accept(world, root("AE"), close_as(id, "adopted"), event_from(listing));
  EXPECT_TRUE(participant().unconnected());
  EXPECT_EQ(participant().admitted_ms(), before.admitted_ms());
  EXPECT_EQ(participant().role(), before.role());
  EXPECT_EQ(participant().receipt_policies_size(), 1);
}

TEST_F(Leaving, LeaverIsTheOnlyEntryAndKeepsItsPrefix) {
  boost::json::object listing = listing_of(world, "AE");
  listing["participants"].as_array().push_back(listing_of(world, "KE")["participants"].at(0));
  expect_refused(world, root("BW"), motion_for(world, listing, 24), Reason::ALREADY_CONNECTED);
  listing = listing_of(world, "AE");
  listing["participants"].at(0).as_object()["prefix"] = "XA";
  expect_refused(world, root("BW"), motion_for(world, listing, 24), Reason::ALREADY_CONNECTED);
}

TEST_F(Leaving, OlderListingDoesNotDisconnectANewcomer) {
  const boost::json::object listing = listing_of(world, "AO");
  adopt_event(world, listing);
  connect(world, "AO");
  accept(world, root("BW"), event_from(listing));
  EXPECT_FALSE(participant("AO").unconnected());
}

TEST_F(Leaving, FormerMemberRegainsMembership) {
  accept(world, root("AE"), test::withdraw());
  world.advance_days(30);
  leave();
  EXPECT_EQ(participant().withdrawn_ms(), 0);
  EXPECT_EQ(participant().past_size(), 1);
  world.advance_days(5);
  by("EC", record_printed(world, "AE-0000007", "EC"));
  come_back();
  accept(world, root("AE"), test::register_office("AE", "AE-PORT"));
}

TEST_F(Leaving, ListingDoesNotUndoALaterRemoval) {
  const boost::json::object listing = listing_of(world, "AE");
  adopt_without(world, "AE", listing, 24);
  decide_without_leaver({{"action", "measure.impose"},
                         {"id", "M-OUT"},
                         {"target", "AE"},
                         {"kind", "removal"},
                         {"imposed_by", "PLENARY"},
                         {"motion", "MO-OUT"}});
  expect_refused(world, root("BW"), event_from(listing), Reason::NOT_A_PARTICIPANT);
}

TEST_F(Leaving, KeysAreSuspendedAndResume) {
  const test::Signer second = test::office_key("AE", "AE-PORT");
  accept(world, root("AE"), test::register_office("AE", "AE-PORT"));
  ship_to("AE");
  leave();
  refused("AE", test::arrive(test::kNumber), Reason::NOT_CONNECTED);
  expect_refused(world, test::trader("AE"), test::acknowledge(test::kNumber), Reason::NOT_CONNECTED);
  for (const v1::Event& event :
       {test::register_office("AE", "AE-NEW"), test::withdraw(), motion_for(world, listing_of(world, "KE"))})
    expect_refused(world, root("AE"), event, Reason::NOT_CONNECTED);
  accept(world, root("AE"), test::revoke(second));
  come_back();
  by("AE", test::arrive(test::kNumber));
  expect_refused(world, second, test::hold(test::kNumber), Reason::KEY_REVOKED);
  EXPECT_EQ(participant().receipt_policies_size(), 1);
}

TEST_F(Leaving, OnlyItsCurrentRootKeyBringsItBack) {
  const test::Signer recovery = fresh_key("AE", "recovery");
  accept(world, root("AE"), seal_for(recovery));
  leave();
  const auto with_root = [&](const test::Signer& key) {
    return readmission_of(world, "AE", {{"root_key", key.public_key().hex()}});
  };
  expect_refused(world, root("BW"), motion_for(world, with_root(fresh_key("AE", "other"))), Reason::UNKNOWN_KEY);
  accept(world, recovery, replacement_naming(fresh_key("AE", "next")));
  expect_refused(world, root("BW"), motion_for(world, with_root(root("AE"))), Reason::UNKNOWN_KEY);

  const boost::json::object admission = with_root(recovery);
  adopt_without(world, "AE", admission);
  const v1::Event event = proposed_in(world, std::string(admission.at("motion").as_string()));
  expect_refused(world, root("EC"), event, Reason::SIGNER_NOT_AUTHORISED);
  accept(world, recovery, event);
  EXPECT_FALSE(participant().unconnected());
  EXPECT_EQ(participant().root_replacements(), 1);
}

TEST_F(Leaving, ReadmissionCannotReplaceTheRecoveryKeyAtOnce) {
  const test::Signer recovery = fresh_key("AE", "recovery");
  const test::Signer thiefs = fresh_key("AE", "thief");
  accept(world, root("AE"), seal_for(recovery));
  leave();
  come_back({{"next_root_digest", recovery_digest(thiefs)}});
  expect_refused(world, thiefs, replacement_naming(fresh_key("AE", "next")), Reason::UNKNOWN_KEY);
  accept(world, recovery, replacement_naming(fresh_key("AE", "next")));
}

TEST_F(Leaving, ListingItAgainKeepsItsHistory) {
  const test::Signer recovery = fresh_key("AE", "recovery");
  accept(world, root("AE"), seal_for(recovery));
  leave();
  accept(world, recovery, replacement_naming(fresh_key("AE", "next")));
  boost::json::object listing = listing_of(world, "AE");
  listing["participants"].at(0).as_object()["prefix"] = "XA";
  decide_without_leaver(listing);
  by("EC", test::with(record_printed(world, "XA-0000001", "EC"),
                      {{"exporter", "AE"}, {"origins", boost::json::array(1, "AE")}}));
  EXPECT_EQ(participant().root_replacements(), 1);
  expect_refused(world, root("BW"), motion_for(world, readmission_of(world, "AE")), Reason::UNKNOWN_KEY);
}

TEST_F(Leaving, ViceChairPresidesAndItsVacancyIsFilledAtOnce) {
  const auto convene = [&](const char* id) {
    return event_from({{"action", "meeting.convene"},
                       {"id", id},
                       {"kind", "plenary"},
                       {"place", "Gaborone"},
                       {"agenda_digest", test::digest_of('a')},
                       {"begins", in_days(world, 60)},
                       {"ends", in_days(world, 61)}});
  };
  expect_refused(world, root("IN"), convene("PL-1"), Reason::NOT_CHAIR);
  leave("EC");
  accept(world, root("IN"), convene("PL-1"));
  leave("IN");
  decide_without_leaver({{"action", "chair.select_vice"}, {"code", "ZA"}, {"motion", "MO-VICE"}});
  accept(world, root("ZA"), convene("PL-2"));
}

TEST_F(Leaving, QuorumStaysWithinReachAtEverySize) {
  start([](v1::Genesis& genesis) { genesis.mutable_parameters()->set_written_quorum(7); });
  int connected = 7;
  for (const char* code : {"AE", "ZA", "CI", "GH", "IN", "EC"}) {
    leave(code);
    const std::string id = "MO-AFTER-" + std::to_string(connected);
    accept(
        world, root("BW"),
        event_from({{"action", "motion.open"}, {"id", id}, {"subject", "a question"}, {"closes", in_days(world, 10)}}));
    EXPECT_EQ(record_in<v1::MotionRecord>(world, id).supports_needed(), --connected);
  }
  expect_refused(world, root("BW"), motion_for(world, listing_of(world, "BW")), Reason::WRONG_STATE);
}

/// Only BW, EC, IN and AE have validators.
class LeavingSeat : public Leaving {
 public:
  LeavingSeat() { keep_four_validators(); }

  void keep_four_validators() {
    auto set = record_in<v1::ValidatorsRecord>(world);
    auto& entries = *set.mutable_validators();
    const auto is_further = [](const v1::ValidatorEntry& entry) {
      return !std::string("AE BW EC IN").contains(entry.participant());
    };
    entries.erase(std::remove_if(entries.begin(), entries.end(), is_further), entries.end());
    world.state().put(key_of<v1::ValidatorsRecord>(), set);
  }
  void add_fifth_validator() {
    const test::Signer node = fresh_key("ZA", "fifth");
    accept(world, root("ZA"), test::register_node(node.public_key(), "za.example:7100"));
    accept(world, node, event_from({{"action", "node.ready"}, {"public_key", node.public_key().hex()}}));
  }
  void send_any_event_in_next_epoch() {
    world.begin_next_epoch();
    ship_to("IN");
  }
  [[nodiscard]] std::vector<std::string> seats() const {
    std::vector<std::string> codes;
    const auto set = record_in<v1::ValidatorsRecord>(world);
    for (const v1::ValidatorEntry& entry : set.validators()) codes.push_back(entry.participant());
    return codes;
  }
};

TEST_F(LeavingSeat, EndsAtOnceIfFourRemain) {
  add_fifth_validator();
  world.begin_next_epoch();
  leave();
  EXPECT_THAT(seats(), ElementsAre("BW", "EC", "IN", "ZA"));
  expect_refused(world, root("AE"), test::register_node("AE/new", "ae.example:7100"), Reason::NOT_CONNECTED);
}

TEST_F(LeavingSeat, StaysUnderItsRootKeyUntilAFifthHasJoined) {
  const test::Signer early = fresh_key("AE", "early");
  const test::Signer late = fresh_key("AE", "late");
  accept(world, root("AE"), test::register_node(early.public_key()));
  leave();
  EXPECT_NE(key_record_of(world, early).revoked_ms(), 0);
  EXPECT_THAT(seats(), ElementsAre("AE", "BW", "EC", "IN"));
  accept(world, root("AE"), test::register_node(late.public_key()));

  add_fifth_validator();
  send_any_event_in_next_epoch();
  EXPECT_THAT(seats(), ElementsAre("BW", "EC", "IN", "ZA"));
  EXPECT_NE(key_record_of(world, test::node("AE")).revoked_ms(), 0);
  EXPECT_NE(key_record_of(world, late).revoked_ms(), 0);
  EXPECT_THAT(record_in<v1::NetworkRecord>(world).departures(), IsEmpty());
}

TEST_F(LeavingSeat, StaysIfItsParticipantComesBackFirst) {
  leave();
  come_back();
  add_fifth_validator();
  send_any_event_in_next_epoch();
  EXPECT_THAT(seats(), ElementsAre("AE", "BW", "EC", "IN", "ZA"));
}

TEST_F(LeavingSeat, OfAWithdrawnParticipantEndsOnceAFifthHasJoined) {
  for (const int version_at_withdrawal : {5, 6}) {
    world = world_under(version_at_withdrawal);
    keep_four_validators();
    accept(world, root("AE"), test::withdraw());
    world.advance_days(15);
    ship_to("IN", "BW-0000002");
    if (version_at_withdrawal == 5) accept(world, root("EC"), R"({"action":"rules.begin","number":6})");
    world.advance_days(1);
    add_fifth_validator();
    send_any_event_in_next_epoch();
    EXPECT_THAT(seats(), ElementsAre("BW", "EC", "IN", "ZA")) << version_at_withdrawal;
  }
}

}  // namespace
}  // namespace kimberlite::ledger
