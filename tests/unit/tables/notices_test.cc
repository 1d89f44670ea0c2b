// Tests the notices in the view `today`, the figures in its remarks, and its division among offices, against the real
// ledger rules.
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>
#include <vector>

#include "kimberlite/v1/motions.pb.h"
#include "proto/messages/event.h"
#include "proto/messages/strict.h"
#include "proto/rules_features.h"
#include "tests/unit/tables/handmade_tables.h"
#include "tests/unit/tables/ledger_with_tables.h"

namespace kimberlite::tables {
namespace {

using namespace kimberlite::test;

/// A ledger that starts on 2007-01-01 under the newest rules, and whose motions need no supporters.
class TodayTest : public testing::Test {
 protected:
  using Lines = std::vector<std::string>;

  static v1::Genesis without_quorum() {
    v1::Genesis genesis = small_genesis(kNewestRulesVersion);
    genesis.mutable_parameters()->set_written_quorum(0);
    return genesis;
  }

  /// Returns "participant duty due" for each row of `today` that meets the SQL condition.
  Lines listed(const std::string& condition) {
    return played_.rows("SELECT participant, duty, due FROM today WHERE " + condition + " ORDER BY 1, 2");
  }
  Lines notices() { return listed("event IS NULL"); }

  /// Opens the motion MO-1, which proposes the event and closes in ten days.
  void propose(const v1::Event& event) {
    v1::MotionOpen motion;
    motion.set_id("MO-1");
    motion.set_closes_ms(world_.now().value + 10 * kDayMs);
    motion.set_event(serialize_canonical(event));
    accept(world_, root("BW"), motion);
  }
  void adopt() {
    played_.advance_days(10);
    accept(world_, root("GH"), R"({"action":"motion.close","id":"MO-1","result":"adopted"})");
  }

  /// Returns the event that assigns ZA a new root key.
  static v1::Event assignment() {
    return with_key_proofs(with(R"({"action":"key.assign","party":"ZA","motion":"MO-1"})",
                                {{"replaces", root("ZA").public_key().hex()},
                                 {"public_key", key_named("assigned to ZA").public_key().hex()}}),
                           world_chain_id(), "BW");
  }

  LedgerWithTables played_{without_quorum()};
  World& world_ = played_.world;
};

TEST_F(TodayTest, FollowsAMotionAboutAPartysKeyUntilTheKeyTakesEffect) {
  propose(assignment());
  EXPECT_EQ(notices(), Lines{"ZA motion about you 2007-01-11"});
  adopt();
  EXPECT_EQ(notices(), (Lines{"BW decision to carry out 2007-04-11", "ZA decision about you 2007-04-11"}));
  accept(world_, root("BW"), assignment());
  EXPECT_EQ(notices(), Lines{"ZA key assigned 2007-01-25"});
  played_.advance_days(14);
  EXPECT_EQ(notices(), Lines{});
}

TEST_F(TodayTest, DropsADecisionWhenItLapses) {
  propose(with(impose("M-1", "ZA", v1::MEASURE_KIND_REMOVAL, "PLENARY"), {{"motion", "MO-1"}}));
  adopt();
  played_.advance_days(89);
  EXPECT_EQ(notices(), (Lines{"BW decision to carry out 2007-04-11", "ZA decision about you 2007-04-11"}));
  EXPECT_EQ(played_.rows("SELECT id, due FROM matters"), Lines{"MO-1 2007-04-11"});
  played_.advance_days(1);
  EXPECT_EQ(notices(), Lines{});
  EXPECT_EQ(played_.rows("SELECT id FROM matters"), Lines{});
}

TEST_F(TodayTest, TellsTheTargetOfAMeasureAboutAMotionToLiftIt) {
  propose(with(lift("M-GH-2006A"), {{"motion", "MO-1"}}));
  EXPECT_EQ(notices(), Lines{"GH motion about you 2007-01-11"});
}

TEST_F(TodayTest, KeepsAParticipantUntilItsWithdrawalTakesEffect) {
  accept(world_, root("EC"), appoint("WGS", "IN"));
  played_.advance_days(90);
  accept(world_, root("ZA"), withdraw());
  EXPECT_EQ(listed("participant = 'ZA'"), (Lines{"ZA report of trade 2007-05-31", "ZA withdrawal 2007-04-15"}));
  played_.advance_days(14);
  EXPECT_EQ(listed("participant = 'ZA'"), Lines{});
}

TEST_F(TodayTest, ShowsAPendingChangeOfRecoveryKey) {
  accept(world_, root("ZA"), with(R"({"action":"key.seal"})", {{"next_digest", digest_of('k')}}));
  EXPECT_EQ(notices(), Lines{"ZA recovery key change 2007-01-15"});
  played_.advance_days(14);
  EXPECT_EQ(notices(), Lines{});
}

TEST_F(TodayTest, DropsAMeetingWhenItEndsAndAnnouncesTheHandoverInDecember) {
  accept(world_, root("EC"), R"({"action":"meeting.convene","id":"PL-1","kind":"plenary","place":"Brussels",
                                "begins":"2007-11-27T00:00:00Z","ends":"2007-11-30T12:00:00Z"})");
  const std::string both = "duty = 'handover' OR (duty = 'meeting' AND participant IN ('WDC', 'ZA'))";
  played_.advance_days(333);
  EXPECT_EQ(listed(both), (Lines{"WDC meeting 2007-11-30", "ZA meeting 2007-11-30"}));
  played_.advance_days(1);
  EXPECT_EQ(listed(both), (Lines{"EC handover ", "IN handover "}));
}

TEST_F(TodayTest, DividesCertificatesAmongOffices) {
  const auto offices = [&](const std::string& number) {
    return played_.rows("SELECT office, duty FROM office_today WHERE about = '" + number + "' ORDER BY 1, 2");
  };
  accept(world_, office_key("BW"), production(world_, kNumber, "EC"), ship(kNumber));
  EXPECT_EQ(offices(kNumber), (Lines{"EC-AUTHORITY to arrive", "EC-ENDED to arrive", "EC-IMPORT to arrive"}));
  accept(world_, office_key("EC", "EC-IMPORT"), arrive(kNumber));
  EXPECT_EQ(offices(kNumber), Lines{"EC-IMPORT to confirm"});
  accept(world_, root("EC"), revoke(office_key("EC", "EC-IMPORT")));
  EXPECT_EQ(offices(kNumber), (Lines{"EC-AUTHORITY to confirm", "EC-ENDED to confirm"})) << "the office has closed";
  accept(world_, office_key("EC"), reexport(world_, "EC-0000001", "IN", {{"OPEN-EC-2007", kWeight}}));
  EXPECT_EQ(offices("EC-0000001"), Lines{"EC-AUTHORITY to ship"});
}

TEST_F(TodayTest, WorkQueueAddsTheCertificateToEachDuty) {
  const auto served = [&](const std::string& conditions, const std::string& column) {
    return played_.served_column({.scope = access::AccessScope::kEverything}, "work_queue?" + conditions, column);
  };
  accept(world_, office_key("BW"), production(world_, kNumber, "EC"), ship(kNumber));
  accept(world_, office_key("EC", "EC-IMPORT"), arrive(kNumber));
  accept(world_, trader("EC"), with(acknowledge(kNumber, 80'00), {{"seals_intact", false}}));
  EXPECT_EQ(served("office=EC-IMPORT&duty=discrepancy", "acknowledgement_weight_centicarats"), Lines{"8000"});
  EXPECT_EQ(served("office=EC-IMPORT&duty=discrepancy", "acknowledgement_seals_intact"), Lines{"0"});
  EXPECT_EQ(served("office=EC-IMPORT&duty=discrepancy", "weight_centicarats"), Lines{std::to_string(kWeight)});
  EXPECT_EQ(served("office=EC-AUTHORITY&duty=discrepancy", "about"), Lines{});
  played_.advance_days(100);
  EXPECT_EQ(served("participant=BW&duty=report+of+trade", "state"), Lines{""});
  EXPECT_EQ(played_.rows("SELECT count(*) FROM work_queue"), played_.rows("SELECT count(*) FROM today"));
}

TEST_F(TodayTest, TheWorkQueueIsSearchedOnlyAsFarAsTheReaderSeesIt) {
  const auto found = [&](const access::Reader& reader, const std::string& text) {
    return played_.served_column(reader, "work_queue?participant=EC&duty=to+arrive&order=about&text=" + text, "about");
  };
  accept(world_, office_key("BW"), production(world_, "BW-0000001", "EC"),
         with(ship("BW-0000001"), {{"seals", boost::json::array{"RED-17"}}}));
  accept(world_, office_key("ZA"), with(production(world_, "ZA-0000001", "EC"), {{"importer_trader", "EC-TRADER-02"}}),
         with(ship("ZA-0000001"), {{"seals", boost::json::array{"BLUE-17"}}}));
  const access::Reader member{.scope = access::AccessScope::kEverything};
  EXPECT_EQ(found(member, "red17"), Lines{"BW-0000001"});
  EXPECT_EQ(found(member, "17"), (Lines{"BW-0000001", "ZA-0000001"}));
  EXPECT_EQ(found(member, "za-00"), Lines{"ZA-0000001"});
  EXPECT_EQ(found(member, "zambezia,ZA"), Lines{"ZA-0000001"}) << "the codes stand for names that match the text";
  EXPECT_EQ(found(member, "zambezia"), Lines{});

  const access::Reader importer{
      .scope = access::AccessScope::kOwnParcels, .participant = "EC", .trader = default_trader("EC")};
  EXPECT_EQ(found(importer, "17"), Lines{"BW-0000001"});
  for (const access::Reader& reader : {importer, access::Reader{}})
    EXPECT_EQ(found(reader, "blue17"), found(reader, "green17")) << "a guess at another's seal tells nothing";
}

TEST_F(TodayTest, AMissingParcelIsADiscrepancy) {
  const std::string query =
      "SELECT duty, remarks, page FROM office_today WHERE office = 'EC-IMPORT' AND duty_id = 'discrepancy'";
  accept(world_, office_key("BW"), with(production(world_, kNumber, "EC"), {{"parcels", 2}}), ship(kNumber));
  accept(world_, trader("EC"), with(acknowledge(kNumber, kWeight), {{"parcels", 1}}));
  EXPECT_EQ(played_.rows(query),
            Lines{"discrepancy parcels: importer 1, declared 2 /certificate/" + std::string(kNumber)});
  accept(world_, trader("EC"), with(acknowledge(kNumber, kWeight), {{"parcels", 2}}));
  EXPECT_EQ(played_.rows(query), Lines{});
}

TEST_F(TodayTest, AReportedDuplicateIsATaskOfBothOffices) {
  const auto offices = [&] {
    return played_.rows(
        "SELECT office, duty_id FROM office_today "
        "WHERE duty_id IN ('duplicate_reported', 'incident_to_answer') ORDER BY 1");
  };
  accept(world_, office_key("BW"), production(world_, kNumber, "EC"), ship(kNumber));
  accept(world_, office_key("EC", "EC-IMPORT"), arrive(kNumber));
  accept(world_, root("IN"), with(R"({"action":"cert.second_paper","found":"at the airport"})", {{"number", kNumber}}));
  EXPECT_EQ(offices(), (Lines{"BW-AUTHORITY incident_to_answer", "EC-IMPORT duplicate_reported"}));
  accept(world_, root("BW"),
         with(R"({"action":"cert.close_incident","text":"ours is genuine"})", {{"number", kNumber}}));
  EXPECT_EQ(offices(), Lines{"EC-IMPORT duplicate_reported"}) << "the goods are still under way";
  accept(world_, office_key("EC", "EC-IMPORT"), with(confirm(kNumber, "EC"), {{"body", "EC-IMPORT"}}));
  EXPECT_EQ(offices(), Lines{});
}

TEST(Today, GivesTheImportersFiguresUnderEveryRulesVersion) {
  for (std::uint32_t rules = kFirstRulesVersion; rules <= kNewestRulesVersion; ++rules) {
    LedgerWithTables played(small_genesis(rules));
    const std::string query = "SELECT participant, remarks FROM today WHERE duty = 'discrepancy'";
    // In AE, the trader's acknowledgement confirms the receipt before an office has checked it.
    accept(played.world, office_key("BW"), production(played.world, kNumber, "AE"), ship(kNumber));
    accept(played.world, trader("AE"), with(acknowledge(kNumber, 80'00), {{"seals_intact", false}}));
    EXPECT_EQ(played.rows(query),
              std::vector<std::string>{"AE did not confirm intact seals; importer 80.00 ct, declared 10000.00 ct"});
    accept(played.world, office_key("AE"), confirm(kNumber, "AE", 80'00));
    EXPECT_EQ(played.rows(query), std::vector<std::string>{}) << rules;
  }
}

TEST(Presidency, NamesTheParticipantWhoseKeyTheRulesAcceptAsTheChairs) {
  for (std::uint32_t rules = 2; rules <= kNewestRulesVersion; ++rules) {
    SCOPED_TRACE(rules);
    LedgerWithTables played(small_genesis(rules));
    const auto expect_chair = [&](const std::string& code) {
      EXPECT_EQ(played.served_column({}, "presidency", "presides"), std::vector{code});
      for (const char* party : {"BW", "EC", "IN"})
        EXPECT_EQ(played.world.submit(root(party), appoint("WGS", "ZA")).accepted(), party == code) << party;
    };
    expect_chair("EC");
    for (const auto& [leaving, next] : {std::pair("EC", "IN"), {"IN", ""}}) {
      accept(played.world, root(leaving), withdraw());
      played.advance_days(14);
      expect_chair(next);
    }
  }
}

TEST(Duties, HaveTextsInTheWebConsole) {
  std::string words;
  for (const auto& entry :
       std::filesystem::directory_iterator(std::string(KIMBERLITE_SOURCE_DIR) + "/node/console/words/en")) {
    std::ifstream file(entry.path());
    words.append(std::istreambuf_iterator<char>(file), {});
  }
  for (const std::string& duty :
       LedgerWithTables(small_genesis(kNewestRulesVersion)).rows("SELECT DISTINCT duty_id FROM duties")) {
    const bool known = words.contains("  duty_" + duty + ":") || words.contains("  name_" + duty + ":");
    EXPECT_TRUE(known) << duty;
  }
}

class WriteQuotaNoticeTest : public HandmadeTablesTest {
 protected:
  WriteQuotaNoticeTest() : HandmadeTablesTest("2008-07-01T00:00:00Z") {}
};

TEST_F(WriteQuotaNoticeTest, AppearsWhileLessThanThirtyDaysAreLeft) {
  const auto warned = [&] {
    return lines_of("SELECT participant, duty, remarks FROM today WHERE duty = ?", "write quota");
  };
  run("UPDATE network SET development = 0; UPDATE tables SET replay = 0;"
      "INSERT INTO balance (key, bytes, at) VALUES ('BW', 500, '2008-06-02T00:00:00Z'),"
      " ('EC', 0, '2008-06-01T00:00:00Z')");
  EXPECT_EQ(warned(), Lines{"BW write quota 21750500 bytes left"});
  run("UPDATE network SET development = 1");
  EXPECT_EQ(warned(), Lines{}) << "a development network has no quota by default";
  run("UPDATE network SET parameters_daily_kilobytes = 1");
  EXPECT_EQ(warned(), Lines{"BW write quota 29500 bytes left"});
}

}  // namespace
}  // namespace kimberlite::tables
