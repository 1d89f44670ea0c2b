// Tests the default value of each event field. tests/cluster/submitting/guidance_test.cc checks that all clients use
// them.
#include "node/prepare/completion.h"

#include <gtest/gtest.h>

#include "proto/base/civil_time.h"
#include "proto/base/release.h"
#include "proto/text/event_json.h"
#include "tests/world/ledger.h"

namespace kimberlite::prepare {
namespace {

namespace json = boost::json;
using test::kNumber;
using test::World;

json::object object(const char* text) {
  return json::parse(text).as_object();
}

class Completion : public testing::Test {
 protected:
  /// Returns the values that are filled into the event given as JSON.
  json::object filled(const char* typed, const Office& office) {
    const json::object fields = object(typed);
    return complete(world_.state(), world_.now(), office, event_from_json(fields).value(), fields).filled;
  }
  json::object filled(const char* typed) { return filled(typed, {.holder = "EC-AUTHORITY", .day = world_.today()}); }
  std::string date(int days) { return format_date(world_.today() + days); }

  World world_ = test::new_world();
};

TEST_F(Completion, ReceiptDefaultsToDeclaredFigures) {
  test::certificate_in(world_, v1::CERTIFICATE_STATE_SHIPPED);
  EXPECT_EQ(filled(R"({"action":"receipt.confirm","number":"BW-0000001"})"),
            object(R"({"body":"EC-AUTHORITY","carats":"10000.00","usd":"1000000.00","parcels":2,"exporter":"BW"})"));
  EXPECT_EQ(filled(R"({"action":"receipt.confirm","number":"BW-0000001","carats":"9.00","exporter":"ZA"})"),
            object(R"({"body":"EC-AUTHORITY","usd":"1000000.00","parcels":2})"));
}

TEST_F(Completion, KeepsAnExplicitZero) {
  test::certificate_in(world_, v1::CERTIFICATE_STATE_SHIPPED);
  EXPECT_EQ(filled(R"({"action":"receipt.acknowledge","number":"BW-0000001","parcels":0,"usd":"0","carats":null})"),
            object(R"({"carats":"10000.00"})"));
}

TEST_F(Completion, LeavesFieldsEmptyForUnknownCertificate) {
  EXPECT_EQ(filled(R"({"action":"receipt.acknowledge","number":"BW-0000099"})"), json::object());
  EXPECT_EQ(filled(R"({"action":"cert.ship","number":"BW-0000099"})"), json::object());
}

TEST_F(Completion, UsesTheOfficesDateWithinTheAllowedSlack) {
  const Office east{.holder = "BW-AUTHORITY", .day = world_.today() + 1};
  const char* issue = R"({"action":"cert.issue","number":"BW-0000001"})";
  EXPECT_EQ(filled(issue, east).at("issue_date").as_string(), date(0)) << "no slack is allowed";
  v1::NetworkRecord network = world_.state().record<v1::NetworkRecord>("network");
  network.mutable_parameters()->set_issue_date_slack_days(1);
  world_.state().put("network", network);
  EXPECT_EQ(filled(issue, east).at("issue_date").as_string(), date(1));
  EXPECT_EQ(filled(issue, east).at("expiry_date").as_string(), date(1 + test::kValidityDays));
  EXPECT_EQ(filled(issue, {.holder = "", .day = world_.today() - 2}).at("issue_date").as_string(), date(0));
  const Office backdated{.holder = "", .day = world_.today(), .recorded_day = world_.today() - 9};
  EXPECT_EQ(filled(issue, backdated).at("issue_date").as_string(), date(-9))
      << "the date from the file takes precedence";
  v1::ClockRecord clock;
  clock.set_now_ms(world_.now().value);
  world_.state().put("clock", clock);
  network.set_clock(v1::CLOCK_REPLAY);
  world_.state().put("network", network);
  EXPECT_EQ(filled(issue, east).at("issue_date").as_string(), date(0)) << "a simulated clock ignores the real date";
}

TEST_F(Completion, DatesAStepByTheOfficesDayOnlyWhereTheRulesAcceptIt) {
  using enum v1::CertificateState;
  const auto check = [&](std::uint32_t rules, v1::CertificateState state, const char* action, bool has_date) {
    SCOPED_TRACE(action + std::to_string(rules));
    world_ = test::new_world(rules);
    test::certificate_in(world_, state);
    v1::NetworkRecord network = world_.state().record<v1::NetworkRecord>("network");
    network.mutable_parameters()->set_issue_date_slack_days(1);
    world_.state().put("network", network);
    const json::object typed{{"action", action}, {"number", kNumber}};
    const auto on = [&](int days, bool happens_today = true) {
      return complete(world_.state(), world_.now(),
                      {.holder = "", .day = world_.today() + days, .happens_today = happens_today},
                      event_from_json(typed).value(), typed);
    };
    const char* name = state == CERTIFICATE_STATE_ISSUED ? "ship_date" : "receipt_date";
    EXPECT_EQ(text_at(event_to_json(on(1).event), name), has_date ? date(1) : "");
    EXPECT_FALSE(on(1, false).filled.contains(name)) << "the event is saved";
    EXPECT_EQ(text_at(on(0).filled, name), has_date ? date(0) : "") << "an outage can delay it past midnight";
    for (const int days : {-1, 2}) EXPECT_FALSE(on(days).filled.contains(name)) << days;
    const json::object first_attempt = event_to_json(on(1).undated());
    world_.advance_days(1);
    EXPECT_EQ(text_at(on(-1).filled, name), has_date ? date(-1) : "");
    EXPECT_EQ(event_to_json(on(1).undated()), first_attempt);
  };
  for (const std::uint32_t rules : {3U, 4U, 5U}) {
    check(rules, CERTIFICATE_STATE_ISSUED, "cert.ship", rules >= 4);
    check(rules, CERTIFICATE_STATE_SHIPPED, "receipt.confirm", rules >= 4);
    check(rules, CERTIFICATE_STATE_CONFIRMED_SHORT, "receipt.supplement", rules >= 5);
  }
}

TEST_F(Completion, ReplacesAMemberStateOnlyAsATradingPartner) {
  const json::object values = filled(R"({"action":"cert.issue","importer":"Belgium","origin":"Finland"})");
  EXPECT_EQ(text_at(values, "importer"), "EC");
  EXPECT_FALSE(values.contains("origin"));
}

TEST_F(Completion, GivesASingleHsCodeTheTotals) {
  test::certificate_in(world_, v1::CERTIFICATE_STATE_SHIPPED);
  json::object typed = object(R"({"number":"BW-0000001","carats":"9.00","hs":[{"hs":"710221"}]})");
  for (const std::string action : {"cert.correct", "correct.certificate", "cert.issue"}) {
    typed["action"] = action;
    if (action == "cert.issue") typed["usd"] = "1000000.00";
    const auto completed = complete(world_.state(), world_.now(), {}, event_from_json(typed).value(), typed);
    EXPECT_EQ(json_text(event_to_json(completed.event).at("hs")), "710221 9.00 1000000.00") << action;
  }
  typed["hs"].as_array().push_back(json::object{{"hs", "710231"}});
  const auto several = event_from_json(typed);
  ASSERT_FALSE(several);
  EXPECT_EQ(several.error().field, "hs");
}

TEST_F(Completion, ComputesExpiryFromTheGivenIssueDate) {
  const json::object issue{{"action", "cert.issue"}, {"number", kNumber}, {"issue_date", date(-3)}};
  const auto completed = complete(world_.state(), world_.now(), {}, event_from_json(issue).value(), issue);
  EXPECT_EQ(completed.filled, (json::object{{"expiry_date", date(-3 + test::kValidityDays)}}));
}

TEST(DefaultExpiry, ALimitOf62DaysGivesTwoCalendarMonthsFromVersion5) {
  const auto expiry = [](std::uint32_t rules, std::int32_t limit, const char* issued) {
    v1::Genesis genesis = test::small_genesis(rules);
    genesis.mutable_parameters()->set_validity_days(limit);
    test::World world(genesis);
    const json::object issue{{"action", "cert.issue"}, {"number", kNumber}, {"issue_date", issued}};
    return complete(world.state(), world.now(), {}, event_from_json(issue).value(), issue).filled.at("expiry_date");
  };
  EXPECT_EQ(expiry(5, 62, "2007-01-15"), "2007-03-15");
  EXPECT_EQ(expiry(5, 62, "2007-12-01"), "2008-02-01");
  EXPECT_EQ(expiry(5, 62, "2006-12-31"), "2007-02-28");
  EXPECT_EQ(expiry(5, 62, "2007-12-31"), "2008-02-29");
  EXPECT_EQ(expiry(5, 60, "2007-01-15"), "2007-03-16");
  EXPECT_EQ(expiry(4, 62, "2007-01-15"), "2007-03-18");
}

TEST_F(Completion, CorrectionUpdatesASingleHsLine) {
  test::certificate_in(world_, v1::CERTIFICATE_STATE_HELD);
  const json::object typed =
      object(R"({"action":"cert.correct","number":"BW-0000001","carats":"9999.00","cause":"typo"})");
  const auto completed = complete(world_.state(), world_.now(), {}, event_from_json(typed).value(), typed);
  EXPECT_EQ(completed.filled.at("hs").at(0).at("carats").as_string(), "9999.00");
  test::accept(world_, test::office_key("BW"), completed.event);
}

TEST_F(Completion, ReplacementCopiesTheLostCertificate) {
  test::certificate_in(world_, v1::CERTIFICATE_STATE_LOST);
  const json::object typed = object(R"({"action":"cert.replace","number":"BW-0000002","replaces":"BW-0000001"})");
  const Office office{.holder = "", .day = world_.today()};
  test::accept(world_, test::office_key("BW"),
               complete(world_.state(), world_.now(), office, event_from_json(typed).value(), typed).event);
}

TEST_F(Completion, RulesBeginDefaultsToThisRelease) {
  EXPECT_EQ(filled(R"({"action":"rules.begin","number":3})"), (json::object{{"release", release_version()}}));
}

}  // namespace
}  // namespace kimberlite::prepare
