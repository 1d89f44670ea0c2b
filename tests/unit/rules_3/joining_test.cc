// Tests joining under rules version 3: a participant brings its stock, its certificates in transit and its history, and
// an applicant has a key.
#include <gtest/gtest.h>

#include <string>

#include "kimberlite/v1/reports.pb.h"
#include "kimberlite/v1/reviews.pb.h"
#include "kimberlite/v1/roll.pb.h"
#include "proto/base/encoding.h"
#include "tests/unit/rules_3/rules_3_world.h"

namespace kimberlite::ledger {
namespace {

using namespace kimberlite::test;

boost::json::object admission(const std::string& key) {
  return {{"action", "participant.admit"},
          {"code", "CG"},
          {"name", "Congo"},
          {"member_states", 1},
          {"role", "producer"},
          {"root_key", key_named(key).public_key().hex()},
          {"decision", "adopted"},
          {"motion", "MO-1"},
          {"bodies", {{{"holder", "CG-BODY"}, {"public_key", office_key("CG", "CG-BODY").public_key().hex()}}}},
          {"stock", {{{"lot", "OPEN-CG"}, {"origin", "CG"}, {"carats", "1000.00"}}}}};
}

TEST(Joining, NewParticipantEntersStockAndCertificatesInTransit) {
  World world = rules_3_world();
  adopt_and_submit(world, admission("CG root"));
  EXPECT_EQ(world.state().lot("OPEN-CG").holder(), "CG");
  const Signer office = office_key("CG", "CG-BODY");
  const auto late_certificate = [&](const std::string& number, int days_ago) {
    v1::CertificateIssue issue = production(world, number, "EC");
    issue.set_body("CG-BODY");
    issue.set_issue_day(world.today() - days_ago);
    issue.set_expiry_day(world.today() - days_ago + kValidityDays);
    issue.set_late_cause("issued before the admission");
    issue.clear_exporter_trader();
    return issue;
  };
  accept(world, office, late_certificate("CG-0000001", 50));
  expect_refused(world, office, late_certificate("CG-0000002", 61),
                 Reason::BAD_DATES);  // This certificate has expired.
  world.advance_days(40);
  // This one was issued after the admission.
  expect_refused(world, office, late_certificate("CG-0000003", 35), Reason::BAD_DATES);
}

TEST(Joining, ParticipantRecordsEarlierVisit) {
  World world = rules_3_world();
  const auto visit = [](const std::string& to) {
    return json_event({{"action", "review.record"},
                       {"id", "RV-BW-2005"},
                       {"round", 1},
                       {"from_date", "2005-05-01"},
                       {"to_date", to},
                       {"leader", "ZA"}});
  };
  expect_refused(world, root("BW"), visit("2007-01-01"), Reason::BAD_DATES, "events[0].review_history.to_day");
  accept(world, root("BW"), visit("2005-05-05"));
  const auto record = world.state().record<v1::ReviewRecord>("review/RV-BW-2005");
  EXPECT_TRUE(record.history());
  EXPECT_EQ(record.state(), v1::REVIEW_STATE_PUBLISHED);
}

TEST(Joining, EarlierMissionHasNoRound) {
  World world = rules_3_world();
  const auto mission = [](int round) {
    return json_event({{"action", "review.record"},
                       {"id", "RV-BW-2006"},
                       {"kind", "mission"},
                       {"round", round},
                       {"from_date", "2006-05-01"},
                       {"to_date", "2006-05-05"},
                       {"leader", "ZA"}});
  };
  expect_refused(world, root("BW"), mission(1), Reason::MISSING_FIELD, "events[0].review_history.round");
  accept(world, root("BW"), mission(0));
  EXPECT_EQ(world.state().record<v1::ReviewRecord>("review/RV-BW-2006").kind(), v1::REVIEW_KIND_MISSION);
}

TEST(Joining, WholeYearsBeforeTheLedgerAreReportedOnce) {
  World world = rules_3_world();
  const auto mined = [](const std::string& period, const std::string& source = "") {
    boost::json::object event{{"action", "stats.production"}, {"period", period}, {"carats", "31889771.00"}};
    if (!source.empty()) event["source"] = source;
    return json_event(event);
  };
  accept(world, root("BW"), mined("2005", "the scheme's public statistics"));
  EXPECT_EQ(world.state().record<v1::StatisticsRecord>("statistics/BW-2005").source(),
            "the scheme's public statistics");
  expect_refused(world, root("BW"), mined("2005"), Reason::ALREADY_REPORTED);
  expect_refused(world, root("BW"), mined("2005H1"), Reason::ALREADY_REPORTED);
  expect_refused(world, root("BW"), mined("2002"), Reason::BAD_DATES);
  accept(world, root("BW"), mined("2004H2"));
  expect_refused(world, root("BW"), mined("2004"), Reason::ALREADY_REPORTED);
  expect_refused(world, root("BW"), mined("2004H1", "a book"), Reason::FIELD_OUT_OF_RANGE);
  expect_refused(world, root("BW"), mined("2007"), Reason::BAD_DATES);
}

TEST(Joining, ApplicantKeyIsRevokedAtAdmission) {
  World world = rules_3_world();
  accept(world, root("EC"),
         json_event({{"action", "roll.apply"},
                     {"code", "CG"},
                     {"name", "Congo"},
                     {"authorities", "a ministry"},
                     {"root_key", key_named("CG applies").public_key().hex()}}));
  const Signer applicant{"CG", &key_named("CG applies")};
  expect_refused(world, applicant, register_office("CG", "CG-BODY"), Reason::NOT_A_PARTICIPANT);
  adopt_and_submit(world, admission("CG root"));
  expect_refused(world, applicant, register_office("CG", "CG-NEW"), Reason::KEY_REVOKED);
  accept(world, {"CG", &key_named("CG root")}, register_office("CG", "CG-NEW"));
}

TEST(Joining, VisitWithTeamCanBePostponed) {
  World world = rules_3_world([](v1::Genesis& genesis) { genesis.mutable_observers(1)->set_kind("civil_society"); });
  const auto invite = [&](int days) {
    return json_event({{"action", "review.invite"},
                       {"id", "RV-1"},
                       {"round", 2},
                       {"from_date", format_date(world.today() + days)},
                       {"to_date", format_date(world.today() + days + 4)}});
  };
  accept(world, root("BW"), invite(10));
  accept(world, root("EC"),
         json_event({{"action", "review.team"},
                     {"id", "RV-1"},
                     {"leader", "ZA"},
                     {"governments", {"IN", "AE"}},
                     {"observers", {"WDC", "GW"}}}));
  accept(world, root("BW"), invite(30));
  const auto record = world.state().record<v1::ReviewRecord>("review/RV-1");
  EXPECT_EQ(record.state(), v1::REVIEW_STATE_TEAM_NAMED);
  EXPECT_EQ(record.from_day(), world.today() + 30);
  world.advance_days(34);
  const auto report = [](const std::string& finding) {
    return json_event({{"action", "review.report"},
                       {"id", "RV-1"},
                       {"digest", digest_of('a')},
                       {"findings", {{{"section", "IV"}, {"grade", "compliant"}, {"text", finding}}}}});
  };
  const auto sign = [&] {
    const auto read = world.state().record<v1::ReviewRecord>("review/RV-1");
    return with(R"({"action":"review.sign","id":"RV-1"})",
                {{"digest", digest_of('a')}, {"findings_digest", to_hex(read.findings_digest())}});
  };
  accept(world, root("ZA"), report("all in order"));
  const v1::Event signature = sign();
  accept(world, root("ZA"), report("smuggling is organised"));
  expect_refused(world, root("IN"), signature, Reason::WRONG_STATE, "events[0].review_sign.findings_digest");
  accept(world, root("IN"), sign());
}

}  // namespace
}  // namespace kimberlite::ledger
