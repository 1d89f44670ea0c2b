// Tests membership: admission, withdrawal, removal, mergers, observers and the derived membership status.
#include <gtest/gtest.h>

#include <string>

#include "kimberlite/v1/roll.pb.h"
#include "node/ledger/membership/status.h"
#include "node/ledger/state_key.h"
#include "node/ledger/voting_set.h"
#include "tests/world/ledger.h"

namespace kimberlite::ledger {
namespace {

using namespace kimberlite::test;

boost::json::object named(const std::string& holder, const Signer& signer) {
  return {{"holder", holder}, {"public_key", signer.public_key().hex()}};
}

/// Returns an admission with one office and one trader that names `motion`.
v1::Event admit_whole(const std::string& code, const std::string& motion) {
  return with(admit(code, false), {{"motion", motion},
                                   {"bodies", {named(default_office(code), office_key(code))}},
                                   {"traders", {named(default_trader(code), trader(code))}}});
}

v1::ParticipantRecord participant(const World& world, const std::string& code) {
  return world.state().record<v1::ParticipantRecord>("participant/" + code);
}

v1::Event remove_by(const std::string& motion, const std::string& target) {
  return with(impose("M-REMOVAL", target, v1::MEASURE_KIND_REMOVAL, "PLENARY"), {{"motion", motion}});
}

v1::Event merge(const std::string& code, const std::string& into) {
  return with(R"({"action":"participant.merge"})", {{"code", code}, {"into", into}});
}

TEST(Membership, AdmittedParticipantCanTradeAtOnce) {
  World world = new_world(3);
  accept(world, root("EC"), admit_whole("NA", world.adopt("admit:NA")));
  accept(world, office_key("NA"), production(world, "NA-0000001", "EC"), ship("NA-0000001"));
  accept(world, office_key("EC"), confirm("NA-0000001", "EC"));
  accept(world, office_key("BW"), production(world, "BW-0000001", "NA"));
}

TEST(Membership, TheFirstFailingGuardGivesTheReason) {
  World world = new_world(3);
  world.impose("M-LR-1521", "NA", v1::MEASURE_KIND_EMBARGO_ORIGIN, "UNSC");
  expect_refused(world, root("BW"), admit_whole("BW", ""), Reason::ALREADY_ON_ROLL);
  expect_refused(world, root("BW"), with(admit_whole("NA", ""), {{"prefix", "EC"}}), Reason::NOT_CHAIR);
  expect_refused(world, root("EC"), with(admit_whole("NA", ""), {{"prefix", "EC"}}), Reason::CANDIDATE_EMBARGOED);
  expect_refused(world, root("EC"), with(admit_whole("TR", ""), {{"prefix", "EC"}}), Reason::PREFIX_TAKEN);
  expect_refused(world, root("EC"), with(admit_whole("TR", ""), {{"prefix", "EU"}}), Reason::PREFIX_TAKEN);
  expect_refused(world, root("EC"), admit_whole("TR", ""), Reason::NO_ADOPTED_MOTION);
  expect_refused(world, root("EC"), admit_whole("TR", world.adopt("admit:NA")), Reason::NO_ADOPTED_MOTION);
  const v1::Event good = admit_whole("TR", world.adopt("admit:TR"));
  expect_refused(world, root("EC"), with(good, {{"root_key", root("BW").public_key().hex()}}), Reason::KEY_EXISTS,
                 "events[0].participant_admit.root_key");
  expect_refused(world, root("EC"), with(good, {{"traders", {named(default_trader("TR"), office_key("TR"))}}}),
                 Reason::KEY_EXISTS, "events[0].participant_admit.traders");
}

TEST(Membership, NonMemberCannotIssue) {
  World world = new_world();
  expect_refused(world, office_key("CG"), production(world, "CG-0000001", "EC"), Reason::NOT_A_PARTICIPANT);
}

TEST(Membership, RemovalDropsValidatorAndReadmissionEndsRemoval) {
  World world = new_world(3);
  accept(world, root("EC"), remove_by(world.adopt("removal:ZA"), "ZA"));
  EXPECT_EQ(participant(world, "ZA").left_by(), v1::ROLL_EXIT_REMOVAL);
  EXPECT_FALSE(voting_set(world.state()).validators.index_of(node("ZA").public_key()));
  world.begin_next_epoch();
  expect_refused(world, office_key("ZA"), production(world, "ZA-0000001", "EC"), Reason::NOT_A_PARTICIPANT);
  expect_refused(world, root("EC"), with(lift("M-REMOVAL"), {{"motion", world.adopt("lift:M-REMOVAL")}}),
                 Reason::WRONG_STATE);

  world.advance_days(100);
  const v1::Event back = with(admit("ZA", false), {{"motion", world.adopt("admit:ZA")}});
  const v1::Event another_key = with(back, {{"root_key", key_named("new government").public_key().hex()}});
  expect_refused(world, root("EC"), another_key, Reason::UNKNOWN_KEY, "events[0].participant_admit.root_key");
  accept(world, root("EC"), back);
  EXPECT_NE(world.state().record<v1::MeasureRecord>("measure/M-REMOVAL").to_ms(), 0);
  ASSERT_EQ(participant(world, "ZA").past_size(), 1);
  EXPECT_EQ(participant(world, "ZA").past(0).left_by(), v1::ROLL_EXIT_REMOVAL);
  accept(world, office_key("ZA"), production(world, "ZA-0000001", "EC"));
}

TEST(Membership, SuccessorReceivesAndShipsAfterMerger) {
  World world = new_world(2);
  accept(world, office_key("BW"), production(world, "BW-0000001", "ZA"), ship("BW-0000001"));
  accept(world, office_key("ZA"), production(world, "ZA-0000001", "AE"));
  expect_refused(world, root("AE"), merge("ZA", "EC"), Reason::SIGNER_NOT_AUTHORISED);
  accept(world, root("ZA"), merge("ZA", "EC"));
  expect_refused(world, root("ZA"), merge("ZA", "EC"), Reason::EXISTS_ALREADY);
  expect_refused(world, root("IN"), merge("ZA", "IN"), Reason::WRONG_STATE);
  expect_refused(world, office_key("EC"), confirm("BW-0000001", "EC"), Reason::NOT_IMPORTING_AUTHORITY);
  accept(world, root("EC"), merge("ZA", "EC"));  // EC is also the Chair.

  EXPECT_EQ(participant(world, "ZA").successor(), "EC");
  EXPECT_EQ(participant(world, "EC").member_states(), 2U);
  accept(world, office_key("EC"), confirm("BW-0000001", "EC"), ship("ZA-0000001"));
  accept(world, office_key("EC"), reexport(world, "EC-0000001", "AE", {{"BW-0000001", 100}}, "BW"));
  expect_refused(world, office_key("ZA"), production(world, "ZA-0000002", "AE"), Reason::NOT_A_PARTICIPANT);
  accept(world, office_key("EC"), with(production(world, "EC-0000002", "AE"), {{"origin", "ZA"}}));
}

TEST(Membership, SplitMovesTerritoryToNewParticipant) {
  World world = new_world(3);
  const v1::Event greenland = admit_whole("GL", world.adopt("admit:GL"));
  expect_refused(world, root("EC"), greenland, Reason::EXISTS_ALREADY, "events[0].participant_admit.territories");
  accept(world, root("EC"), with(greenland, {{"splits_from", "EC"}}));
  accept(world, office_key("GL"), production(world, "GL-0000001", "EC"));
}

TEST(Membership, ViceChairPresidesAfterChairLeaves) {
  World world = new_world(3);
  accept(world, root("EC"), withdraw());
  world.begin_next_epoch();
  expect_refused(world, root("EC"), admit_whole("NA", world.adopt("admit:NA")), Reason::NOT_CHAIR);
  accept(world, root("IN"), admit_whole("NA", world.adopt("admit:NA")));
  expect_refused(world, root("EC"), register_office("EC", "EC-NEW"), Reason::NOT_A_PARTICIPANT);
}

TEST(Membership, ObserverIsAdmittedAndLeaves) {
  World world = new_world(2);
  const v1::Event undecided = with(R"({"action":"observer.admit","code":"PAC","name":"Partnership Africa Canada",
                                       "kind":"civil society"})",
                                   {{"public_key", observer("PAC").public_key().hex()}});
  expect_refused(world, root("EC"), undecided, Reason::NO_ADOPTED_MOTION);
  const v1::Event admission = with(undecided, {{"motion", world.adopt("admit:PAC")}});
  accept(world, root("EC"), admission);
  expect_refused(world, root("EC"), admission, Reason::PARTICIPANT_EXISTS);
  const char* leaving = R"({"action":"observer.leave","cause":"the scheme lost its meaning"})";
  expect_refused(world, root("BW"), leaving, Reason::SIGNER_NOT_AUTHORISED);
  accept(world, observer("PAC"), leaving);
  expect_refused(world, observer("PAC"), leaving, Reason::KEY_REVOKED);
}

TEST(Membership, AnApplicationIsAssessedAndEndsWithTheAdmission) {
  World world = new_world(3);
  const char* application = R"({"action":"roll.apply","code":"NA","name":"Namibia","authorities":"Ministry of Mines"})";
  const char* assessment = R"({"action":"roll.assess","code":"NA","recommendation":"admit",
                               "text":"three missions found its controls in order"})";
  expect_refused(world, root("EC"), assessment, Reason::NOT_FOUND);
  expect_refused(world, root("BW"), application, Reason::NOT_CHAIR);
  accept(world, root("EC"), application, assessment, admit_whole("NA", world.adopt("admit:NA")));
  const auto record = world.state().record<v1::ApplicationRecord>("application/NA");
  EXPECT_EQ(record.assessments_size(), 1);
  EXPECT_EQ(record.admitted_ms(), world.now().value);
  expect_refused(world, root("EC"), assessment, Reason::NOT_FOUND);
}

TEST(Membership, ImporterDeclaresRecognitionAndReceiptPolicy) {
  World world = new_world();
  accept(world, root("AE"), R"({"action":"recognition.declare","participant":"LR"})");
  EXPECT_EQ(world.state().record<v1::RecognitionRecord>("recognition/AE-LR").from_ms(), 0);
  expect_refused(world, root("AE"), R"({"action":"recognition.declare","participant":"XX"})", Reason::NOT_FOUND);

  accept(world, office_key("BW"), production(world, "BW-0000001", "IN"), ship("BW-0000001"));
  expect_refused(world, office_key("IN"), confirm("BW-0000001", "IN"), Reason::ACKNOWLEDGEMENT_MISSING);
  accept(world, root("IN"), R"({"action":"participant.receipts","policy":"authority_only"})");
  accept(world, office_key("IN"), confirm("BW-0000001", "IN"));
}

TEST(MembershipStatus, IsDerivedForAnyDay) {
  World world = new_world(3);
  const TimeMs before = world.now();
  accept(world, root("EC"), remove_by(world.adopt("removal:ZA"), "ZA"));
  world.begin_next_epoch();
  world.advance_days(10);
  const TimeMs removed = world.now();
  const v1::Event back = with(admit("ZA", false), {{"motion", world.adopt("admit:ZA")}});
  world.advance_days(10);
  accept(world, root("EC"), back);
  const v1::ParticipantRecord za = participant(world, "ZA");
  EXPECT_EQ(membership_status_at(za, {}, TimeMs{before.value - 1}), MembershipStatus::kActive);
  EXPECT_EQ(membership_status_at(za, {}, removed), MembershipStatus::kRemoved);
  EXPECT_EQ(membership_status_at(za, {}, world.now()), MembershipStatus::kActive);
  const auto ghana = world.state().record<v1::MeasureRecord>("measure/M-GH-2006A");
  EXPECT_EQ(membership_status_at(participant(world, "GH"), {ghana}, world.now()), MembershipStatus::kMonitored);
  EXPECT_EQ(membership_status_at(participant(world, "LR"), {}, world.now()), MembershipStatus::kNotAdmitted);
  EXPECT_FALSE(may_trade(MembershipStatus::kRemoved));
  EXPECT_EQ(membership_status_name(MembershipStatus::kMonitored), "monitored");
}

}  // namespace
}  // namespace kimberlite::ledger
