// Tests the administrators, who manage office keys in place of the root key.
#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "proto/messages/schema.h"
#include "tests/unit/rules_5/correcting.h"

namespace kimberlite::ledger {
namespace {

using namespace test;

class Administering : public Correcting {
 public:
  const Signer anna = fresh_key("EC", "anna");
  const Signer ben = fresh_key("EC", "ben");
  const Signer officer = office_key("EC", "EC-NEW");
  const v1::Event registration = register_office("EC", "EC-NEW");

  void SetUp() override { accept(world, root("EC"), appointment(anna, "ANNA"), appointment(ben, "BEN")); }

  static v1::Event appointment(const Signer& key, const char* holder, const char* kind = "administrator") {
    return event_from({{"action", "key.register"},
                       {"public_key", key.public_key().hex()},
                       {"kind", kind},
                       {"holder", holder},
                       {"to", "2099-01-01T00:00:00Z"}});
  }
  static v1::Event approval(const Signer& key) {
    return event_from({{"action", "key.approve"}, {"public_key", key.public_key().hex()}});
  }
  /// Returns the verdict on an event that every office may sign.
  [[nodiscard]] std::string use_of(const Signer& key) const {
    return World(world).submit(key, incident(kNumber)).verdict();
  }
};

TEST_F(Administering, Version4HasNoAdministrators) {
  start_under_4();
  expect_refused(world, root("EC"), appointment(anna, "ANNA"), Reason::NOT_YET_IN_FORCE);
  upgrade();
  refused("EC", appointment(anna, "ANNA"), Reason::SIGNER_NOT_AUTHORISED);
  accept(world, root("EC"), appointment(anna, "ANNA"));
}

TEST_F(Administering, AnOfficeKeyNeedsTwoPeopleOfItsParticipant) {
  const Signer annas_other = fresh_key("EC", "anna again");
  const Signer foreign = fresh_key("IN", "chitra");
  accept(world, root("EC"), appointment(annas_other, "ANNA"));
  accept(world, root("IN"), appointment(foreign, "CHITRA"));
  accept(world, anna, registration);
  EXPECT_EQ(use_of(officer), "KEY_NOT_YET_VALID");
  for (const Signer& key : {anna, annas_other, office_key("EC")})
    expect_refused(world, key, approval(officer), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, foreign, approval(officer), Reason::UNKNOWN_KEY);
  EXPECT_TRUE(World(world).submit(root("EC"), approval(officer)).accepted());
  accept(world, ben, approval(officer));
  EXPECT_EQ(use_of(officer), "accepted");
}

TEST_F(Administering, TheyManageOnlyOfficeKeys) {
  const Signer other = fresh_key("EC", "other");
  for (const char* kind : {"administrator", "delegate", "trader"})
    expect_refused(world, anna, appointment(other, "OTHER", kind), Reason::SIGNER_NOT_AUTHORISED);
  for (const Signer& key : {ben, root("EC"), test::node("EC"), trader("EC"), office_key("IN")})
    expect_refused(world, anna, revoke(key), Reason::SIGNER_NOT_AUTHORISED);
  by("EC", appointment(other, "EC-TRADER-01", "trader"));
  expect_refused(world, anna, approval(other), Reason::SIGNER_NOT_AUTHORISED);
}

TEST_F(Administering, TheySignNothingElse) {
  for (const EventKind& kind : event_kinds())
    EXPECT_EQ(std::ranges::count(signers_of(kind, 5), int{v1::EventOption::ADMINISTRATOR}) > 0,
              kind.name == "key.register" || kind.name == "key.approve" || kind.name == "key.revoke")
        << kind.name;
  EXPECT_EQ(use_of(anna), "SIGNER_NOT_AUTHORISED");
  adopt_event(world, {{"action", "measure.lift"}, {"id", "M-GH-2006A"}, {"decision", "done"}, {"motion", "MO-1"}});
  expect_refused(world, anna, proposed_in(world, "MO-1"), Reason::SIGNER_NOT_AUTHORISED);
}

TEST_F(Administering, OneRevokesAtMostTwoKeysInAnyDay) {
  const v1::Event first = revoke(office_key("EC", "EC-EXPORT"));
  const v1::Event second = revoke(office_key("EC", "EC-IMPORT"));
  const v1::Event third = revoke(office_key("EC"));
  EXPECT_EQ(world.submit(anna, {first, second, third}).verdict(), "BALANCE_SPENT");
  accept(world, anna, first);
  world.set_time(TimeMs{world.now().value + kDayMs - 1});
  accept(world, anna, second, registration, revoke(officer));
  expect_refused(world, anna, third, Reason::BALANCE_SPENT);
  world.set_time(TimeMs{world.now().value + 1});
  accept(world, anna, third);
  expect_refused(world, anna, revoke(office_key("EC", "EC-COMING")), Reason::BALANCE_SPENT);
  accept(world, ben, revoke(office_key("EC", "EC-COMING")));
}

TEST_F(Administering, ARevokedOnesRegistrationCannotBeApproved) {
  accept(world, anna, registration);
  accept(world, root("EC"), revoke(anna));
  for (const Signer& key : {ben, root("EC")}) expect_refused(world, key, approval(officer), Reason::KEY_REVOKED);
}

TEST_F(Administering, ANewRootKeyEndsThemAndTheirPendingRegistrations) {
  const Signer approved = office_key("EC", "EC-APPROVED");
  accept(world, anna, registration, register_office("EC", "EC-APPROVED"));
  accept(world, ben, approval(approved));
  const Signer next = fresh_key("EC", "next root");
  decide({{"action", "key.assign"},
          {"party", "EC"},
          {"replaces", root("EC").public_key().hex()},
          {"public_key", next.public_key().hex()},
          {"motion", "MO-1"}});
  const Signer successor = fresh_key("EC", "successor");
  expect_refused(world, root("EC"), appointment(successor, "CARL"), Reason::SIGNER_NOT_AUTHORISED);
  world.advance_days(14);
  accept(world, next, appointment(successor, "CARL"));
  for (const Signer& key : {ben, successor, next}) expect_refused(world, key, approval(officer), Reason::KEY_REVOKED);
  EXPECT_EQ(use_of(officer), "KEY_REVOKED");
  EXPECT_EQ(use_of(approved), "accepted");
}

TEST_F(Administering, TheyRevokeWithoutQuotaButCannotSpendTheRootKeysReserve) {
  world = world_under(5, [](v1::Genesis& genesis) { genesis.mutable_parameters()->set_daily_kilobytes(1); });
  SetUp();
  v1::BalanceRecord spent;
  spent.set_at_ms(world.now().value);
  world.state().put(key_of<v1::BalanceRecord>("EC"), spent);
  expect_refused(world, anna, registration, Reason::BALANCE_SPENT);
  accept(world, anna, revoke(office_key("EC")));
  accept(world, root("EC"), registration);
}

}  // namespace
}  // namespace kimberlite::ledger
