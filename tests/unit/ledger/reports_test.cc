// Tests statistics and annual reports: a period is reported after it ends, and a second report needs a cause.
#include "node/ledger/reports/reports.h"

#include <gtest/gtest.h>

#include <string>

#include "kimberlite/v1/meetings.pb.h"
#include "node/ledger/reports/period.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "tests/world/ledger.h"

namespace kimberlite::ledger {
namespace {

using namespace kimberlite::test;

/// Returns a world whose date is in early July 2007.
World reporting_world() {
  v1::Genesis genesis = small_genesis();
  genesis.set_rules(2);
  World world(genesis);
  const auto days = (parse_time("2007-07-02T12:00:00Z")->value - world.now().value) / kDayMs;
  world.advance_days(static_cast<int>(days));
  return world;
}

v1::Event trade(const std::string& period, std::int64_t centicarats = 100, const std::string& cause = "") {
  return with(
      R"({"action":"stats.trade","imports":{}})",
      {{"period", period}, {"exports", {{"certs", 1}, {"carats", format_hundredths(centicarats)}}}, {"cause", cause}});
}

v1::Event production(const std::string& period) {
  return with(R"({"action":"stats.production","carats":"1.00"})", {{"period", period}});
}

v1::Event unable(const std::string& period) {
  return with(R"({"action":"stats.unable","cause":"the office burnt down"})", {{"period", period}});
}

v1::Event annual(std::uint32_t year, const std::string& cause = "") {
  return with(R"({"action":"report.annual"})", {{"year", year}, {"cause", cause}});
}

v1::Event comment(const std::string& participant, const std::string& text) {
  return with(R"({"action":"report.comment","year":2006})", {{"participant", participant}, {"text", text}});
}

v1::Event notice(const std::string& target, const std::string& period) {
  return with(R"({"action":"notice.nonreporting"})", {{"target", target}, {"periods", boost::json::array{period}}});
}

v1::StatisticsRecord statistics(const World& world, const std::string& own) {
  return world.state().record<v1::StatisticsRecord>("statistics/" + own);
}

TEST(Period, EndsWithItsLastDay) {
  const auto end = [](const char* period) { return format_time(end_of_period(period)); };
  EXPECT_EQ(end("2007Q1"), "2007-04-01T00:00:00Z");
  EXPECT_EQ(end("2007Q4"), "2008-01-01T00:00:00Z");
  EXPECT_EQ(end("2007H1"), "2007-07-01T00:00:00Z");
  EXPECT_EQ(end("2007H2"), "2008-01-01T00:00:00Z");
  for (const char* wrong : {"", "2007", "2007Q0", "2007Q5", "2007H3", "2007q1", "07Q1", "2007Q11", "200xQ1"})
    EXPECT_FALSE(kind_of_period(wrong)) << wrong;
}

TEST(Reports, SecondReportOfPeriodNeedsCause) {
  World world = reporting_world();
  const std::string path = "events[0].stats_trade.period";
  expect_refused(world, root("BW"), trade("2007Q3"), Reason::PERIOD_NOT_ENDED, path);
  expect_refused(world, root("BW"), trade("2007H1"), Reason::BAD_DATES, path);
  expect_refused(world, root("BW"), trade("the first quarter"), Reason::BAD_DATES, path);
  expect_refused(world, root("BW"), production("2007Q1"), Reason::BAD_DATES);
  v1::StatsTrade negative;
  negative.set_period("2007Q2");
  negative.mutable_exports()->set_weight_centicarats(-1);
  negative.mutable_imports();
  expect_refused(world, root("BW"), negative, Reason::BAD_AMOUNT, "events[0].stats_trade.exports");
  expect_refused(world, office_key("BW"), trade("2007Q2"), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, observer("WDC"), trade("2007Q2"), Reason::NOT_A_PARTICIPANT);
  accept(world, root("BW"), trade("2007Q2", 0));  // A report of zero is valid.
  expect_refused(world, root("BW"), trade("2007Q2"), Reason::ALREADY_REPORTED, path);
  accept(world, root("BW"), trade("2007Q2", 250, "a parcel was counted twice"), production("2007H1"));
  accept(world, root("GH"), trade("2007Q2"));

  const v1::StatisticsRecord report = statistics(world, "BW-2007Q2");
  EXPECT_EQ(report.version(), 2U);
  EXPECT_EQ(report.exported_centicarats(), 250);
  EXPECT_EQ(report.cause(), "a parcel was counted twice");
  EXPECT_EQ(statistics(world, "BW-2007H1").produced_centicarats(), 100);
}

TEST(Reports, ChairGivesNoticeOfMissingReports) {
  World world = reporting_world();
  accept(world, root("BW"), trade("2007Q1"));
  const std::string path = "events[0].notice_nonreporting.periods[0]";
  expect_refused(world, root("BW"), notice("GH", "2007Q1"), Reason::NOT_CHAIR);
  expect_refused(world, root("EC"), notice("XX", "2007Q1"), Reason::NOT_A_PARTICIPANT);
  expect_refused(world, root("EC"), notice("BW", "2007Q1"), Reason::ALREADY_REPORTED, path);
  expect_refused(world, root("EC"), notice("BW", "2007Q3"), Reason::PERIOD_NOT_ENDED, path);
  expect_refused(world, root("EC"), notice("BW", "soon"), Reason::BAD_DATES, path);
  accept(world, root("GH"), unable("2007Q1"));
  accept(world, root("EC"), notice("GH", "2007Q1"));
  EXPECT_EQ(statistics(world, "GH-2007Q1").noticed_ms(), world.now().value);
  EXPECT_EQ(statistics(world, "GH-2007Q1").unable(), "the office burnt down");
  accept(world, root("GH"), trade("2007Q1"));
  expect_refused(world, root("GH"), unable("2007Q1"), Reason::ALREADY_REPORTED);
}

TEST(Reports, AnnualReportKeepsOneCommentPerParty) {
  World world = reporting_world();
  expect_refused(world, root("BW"), annual(2007), Reason::PERIOD_NOT_ENDED, "events[0].report_annual.year");
  expect_refused(world, root("EC"), comment("BW", "none"), Reason::NOT_FOUND);
  accept(world, root("BW"), annual(2006));
  expect_refused(world, root("BW"), annual(2006), Reason::ALREADY_REPORTED);
  accept(world, root("BW"), annual(2006, "an annex was missing"));
  expect_refused(world, office_key("EC"), comment("BW", "no"), Reason::SIGNER_NOT_AUTHORISED);
  accept(world, observer("WDC"), comment("BW", "first"), comment("BW", "second"));
  accept(world, root("EC"), comment("BW", "third"));
  const auto report = world.state().record<v1::AnnualReportRecord>("annual-report/BW-2006");
  EXPECT_EQ(report.version(), 2U);
  ASSERT_EQ(report.comments_size(), 2);
  EXPECT_EQ(report.comments(0).text(), "second");
  EXPECT_EQ(report.commented_by(0), "EC");
}

v1::Event question(const std::string& asked, const std::string& period = "2007Q1") {
  return with(R"({"action":"stats.query","id":"SQ-1","text":"why do exports exceed what was mined?"})",
              {{"addressee", asked}, {"period", period}});
}

constexpr const char* kAnswer = R"({"action":"stats.answer","id":"SQ-1","text":"goods of 2006 were sold"})";

TEST(Reports, OnlyAddresseeAnswersQuestion) {
  World world = reporting_world();
  expect_refused(world, observer("WDC"), question("BW"), Reason::NOT_A_PARTICIPANT);
  expect_refused(world, root("EC"), question("WGS"), Reason::NOT_FOUND);
  expect_refused(world, root("EC"), question("EC"), Reason::NOT_ELIGIBLE);
  expect_refused(world, root("EC"), question("BW", "2007"), Reason::BAD_DATES);
  expect_refused(world, root("EC"), question("BW", "last quarter"), Reason::BAD_DATES);
  accept(world, root("EC"), question("BW"));
  expect_refused(world, root("EC"), question("BW"), Reason::EXISTS_ALREADY);
  expect_refused(world, root("EC"), kAnswer, Reason::SIGNER_NOT_AUTHORISED);
  accept(world, root("BW"), kAnswer);
  expect_refused(world, root("BW"), kAnswer, Reason::EXISTS_ALREADY);
}

TEST(Reports, GroupChairAnswersForWorkingGroup) {
  World world = reporting_world();
  accept(world, root("EC"), appoint("WGS", "ZA"));
  expect_refused(world, root("ZA"), question("WGS"), Reason::NOT_ELIGIBLE);
  accept(world, root("BW"), question("WGS"));
  expect_refused(world, root("BW"), kAnswer, Reason::SIGNER_NOT_AUTHORISED);
  accept(world, root("ZA"), kAnswer);
}

}  // namespace
}  // namespace kimberlite::ledger
