// Tests the replacement of top-level keys, by a recovery key or through a motion.
#include <gtest/gtest.h>

#include <string>

#include "kimberlite/v1/keys.pb.h"
#include "node/ledger/state_key.h"
#include "proto/keys/key_claim.h"
#include "tests/world/ledger.h"

namespace kimberlite::ledger {
namespace {

using namespace kimberlite::test;

std::string key_digest(const std::string& key_name) {
  return sha256(key_named(key_name).public_key().view()).hex();
}

v1::Event name_recovery_key(const std::string& next) {
  return with(R"({"action":"key.seal"})", {{"next_digest", key_digest(next)}});
}

v1::Event take_over(const std::string& next) {
  return with(R"({"action":"key.replace"})", {{"next_digest", key_digest(next)}});
}

v1::Event assign(const Signer& lost, const std::string& new_key, const std::string& motion) {
  return with(R"({"action":"key.assign"})", {{"party", lost.party},
                                             {"replaces", lost.public_key().hex()},
                                             {"public_key", key_named(new_key).public_key().hex()},
                                             {"motion", motion}});
}

TEST(KeyRecovery, RecoveryKeyReplacesStolenKey) {
  World world = new_world(3);
  const Signer recovery_key{"BW", &key_named("BW sealed")};
  expect_refused(world, recovery_key, take_over("BW third"), Reason::UNKNOWN_KEY);
  accept(world, root("BW"), name_recovery_key("BW sealed"));
  expect_refused(world, root("ZA"), name_recovery_key("BW sealed"), Reason::EXISTS_ALREADY);
  expect_refused(world, recovery_key, register_office("BW", "BW-NEW"), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, root("BW"), take_over("BW third"), Reason::SIGNER_NOT_AUTHORISED);
  accept(world, recovery_key, take_over("BW third"));
  expect_refused(world, root("BW"), register_office("BW", "BW-NEW"), Reason::KEY_REVOKED);
  accept(world, recovery_key, register_office("BW", "BW-NEW"));
  accept(world, {"BW", &key_named("BW third")}, take_over("BW fourth"));
}

TEST(KeyRecovery, LatestRecoveryKeyCountsUnderVersion2) {
  World world = new_world(2);
  accept(world, root("BW"), name_recovery_key("BW sealed"), name_recovery_key("BW other"));
  expect_refused(world, {"BW", &key_named("BW sealed")}, take_over("BW third"), Reason::UNKNOWN_KEY);
  accept(world, {"BW", &key_named("BW other")}, take_over("BW third"));
}

TEST(KeyRecovery, ObserversAndSecurityCouncilHaveRecoveryKeys) {
  World world = new_world(3);
  expect_refused(world, office_key("BW"), name_recovery_key("x"), Reason::SIGNER_NOT_AUTHORISED);
  accept(world, observer("WDC"), name_recovery_key("WDC sealed"));
  accept(world, {"WDC", &key_named("WDC sealed")}, take_over("WDC third"));
  accept(world, sanctions(), name_recovery_key("UNSC sealed"));
  const Signer council{"UNSC", &key_named("UNSC sealed")};
  accept(world, council, take_over("UNSC third"), impose("M-NEW", "ZA", v1::MEASURE_KIND_EMBARGO_ORIGIN, "UNSC"));
}

TEST(KeyRecovery, OldKeyCanVetoAssignedKeyDuringDelay) {
  World world = new_world(2);
  const Signer given{"BW", &key_named("BW given")};
  expect_refused(world, root("IN"), assign(root("BW"), "BW given", ""), Reason::NOT_CHAIR);
  expect_refused(world, root("EC"), assign(office_key("BW"), "BW given", ""), Reason::UNKNOWN_KEY);
  expect_refused(world, root("EC"), assign(root("BW"), "BW given", ""), Reason::NO_ADOPTED_MOTION);
  accept(world, root("EC"), assign(root("BW"), "BW given", world.adopt("key:BW")));
  expect_refused(world, root("EC"), assign(root("BW"), "BW other", world.adopt("key:BW")), Reason::WRONG_STATE);
  expect_refused(world, given, register_office("BW", "BW-NEW"), Reason::KEY_NOT_YET_VALID);

  accept(world, root("BW"), revoke(given));  // The old key was not lost after all.
  world.advance_days(14);
  accept(world, root("BW"), register_office("BW", "BW-NEW"));
  expect_refused(world, given, register_office("BW", "BW-NEW2"), Reason::KEY_REVOKED);

  accept(world, root("EC"), assign(root("BW"), "BW second", world.adopt("key:BW")));
  world.advance_days(14);
  accept(world, {"BW", &key_named("BW second")}, register_office("BW", "BW-NEW2"));
  expect_refused(world, root("BW"), register_office("BW", "BW-NEW3"), Reason::KEY_EXPIRED);
}

TEST(KeyRecovery, TheViceChairSignsForTheChairsOwnKey) {
  World world = new_world(3);
  accept(world, root("IN"), assign(root("EC"), "EC given", world.adopt("key:EC")));
}

// A party can register a public key that it does not hold.
TEST(KeyProofs, ProvenRegistrationReplacesUnprovenOne) {
  World world = new_world(3);
  accept(world, root("ZA"),
         with(register_office("ZA", "ZA-NEW"), {{"public_key", office_key("BW", "BW-NEW").public_key().hex()}}));
  v1::Event own = register_office("BW", "BW-NEW");
  expect_refused(world, root("BW"), own, Reason::KEY_EXISTS);
  const auto prove = [&](const std::string& participant) {
    const std::string claim = key_claim(world_chain_id().view(), participant, "BW-NEW");
    own.mutable_key_register()->set_proof(
        std::string(office_key("BW", "BW-NEW").key->sign_tagged(kKeyClaimTag, claim).view()));
  };
  prove("ZA");
  expect_refused(world, root("BW"), own, Reason::PROOF_INVALID, "events[0].key_register.proof");
  prove("BW");
  accept(world, root("BW"), own);
  expect_refused(world, root("BW"), own, Reason::KEY_EXISTS);
  accept(world, office_key("BW", "BW-NEW"), with(production(world, "BW-0000001", "EC"), {{"body", "BW-NEW"}}));
}

// The recovery key's veto starts with rules version 3; version 2 must not change.
TEST(KeyRecovery, RecoveryKeyHasNoVetoUnderVersion2) {
  World world(small_genesis(2));
  const Signer recovery_key{"BW", &key_named("BW sealed")};
  accept(world, root("BW"), name_recovery_key("BW sealed"));
  accept(world, root("EC"), assign(root("BW"), "BW new", world.adopt("key:BW")));
  const v1::Event revoke = with(R"({"action":"key.revoke"})", {{"public_key", key_named("BW new").public_key().hex()}});
  expect_refused(world, recovery_key, revoke, Reason::SIGNER_NOT_AUTHORISED);
  accept(world, root("BW"), revoke);
}

}  // namespace
}  // namespace kimberlite::ledger
