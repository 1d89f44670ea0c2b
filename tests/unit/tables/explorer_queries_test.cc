// Tests what the explorer finds, and that the work for its table queries and those of the front page does not grow with
// the log. `kimberlite-bench years` times such queries on a large ledger.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <boost/json.hpp>
#include <cstdint>
#include <string>

#include "node/ledger/transaction.h"
#include "node/tables/row_filter.h"
#include "tests/unit/custody/custody_ledger.h"
#include "tests/unit/rules_5/correction_events.h"
#include "tests/unit/tables/year_tables.h"

namespace kimberlite::tables {
namespace {

/// The sample year's tables as one kind of reader sees them.
class ExplorerQueries : public testing::TestWithParam<access::AccessScope> {
 protected:
  ExplorerQueries() { EXPECT_TRUE(apply_row_filter(database_, reader_)); }

  std::int64_t number_from(const std::string& sql) {
    Statement statement = database_.prepare(sql).value();
    EXPECT_TRUE(statement.step().value()) << sql;
    return statement.number(0);
  }

  /// Returns the number of instructions that SQLite executes for the first page of a query. Reading a row takes at
  /// least one, so fewer instructions than a table has rows prove that the table was not scanned.
  std::int64_t instructions_for(const std::string& target) {
    // The connection caches compiled statements, whose counters only grow.
    const std::string executed = "SELECT total(nstep) FROM sqlite_stmt WHERE sql LIKE '% LIMIT ? OFFSET ?'";
    const std::int64_t before = number_from(executed);
    Rows rows = open_rows_as(database_, reader_, parse_query(target).value()).value();
    EXPECT_FALSE(rows.page().value().rows.empty()) << target;
    return number_from(executed) - before;
  }

  access::Reader reader_{GetParam()};
  Database database_ = Database::open(test::year_tables(), Database::Mode::kRead).value();
};

TEST_P(ExplorerQueries, EventsAreFoundWithoutAScan) {
  const std::int64_t events = number_from("SELECT count(*) FROM main.events");
  const std::int64_t issues = number_from("SELECT count(*) FROM main.event_cert_issue");
  const std::string last = std::to_string(number_from("SELECT max(log_index) FROM main.events"));
  const std::string middle = std::to_string(number_from(
      "SELECT log_index FROM main.event_cert_issue ORDER BY log_index LIMIT 1 OFFSET " + std::to_string(issues / 2)));
  for (const std::string& target : {"events?log_index.from=0&log_index.to=" + last + "&order=-log_index&limit=7",
                                    "events?log_index.from=0&log_index.to=" + middle + "&order=-log_index&limit=7",
                                    "events?log_index.to=" + middle + "&order=-log_index&limit=1",
                                    "events?log_index.from=" + middle + "&order=log_index&limit=1",
                                    "events?log_index=" + middle + "&order=position&limit=25"})
    EXPECT_LT(instructions_for(target), events) << target;
  const std::string fields = "?position.from=0&position.to=24&log_index=" + middle;
  for (const std::string table : {"event_cert_issue", "event_cert_issue_hs"})
    EXPECT_LT(instructions_for(table + fields), issues) << table;
  EXPECT_GT(instructions_for("events?order=-envelope_id&limit=1"), events) << "the count must reveal a scan";
}

TEST_P(ExplorerQueries, ASubjectsEventsAreFoundWithoutAScan) {
  const std::int64_t events = number_from("SELECT count(*) FROM main.events");
  for (const std::string subject : {"log_index.from=0", "subject=participant/GH", "subject=trader/GH/GH-TRADER-01"})
    EXPECT_LT(instructions_for("activity?order=-log_index&limit=3&log_index.to=999999&" + subject), events) << subject;
  const std::string office = "activity?order=-log_index&subject=office/BW/BW-AUTHORITY&limit=";
  EXPECT_LT(instructions_for(office + "3") * 2, instructions_for(office + "1000")) << "it must stop at the page's end";
}

TEST_P(ExplorerQueries, TotalsReadOnlyTheRunningSums) {
  Statement plan = database_.prepare("EXPLAIN QUERY PLAN SELECT * FROM latest_totals").value();
  int searches = 0;
  while (plan.step().value()) {
    const std::string step = plan.text(3);
    if (step.starts_with("SEARCH")) {
      ++searches;
      EXPECT_TRUE(step.contains("PRIMARY KEY (what=?")) << step;
    } else if (step.starts_with("SCAN")) {
      EXPECT_TRUE(step == "SCAN tables" || step == "SCAN latest" || step.contains("subquery")) << step;
    }
  }
  EXPECT_GT(searches, 0);
}

// The first scope is that of participants, and of everybody on a public network. The second is that of observers.
INSTANTIATE_TEST_SUITE_P(Readers, ExplorerQueries,
                         testing::Values(access::AccessScope::kEverything, access::AccessScope::kWithoutDollars));

class ExplorerSubjects : public CustodyLedgerTest {
 protected:
  explicit ExplorerSubjects(std::uint32_t rules = 5) : CustodyLedgerTest(rules) { mine(); }

  Lines events_of(const std::string& subject) {
    return lines("activity?order=-log_index&subject=" + subject, {"action", "licence", "area"},
                 {access::AccessScope::kWithoutDollars, "WDC"});
  }
  Lines found(const std::string& text, const access::Reader& reader = {access::AccessScope::kEverything}) {
    return lines("lookup?text=" + text, {"kind", "participant", "id"}, reader);
  }
};

TEST_F(ExplorerSubjects, AnAreaHasTheEventsOfItsLicencesAndCertificates) {
  const Lines of_licence{"licence.revoke|L-2|BW-TULI", "purchase.note|L-3|BW-GABORONE", "production.note|L-2|BW-TULI",
                         "licence.grant|L-2|BW-TULI"};
  EXPECT_EQ(events_of("licence/L-2"), of_licence);
  EXPECT_EQ(events_of("trader/BW/digger"), of_licence);
  by("BW", test::with(test::production(world_, "BW-0000009", "EC"), {{"zone", "BW-TULI"}}));
  for (const char* party : {"BW", "GH"})
    test::accept(world_, test::root(party), R"({"action":"area.close","zone":"BW-TULI","cause":"unrest"})");
  Lines of_area{"area.close||BW-TULI", "cert.issue||BW-TULI"};
  of_area.insert(of_area.end(), of_licence.begin(), of_licence.end());
  EXPECT_EQ(events_of("area/BW/BW-TULI"), of_area);
  EXPECT_EQ(found("tuli"), (Lines{"area|BW|BW-TULI", "area|GH|BW-TULI"}));
}

/// Under rules version 4, a licence's area is free text.
class ExplorerOfEarlierAreas : public ExplorerSubjects {
 protected:
  ExplorerOfEarlierAreas() : ExplorerSubjects(4) {}
};

TEST_F(ExplorerOfEarlierAreas, AnAreaIncludesItsOtherSpellings) {
  by("BW",
     R"({"action":"licence.grant","id":"L-9","kind":"mine","holder":"M","area":"Tuli","until_date":"2007-12-31"})",
     R"({"action":"production.note","id":"P-9","licence":"L-9","carats":"1","mined_date":"2007-01-01"})");
  EXPECT_EQ(events_of("area/BW/BW-TULI").front(), "production.note|L-9|Tuli");
  EXPECT_EQ(std::ranges::count(lines("holdings?area=BW-TULI", {"record"}), "P-9"), 1);
}

TEST_F(ExplorerOfEarlierAreas, ACorrectionDoesNotHideALicenceFromItsFormerArea) {
  const boost::json::object licence{
      {"id", "L-9"}, {"kind", "mine"}, {"holder", "M"}, {"until_day", world_.today() + 9}};
  by("BW", test::with(R"({"action":"licence.grant","area":"North/East"})", licence));
  test::accept(world_, test::root("EC"), R"({"action":"rules.begin","number":5})");
  world_.set_time(TimeMs{world_.now().value + 1});
  by("BW", test::with(R"({"action":"correct.licence","area":"SOUTH","cause":"a mistake"})", licence));
  const auto pending = ledger::Transaction(world_.state()).find<v1::CorrectionRecord>("L-9-L1");
  test::accept(world_, test::root("BW"), test::sign_correction(pending.value()));
  EXPECT_EQ(found("north"), Lines{"area|BW|North/East"});
  for (const std::string area : {"North/East", "SOUTH"})
    EXPECT_EQ(events_of("area/BW/" + area),
              (Lines{"correct.sign|L-9|SOUTH", "correct.licence|L-9|SOUTH", "licence.grant|L-9|North/East"}));
}

TEST_F(ExplorerSubjects, TradersAndOfficesHaveTheirOwnEvents) {
  by("AE", ledger::record_printed(world_, "AO-0000123", "AE"), ledger::confirm_alone("AO-0000123-AE", "AE"));
  by("IN", ledger::record_printed(world_, "AO-0000124", "IN"));
  const Lines expected{"receipt.confirm||", "cert.record||"};
  EXPECT_EQ(events_of("trader/AE/" + test::default_trader("AE")), expected);
  EXPECT_EQ(events_of("office/AE/AE-AUTHORITY"), expected);
  EXPECT_EQ(events_of("office/IN/AE-AUTHORITY"), Lines{});
  for (const char* subject : {"", "licence/", "trader/AE", "mine/BW/M", "area/bw/A"})
    EXPECT_THAT(events_of(subject), testing::ElementsAre(testing::HasSubstr("trader/CODE/NAME"))) << subject;
}

TEST_F(ExplorerSubjects, EachReaderFindsOnlyWhatItMayRead) {
  using access::AccessScope;
  const std::string measure = ledger_.rows("SELECT min(key) FROM measures").at(0);
  EXPECT_EQ(found("l-2", {AccessScope::kWithoutDollars, "WDC"}), Lines{"licence||L-2"});
  EXPECT_EQ(found("L-2", {AccessScope::kOwnParcels, "BW", "digger"}), Lines{"licence||L-2"});
  EXPECT_EQ(found("bw+authority"), Lines{"office|BW|BW-AUTHORITY"});
  for (const char* text : {"", "BW", "%25%25%25"}) EXPECT_EQ(found(text), Lines{}) << text;
  for (const access::Reader& reader :
       {access::Reader{}, access::Reader{AccessScope::kOwnParcels, "BW", "mine"},
        access::Reader{AccessScope::kOwnApplication, "KE"}, access::Reader{AccessScope::kOwnKeys, "BW"}}) {
    Database database = open_as(ledger_.file(), reader);
    const auto ids = [&](const std::string& text) {
      return table_lines(database, reader, "lookup?text=" + text, {"id"});
    };
    for (const char* text : {"L-2", "P-2", "OPEN-EC-ZA", "digger", "tuli", "authority"})
      EXPECT_EQ(ids(text), Lines{}) << text;
    EXPECT_EQ(ids(measure), Lines{measure});
    EXPECT_FALSE(may_query(reader, {.table = "activity"}));
  }
}

}  // namespace
}  // namespace kimberlite::tables
