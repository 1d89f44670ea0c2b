// Tests the views about review visits, keys and mergers after running the real rules.
#include <absl/strings/str_cat.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "proto/rules_features.h"
#include "tests/unit/tables/ledger_with_tables.h"

namespace kimberlite::tables {
namespace {

using namespace kimberlite::test;
using testing::ElementsAre;
using testing::IsEmpty;

constexpr const char* kOutstandingVisits = "SELECT participant FROM visits WHERE outstanding = 'yes'";

void record_past_visit(World& world, const std::string& participant, int round) {
  accept(world, root(participant),
         with(R"({"action":"review.record","kind":"visit","from_date":"2006-10-01","to_date":"2006-10-02",
                  "leader":"IN"})",
              {{"id", absl::StrCat("RV-", participant, "-2006")}, {"round", round}}));
}

void invite_visit(World& world, const std::string& participant, int round) {
  accept(world, root(participant),
         with(R"({"action":"review.invite","from_date":"2007-10-01","to_date":"2007-10-02"})",
              {{"id", absl::StrCat("RV-", participant, "-2007")}, {"round", round}}));
}

TEST(Visits, AreOutstandingOnlyInTheRoundThatTheChairOpened) {
  LedgerWithTables played(small_genesis(kNewestRulesVersion));
  const std::string of_bw = "SELECT visited, round, outstanding FROM visits WHERE participant = 'BW'";
  record_past_visit(played.world, "BW", 1);
  invite_visit(played.world, "AE", 1);
  EXPECT_THAT(played.rows(kOutstandingVisits), IsEmpty());

  accept(played.world, root("EC"), R"({"action":"review.open_round","round":1})");
  EXPECT_THAT(played.rows(kOutstandingVisits), ElementsAre("BW", "CI", "EC", "GH", "IN", "ZA"))
      << "AE has invited a visit, and LR is not admitted yet";
  EXPECT_THAT(played.rows(of_bw), ElementsAre("  yes"));
  accept(played.world, root("IN"), R"({"action":"review.confirm","id":"RV-BW-2006"})");
  EXPECT_THAT(played.rows(of_bw), ElementsAre("2006-10-02 1 no"));
  accept(played.world, root("EC"), R"({"action":"review.open_round","round":2})");
  EXPECT_THAT(played.rows(of_bw), ElementsAre("2006-10-02 1 yes"));
}

TEST(Visits, UnderOldRulesARoundBeginsWithAnInvitation) {
  LedgerWithTables played(small_genesis(3));
  EXPECT_THAT(played.rows(kOutstandingVisits), IsEmpty());
  record_past_visit(played.world, "BW", 1);
  record_past_visit(played.world, "AE", 9);
  EXPECT_THAT(played.rows(kOutstandingVisits), IsEmpty());
  invite_visit(played.world, "ZA", 1);
  EXPECT_THAT(played.rows(kOutstandingVisits), ElementsAre("AE", "CI", "EC", "GH", "IN"));
}

TEST(Visits, ListAParticipantUntilItsWithdrawalTakesEffect) {
  LedgerWithTables played(small_genesis(kNewestRulesVersion));
  const std::string listed = "SELECT participant FROM visits WHERE participant = 'ZA'";
  accept(played.world, root("ZA"), withdraw());
  EXPECT_THAT(played.rows(listed), ElementsAre("ZA"));
  played.advance_days(60);
  EXPECT_THAT(played.rows(listed), IsEmpty());
}

TEST(Stock, FollowsAChainOfMergers) {
  LedgerWithTables played(small_genesis(kNewestRulesVersion));
  World& world = played.world;
  accept(world, office_key("BW"), event_of(production(world, kNumber, "AE")), ship(kNumber));
  accept(world, office_key("AE"), arrive(kNumber));
  accept(world, trader("AE"), acknowledge(kNumber));
  const auto merge = [&](const char* code, const char* into) {
    for (const char* signer : {code, into, "EC"})
      accept(world, root(signer), with(R"({"action":"participant.merge"})", {{"code", code}, {"into", into}}));
  };
  const std::string query =
      "SELECT participant, source, left_centicarats FROM stock WHERE source NOT LIKE 'OPEN-EC%' ORDER BY source";
  EXPECT_THAT(played.rows(query), ElementsAre("AE BW-0000001 1000000", "AE OPEN-AE-2007 100000000"));
  merge("AE", "ZA");
  EXPECT_THAT(played.rows(query), ElementsAre("ZA BW-0000001 1000000", "ZA OPEN-AE-2007 100000000"));
  merge("ZA", "IN");
  EXPECT_THAT(played.rows(query), ElementsAre("IN BW-0000001 1000000", "IN OPEN-AE-2007 100000000"));
}

class KeyStatusTest : public testing::Test {
 protected:
  std::vector<std::string> status_of(const Signer& key, const std::string& columns = "status") {
    return played_.rows(
        absl::StrCat("SELECT ", columns, " FROM key_status WHERE public_key = '", key.public_key().hex(), "'"));
  }
  void register_key(const Signer& signer, const Signer& key, const char* kind, const std::string& holder) {
    accept(played_.world, signer,
           with(R"({"action":"key.register","to":"2007-12-01T00:00:00Z"})",
                {{"kind", kind}, {"holder", holder}, {"public_key", key.public_key().hex()}}));
  }
  void set_recovery_key(const Signer& key) {
    accept(played_.world, root("BW"),
           with(R"({"action":"key.seal"})", {{"next_digest", sha256(key.public_key().view()).hex()}}));
  }

  LedgerWithTables played_{small_genesis(kNewestRulesVersion)};
};

TEST_F(KeyStatusTest, FollowsTheDatesOfValidity) {
  const std::string query =
      "SELECT holder, status FROM key_status WHERE holder IN ('EC-COMING', 'EC-ENDED') ORDER BY 1";
  EXPECT_THAT(played_.rows(query), ElementsAre("EC-COMING not yet valid", "EC-ENDED in force"));
  played_.advance_days(60);
  EXPECT_THAT(played_.rows(query), ElementsAre("EC-COMING in force", "EC-ENDED expired"));
}

TEST_F(KeyStatusTest, ATradersFurtherKeyAwaitsApproval) {
  const Signer further{"BW", &key_named("further key")};
  register_key(office_key("BW"), further, "trader", default_trader("BW"));
  EXPECT_THAT(status_of(further), ElementsAre("awaits approval"));
  accept(played_.world, root("BW"), with(R"({"action":"key.approve"})", {{"public_key", further.public_key().hex()}}));
  EXPECT_THAT(status_of(further), ElementsAre("in force"));
}

TEST_F(KeyStatusTest, ARecoveryKeyIsPendingAtFirstAndItsUseRevokesDelegates) {
  const Signer delegate{"BW", &key_named("delegate")};
  const Signer recovery{"BW", &key_named("recovery key")};
  const std::string columns = "recovery_key, substr(recovery_from, 1, 10)";
  register_key(root("BW"), delegate, "delegate", "BW-DELEGATE");
  EXPECT_THAT(status_of(root("BW"), columns), ElementsAre(" "));
  set_recovery_key(recovery);
  EXPECT_THAT(status_of(root("BW"), columns), ElementsAre("pending 2007-01-15"));
  played_.advance_days(31);
  EXPECT_THAT(status_of(root("BW"), columns), ElementsAre("in force "));
  set_recovery_key({"BW", &key_named("key of a thief")});
  EXPECT_THAT(status_of(root("BW"), columns), ElementsAre("change pending 2007-02-15"));
  EXPECT_THAT(status_of(delegate), ElementsAre("in force"));

  accept(played_.world, recovery, with(R"({"action":"key.replace"})", {{"next_digest", digest_of('a')}}));
  EXPECT_THAT(status_of(delegate, "status, substr(revoked, 1, 10)"), ElementsAre("revoked 2007-02-01"));
  EXPECT_THAT(status_of(root("BW"), "status, recovery_key"), ElementsAre("revoked "));
  EXPECT_THAT(status_of(recovery, "status, recovery_key"), ElementsAre("in force in force"));
  EXPECT_THAT(status_of(office_key("BW")), ElementsAre("in force"));
}

}  // namespace
}  // namespace kimberlite::tables
