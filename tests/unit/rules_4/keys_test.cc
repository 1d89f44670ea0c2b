// Tests proofs of possession, key recovery, withdrawal, the write quota and traders' keys under rules version 4.
#include <gtest/gtest.h>

#include "kimberlite/v1/keys.pb.h"
#include "node/ledger/voting_set.h"
#include "tests/unit/rules_4/rules_4_world.h"

namespace kimberlite::ledger {
namespace {

using namespace test;
using boost::json::object;

Signer za_recovery() {
  return fresh_key("ZA", "recovery");
}

void give_za_a_recovery_key(v1::Genesis& genesis) {
  fill(*genesis.mutable_participants(4), {{"next_root_digest", recovery_digest(za_recovery())}});
}

v1::Event set_recovery(const Signer& key) {
  return event_from({{"action", "key.seal"}, {"next_digest", recovery_digest(key)}});
}

v1::Event replace_root(const Signer& next_recovery) {
  return event_from({{"action", "key.replace"}, {"next_digest", recovery_digest(next_recovery)}});
}

v1::Event registration(const Signer& key, const char* kind, const char* holder) {
  return event_from({{"action", "key.register"},
                     {"public_key", key.public_key().hex()},
                     {"kind", kind},
                     {"holder", holder},
                     {"to", "2099-01-01T00:00:00Z"}});
}

v1::Event approval(const Signer& key) {
  return event_from({{"action", "key.approve"}, {"public_key", key.public_key().hex()}});
}

object assignment_to_za() {
  return {{"action", "key.assign"},
          {"party", "ZA"},
          {"replaces", root("ZA").public_key().hex()},
          {"public_key", fresh_key("ZA", "assigned").public_key().hex()},
          {"motion", "MO-1"}};
}

object admission_of_ke() {
  return {{"action", "participant.admit"},
          {"code", "KE"},
          {"name", "Kenya"},
          {"member_states", 1},
          {"role", "both"},
          {"root_key", root("KE").public_key().hex()},
          {"next_root_digest", recovery_digest(fresh_key("KE", "recovery"))},
          {"bodies", {object{{"holder", "KE-AUTHORITY"}, {"public_key", office_key("KE").public_key().hex()}}}},
          {"decision", "written"},
          {"motion", "MO-1"}};
}

v1::Event application_of(const Signer& key) {
  return event_from({{"action", "roll.apply"},
                     {"code", key.party},
                     {"name", "Kenya"},
                     {"authorities", "Ministry"},
                     {"root_key", key.public_key().hex()}});
}

constexpr const char* kBan = R"({"action":"ban.impose","origin":"CI","instrument":"law"})";

TEST(Proofs, EveryEventThatAddsAKeyNeedsOne) {
  World world = world_under(4);
  const std::vector<v1::Event> events{registration(fresh_key("EC", "new"), "trader", "EC-NEW"),
                                      register_node("EC/new node"), motion_for(world, admission_of_ke()),
                                      motion_for(world, assignment_to_za()),
                                      motion_for(world, {{"action", "observer.admit"},
                                                         {"code", "PAC"},
                                                         {"name", "Partnership"},
                                                         {"kind", "other"},
                                                         {"public_key", observer("PAC").public_key().hex()},
                                                         {"motion", "MO-1"}})};
  world.adds_key_proofs = false;
  for (const v1::Event& event : events) {
    expect_refused(world, root("EC"), event, Reason::MISSING_FIELD);
    EXPECT_TRUE(World(world).submit(root("EC"), with_key_proofs(event, world_chain_id(), "EC")).accepted());
  }
}

TEST(Proofs, AnApplicationWithoutOneOnlyNamesTheKey) {
  World world = world_under(4);
  const Signer of_bw = trader("BW", "BW-NEW");
  world.adds_key_proofs = false;
  accept(world, root("EC"), application_of({"KE", of_bw.key}));
  expect_refused(world, {"KE", of_bw.key}, kBan, Reason::NOT_A_PARTICIPANT);
  EXPECT_FALSE(world.state().contains(signing_key_key(of_bw.public_bytes())));

  world.adds_key_proofs = true;
  accept(world, root("BW"), registration(of_bw, "trader", "BW-NEW"));
  accept(world, root("EC"), application_of(root("KE")));
  EXPECT_EQ(key_record_of(world, of_bw).revoked_ms(), 0);
  EXPECT_TRUE(key_record_of(world, root("KE")).kind() == v1::KEY_KIND_ROOT);
}

TEST(Proofs, AProofFromAMotionServesNoOtherPartyOrUse) {
  World world = world_under(4);
  adopt_event(world, assignment_to_za());
  v1::KeyAssign assign;
  ASSERT_TRUE(proposed_in(world, "MO-1").other().UnpackTo(&assign));
  v1::Event as_node = register_node(fresh_key("ZA", "assigned").public_key());
  as_node.mutable_node_register()->set_proof(assign.proof());
  for (const char* code : {"ZA", "AE"}) expect_refused(world, root(code), as_node, Reason::PROOF_INVALID);
}

TEST(Proofs, ARevokedKeyOfTheGenesisDocumentCannotBeRegisteredAgain) {
  World world = world_under(4);
  accept(world, root("BW"), revoke(trader("BW")));
  expect_refused(world, root("AE"), registration(trader("BW"), "trader", "AE-NEW"), Reason::KEY_EXISTS);
}

TEST(Admission, SurvivesATakenRecoveryDigestAndAReplacedApplication) {
  World world = world_under(4);
  accept(world, root("EC"), application_of(root("KE")));
  adopt_event(world, admission_of_ke());
  accept(world, root("AE"), set_recovery(fresh_key("KE", "recovery")));
  const Signer made_by_chair = fresh_key("KE", "made by the Chair");
  accept(world, root("EC"), application_of(made_by_chair),
         with(application_of(made_by_chair), {{"root_key", nullptr}}));
  expect_refused(world, made_by_chair, set_recovery(fresh_key("KE", "kept")), Reason::NOT_A_PARTICIPANT);

  accept(world, root("GH"), proposed_in(world, "MO-1"));
  expect_refused(world, made_by_chair, kBan, Reason::KEY_REVOKED);
  accept(world, root("KE"), kBan);
  accept(world, office_key("KE"), with(production(world, "KE-0000001", "EC"), {{"exporter_trader", nullptr}}));
  world.advance_days(20);
  accept(world, fresh_key("KE", "recovery"), replace_root(fresh_key("KE", "second recovery")));
}

TEST(Admission, ARemovedParticipantReturnsWithItsRootKeyAndRecoveryKey) {
  World world = world_under(4, give_za_a_recovery_key);
  adopt_event(world, {{"action", "measure.impose"},
                      {"id", "M-1"},
                      {"target", "ZA"},
                      {"kind", "removal"},
                      {"imposed_by", "PLENARY"},
                      {"motion", "MO-OUT"}});
  accept(world, root("BW"), proposed_in(world, "MO-OUT"));
  object admission = admission_of_ke();
  admission["code"] = "ZA";
  admission["root_key"] = root("ZA").public_key().hex();
  admission["next_root_digest"] = recovery_digest(za_recovery());
  adopt_event(world, admission);
  accept(world, root("BW"), proposed_in(world, "MO-1"));
  accept(world, office_key("ZA"), production(world, "ZA-0000001", "EC"));
  accept(world, za_recovery(), replace_root(fresh_key("ZA", "next")));
}

TEST(Admission, TheParentOfANewStateCannotBlockItByLeaving) {
  World world = world_under(4);
  object admission = admission_of_ke();
  admission["splits_from"] = "ZA";
  adopt_event(world, admission);
  accept(world, root("ZA"), withdraw());
  world.advance_days(14);
  accept(world, root("BW"), proposed_in(world, "MO-1"));
}

TEST(Recovery, AnObserversFirstRecoveryKeyWorksAfterTheDelay) {
  World world = world_under(4);
  const Signer recovery = fresh_key("WDC", "recovery");
  accept(world, observer("WDC"), set_recovery(recovery));
  world.advance_days(13);
  expect_refused(world, recovery, replace_root(fresh_key("WDC", "next")), Reason::UNKNOWN_KEY);
  world.advance_days(1);
  accept(world, recovery, replace_root(fresh_key("WDC", "next")));
  EXPECT_NE(key_record_of(world, observer("WDC")).revoked_ms(), 0);
}

TEST(Recovery, ARecoveryKeyEndsWithTheRootKeyThatAMotionReplaces) {
  World world = world_under(4, give_za_a_recovery_key);
  adopt_event(world, assignment_to_za());
  accept(world, root("BW"), proposed_in(world, "MO-1"));
  World vetoed = world;
  accept(vetoed, za_recovery(), revoke(fresh_key("ZA", "assigned")));
  accept(vetoed, root("ZA"), withdraw());
  world.advance_days(14);
  expect_refused(world, za_recovery(), replace_root(fresh_key("ZA", "next")), Reason::UNKNOWN_KEY);
  accept(world, fresh_key("ZA", "assigned"), kBan);
}

TEST(Recovery, AThiefCannotOutrunAMotionThatAssignsANewKey) {
  World world = world_under(4);
  const Signer thiefs = fresh_key("ZA", "thief");
  accept(world, root("BW"), motion_for(world, assignment_to_za()));
  accept(world, root("ZA"), set_recovery(thiefs), withdraw());
  expect_refused(world, thiefs, replace_root(fresh_key("ZA", "next")), Reason::UNKNOWN_KEY);
  support_by_four(world, "MO-1");
  world.advance_days(10);
  accept(world, root("BW"), close_as("MO-1", "adopted"));
  // Under version 3, the second event would store the signer's record as it was before the first.
  EXPECT_EQ(world.submit(root("ZA"), {proposed_in(world, "MO-1"), set_recovery(fresh_key("ZA", "next"))}).verdict(),
            "SIGNER_NOT_AUTHORISED");
  accept(world, root("BW"), proposed_in(world, "MO-1"));
  for (const v1::Event& event :
       {withdraw(), impose("ZA-1", "ZA", v1::MEASURE_KIND_SELF_SUSPENSION, "ZA"),
        registration(fresh_key("ZA", "delegate"), "delegate", "ZA-DELEGATE"), register_node("ZA/thief's node")})
    expect_refused(world, root("ZA"), event, Reason::SIGNER_NOT_AUTHORISED);
  world.advance_days(5);
  expect_refused(world, thiefs, revoke(fresh_key("ZA", "assigned")), Reason::UNKNOWN_KEY);
  world.advance_days(9);
  accept(world, fresh_key("ZA", "assigned"), kBan);
}

TEST(Recovery, UndoesAWithdrawalARecentSelfSuspensionAndTheDelegates) {
  World world = world_under(3, give_za_a_recovery_key);
  const Signer older = fresh_key("ZA", "older delegate");
  const Signer newer = fresh_key("ZA", "newer delegate");
  const Signer owners = fresh_key("ZA", "owner's delegate");
  accept(world, root("ZA"), registration(older, "delegate", "ZA-OLDER"));
  upgrade_to_4(world);
  accept(world, root("ZA"), registration(newer, "delegate", "ZA-NEWER"), withdraw(),
         impose("ZA-1", "ZA", v1::MEASURE_KIND_SELF_SUSPENSION, "ZA"), register_node("ZA/thief's node"));
  world.advance_days(13);
  accept(world, za_recovery(), replace_root(fresh_key("ZA", "next")), registration(owners, "delegate", "ZA-OWN"));
  world.advance_days(5);
  accept(world, office_key("ZA"), production(world, "ZA-0000001", "EC"));
  EXPECT_EQ(record_in<v1::ParticipantRecord>(world, "ZA").decision(), "");
  EXPECT_TRUE(voting_set(world.state()).addresses.contains("ZA"));
  EXPECT_TRUE(candidates(world.state()).empty());
  EXPECT_NE(key_record_of(world, fresh_key("ZA", "thief's node")).revoked_ms(), 0);
  const char* unable = R"({"action":"stats.unable","period":"2006H2","cause":"late"})";
  for (const Signer& delegate : {older, newer}) expect_refused(world, delegate, unable, Reason::KEY_REVOKED);
  accept(world, owners, unable);
}

TEST(Recovery, LeavesAnOlderSelfSuspensionInForce) {
  World world = world_under(4, give_za_a_recovery_key);
  accept(world, root("ZA"), impose("ZA-1", "ZA", v1::MEASURE_KIND_SELF_SUSPENSION, "ZA"));
  world.advance_days(14);
  accept(world, za_recovery(), replace_root(fresh_key("ZA", "next")));
  expect_refused(world, office_key("ZA"), production(world, "ZA-0000001", "EC"), Reason::EXPORTER_EMBARGOED);
}

TEST(Withdrawal, TakesEffectAfterTheDelayAndTheNodeLeavesWithTheNextEnvelope) {
  World world = world_under(4);
  world.set_time(*parse_time("2007-06-01T00:00:00Z"));
  accept(world, root("ZA"), withdraw());
  expect_refused(world, root("ZA"), withdraw(), Reason::EXISTS_ALREADY);
  world.advance_days(13);
  accept(world, office_key("ZA"), production(world, "ZA-0000001", "EC"));
  EXPECT_TRUE(voting_set(world.state()).addresses.contains("ZA"));
  world.advance_days(1);
  expect_refused(world, office_key("ZA"), production(world, "ZA-0000002", "EC"), Reason::NOT_A_PARTICIPANT);
  accept(world, root("BW"), kBan);
  EXPECT_FALSE(voting_set(world.state()).addresses.contains("ZA"));
  EXPECT_EQ(voting_set(world.state()).epoch, Epoch{2});
  EXPECT_EQ(record_in<v1::NetworkRecord>(world).departures_size(), 0);
}

TEST(Withdrawal, NodesThatExceedTheLimitOfOneEpochLeaveInTheNext) {
  World world = world_under(4);
  world.set_time(*parse_time("2007-06-01T00:00:00Z"));
  for (const char* code : {"ZA", "CI", "GH"}) accept(world, root(code), withdraw());
  world.advance_days(14);
  accept(world, root("BW"), kBan);
  EXPECT_EQ(voting_set(world.state()).addresses.size(), 6U);
  world.begin_next_epoch();
  accept(world, root("IN"), kBan);
  EXPECT_EQ(voting_set(world.state()).addresses.size(), 5U);
  EXPECT_EQ(record_in<v1::NetworkRecord>(world).departures_size(), 0);
}

TEST(NodeAddress, ChangesWithoutANewKey) {
  World world = world_under(4);
  const char* move = R"({"action":"node.set_address","node_address":"new.example:7100"})";
  const VotingSet before = voting_set(world.state());
  expect_refused(world, office_key("ZA"), move, Reason::SIGNER_NOT_AUTHORISED);
  accept(world, root("ZA"), move);
  const VotingSet after = voting_set(world.state());
  EXPECT_EQ(after.addresses.at("ZA"), "new.example:7100");
  EXPECT_TRUE(std::ranges::equal(after.validators.all(), before.validators.all()));
  EXPECT_EQ(after.epoch, Epoch{2});
  expect_refused(world, root("ZA"), move, Reason::EXISTS_ALREADY);
}

/// Returns a world in which the motion MO-1 is open, and ZA has a recovery key and has spent its quota.
World world_with_spent_quota(bool reserve_is_spent) {
  World world = world_under(4, [](v1::Genesis& genesis) {
    give_za_a_recovery_key(genesis);
    genesis.mutable_parameters()->set_daily_kilobytes(1);
  });
  accept(world, root("BW"), motion_for(world, admission_of_ke()));
  v1::BalanceRecord spent;
  spent.set_at_ms(world.now().value);
  if (reserve_is_spent) spent.set_reserve_at_ms(world.now().value);
  world.state().put(key_of<v1::BalanceRecord>("ZA"), spent);
  return world;
}

TEST(Quota, SparesRevocationsOneReplacementADayAndAFirstObjection) {
  World world = world_with_spent_quota(true);
  const v1::Event objection = AnyEvent(R"({"action":"motion.object","id":"MO-1","cause":"no"})").event;
  EXPECT_EQ(world.submit(root("ZA"), {revoke(office_key("ZA")), AnyEvent(kBan).event}).verdict(), "BALANCE_SPENT");
  EXPECT_EQ(world.submit(root("ZA"), {objection, objection}).verdict(), "BALANCE_SPENT");
  EXPECT_EQ(world.submit(root("ZA"), {revoke(office_key("ZA")), objection}).verdict(), "accepted");
  expect_refused(world, root("ZA"), objection, Reason::BALANCE_SPENT);
  const Signer second = fresh_key("ZA", "second recovery");
  accept(world, za_recovery(), replace_root(second));
  expect_refused(world, second, replace_root(fresh_key("ZA", "third recovery")), Reason::BALANCE_SPENT);
  world.advance_days(1);
  const StateChanges before = world.state().records();
  accept(world, second, replace_root(fresh_key("ZA", "third recovery")));
  EXPECT_EQ(world.state().records().at("balance/ZA"), before.at("balance/ZA"));
}

TEST(Quota, OfficesAndTradersCannotSpendTheReserve) {
  World world = world_with_spent_quota(false);
  expect_refused(world, office_key("ZA"), production(world, "ZA-0000001", "EC"), Reason::BALANCE_SPENT);
  accept(world, root("ZA"), kBan);
  // A tenth of a year's quota is 36,500 bytes, and the envelope has fewer than 500.
  const auto balance = record_in<v1::BalanceRecord>(world, "ZA");
  EXPECT_GT(balance.reserve_bytes(), 36'000);
  EXPECT_LT(balance.reserve_bytes(), 36'500);
  expect_refused(world, office_key("ZA"), production(world, "ZA-0000001", "EC"), Reason::BALANCE_SPENT);
}

TEST(TraderKeys, AnOfficeRegistersANewTraderAndRevokesOnlyTraders) {
  const Signer key = trader("EC", "EC-NEW");
  World three = world_under(3);
  expect_refused(three, office_key("EC"), registration(key, "trader", "EC-NEW"), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(three, office_key("EC"), revoke(trader("EC")), Reason::SIGNER_NOT_AUTHORISED);

  World world = world_under(4);
  expect_refused(world, office_key("EC"), registration(key, "delegate", "EC-NEW"), Reason::SIGNER_NOT_AUTHORISED);
  accept(world, office_key("EC"), registration(key, "trader", "EC-NEW"));
  EXPECT_EQ(key_record_of(world, key).registered_by(), office_key("EC").public_bytes());
  accept(world, office_key("BW"), with(production(world, kNumber, "EC"), {{"importer_trader", "EC-NEW"}}),
         ship(kNumber));
  accept(world, key, acknowledge(kNumber));
  expect_refused(world, office_key("EC"), revoke(office_key("EC", "EC-IMPORT")), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, office_key("BW"), revoke(key), Reason::SIGNER_NOT_AUTHORISED);
  accept(world, office_key("EC"), revoke(key));
}

TEST(TraderKeys, AFurtherKeyOfAnExistingTraderNeedsASecondOfficeOrTheRootKey) {
  World world = world_under(4);
  const Signer key = fresh_key("EC", "second key");
  accept(world, office_key("BW"), production(world, kNumber, "EC"), ship(kNumber));
  // Revoking the trader's only key first does not make it a new trader.
  accept(world, office_key("EC"), revoke(trader("EC")), registration(key, "trader", "EC-TRADER-01"));
  expect_refused(world, key, acknowledge(kNumber), Reason::KEY_NOT_YET_VALID);
  expect_refused(world, office_key("EC"), approval(key), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, office_key("BW"), approval(key), Reason::UNKNOWN_KEY);
  for (const Signer& second : {office_key("EC", "EC-IMPORT"), root("EC")}) {
    World approved = world;
    accept(approved, second, approval(key));
    accept(approved, key, acknowledge(kNumber));
    EXPECT_EQ(record_in<v1::TraderRecord>(approved, "EC-EC-TRADER-01").keys(), 1U);
  }
  accept(world, root("EC"), revoke(office_key("EC")));
  expect_refused(world, root("EC"), approval(key), Reason::KEY_REVOKED);
  accept(world, root("EC"), revoke(key));
  EXPECT_EQ(record_in<v1::TraderRecord>(world, "EC-EC-TRADER-01").keys(), 0U);
}

}  // namespace
}  // namespace kimberlite::ledger
