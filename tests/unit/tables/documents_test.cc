// Tests the views of documents and citations, and what each reader sees of them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>
#include <string>
#include <vector>

#include "kimberlite/v1/options.pb.h"
#include "node/access/document_access.h"
#include "node/tables/schema_tables.h"
#include "proto/base/civil_time.h"
#include "tests/unit/rules_4/document_events.h"
#include "tests/unit/rules_4/partial_world.h"
#include "tests/unit/tables/ledger_with_tables.h"

namespace kimberlite::tables {
namespace {

using namespace kimberlite::test;
using access::AccessScope;
using access::KeyRole;
using ledger::add_document;
using testing::ElementsAre;
using testing::IsEmpty;
using testing::UnorderedElementsAre;

class DocumentViews : public testing::Test {
 protected:
  static v1::Genesis genesis() {
    v1::Genesis document = small_genesis(4);
    ledger::allow_review_teams(document);
    ledger::add_unconnected_participants(document);
    return document;
  }
  static access::Reader observer_named(const std::string& code) {
    return {.scope = AccessScope::kWithoutDollars, .participant = code, .role = KeyRole::kObserver, .party = code};
  }
  std::vector<std::string> citing_parties(const access::Reader& reader, char letter) const {
    return tables.served_column(reader, "citations?digest=" + digest_of(letter), "party");
  }

  LedgerWithTables tables{genesis()};
  World& world = tables.world;
};

TEST_F(DocumentViews, CitationsCoverEveryFieldThatCitesADocument) {
  const std::string view = tables.rows("SELECT sql FROM sqlite_schema WHERE name = 'cited_digests'").at(0);
  int fields = 0;
  for (const EventKind& kind : event_kinds()) {
    for (const MessageTable& table : event_tables(kind)) {
      for (const Column& column : table.columns) {
        if (column.path.empty() || !field_option(*column.path.back()).of_document()) continue;
        ++fields;
        EXPECT_THAT(view, testing::ContainsRegex("SELECT (s\\.)?" + column.name + ", [^U]*FROM " + table.name + "\\b"))
            << "add " << table.name << "." << column.name << " to cited_digests";
      }
    }
  }
  EXPECT_GT(fields, 25);
}

TEST_F(DocumentViews, CitationsNameTheRecordAndItsSubject) {
  accept(world, root("BW"), with(R"({"action":"report.annual","year":2006})", {{"digest", digest_of('a')}}));
  accept(world, observer("WDC"),
         with(R"({"action":"report.comment","participant":"BW","year":2006,"text":"late"})",
              {{"digest", digest_of('a')}}));
  const v1::Event recording =
      with(ledger::record_printed(world, "AO-0000123", "IN"), {{"scan_digest", digest_of('s')}});
  accept(world, office_key("IN"), recording, with(recording, {{"duplicate_cause", "a second paper"}}));
  EXPECT_THAT(
      tables.rows("SELECT action, record, participant, year, party FROM citations ORDER BY log_index"),
      ElementsAre("report.annual annual-report/BW-2006 BW 2006 BW", "report.comment annual-report/BW-2006 BW 2006 WDC",
                  "cert.record certificate/AO-0000123-IN IN 2007 IN",
                  "cert.record certificate/AO-0000123-IN2 IN 2007 IN"));
}

TEST_F(DocumentViews, LibraryListsPublicDocumentsByParticipantAndYear) {
  accept(world, root("BW"), with(R"({"action":"report.annual","year":2006})", {{"digest", digest_of('a')}}),
         add_document('a', "public"), add_document('b', "public"), add_document('m', "members"),
         add_document('w', "public"), ledger::withdraw_document('w'));
  ledger::prepare_review_report(world);
  accept(world, root("EC"), ledger::kPublishReview, add_document('r', "public", {{"review", "RV-ZA-2007"}}));
  EXPECT_THAT(tables.rows("SELECT party, participant, year, coalesce(record, '-') FROM library WHERE removed IS NULL"),
              UnorderedElementsAre("BW BW 2006 annual-report/BW-2006", "BW BW 2007 -", "EC ZA 2007 review/RV-ZA-2007"));
  EXPECT_THAT(tables.served_column({}, "library?participant=ZA&year=2007", "review"), ElementsAre("RV-ZA-2007"));
  EXPECT_THAT(citing_parties({}, 'r'), UnorderedElementsAre("BW", "IN", "AE", "WDC")) << "GW dissented";
  EXPECT_THAT(citing_parties({}, 'c'), IsEmpty()) << "the comment is not public";
}

TEST_F(DocumentViews, LibraryKeepsOnlyWhatWasPublicOfARemovedDocument) {
  const auto withdraw = [](char letter, const char* cause) {
    return with(ledger::withdraw_document(letter), {{"cause", cause}});
  };
  const auto report = [](char letter, int year) {
    return with(R"({"action":"report.annual"})", {{"year", year}, {"digest", digest_of(letter)}});
  };
  const std::string described = "SELECT key, bytes, type, added, record, year FROM library ORDER BY key";
  accept(world, root("BW"), report('a', 2006), add_document('a', "public"), add_document('b', "public"),
         add_document('c', "public"), add_document('n', "members"));
  const std::vector<std::string> published = tables.rows(described);
  tables.advance_days(1);
  const std::string day = format_time(world.now());
  accept(world, root("BW"), withdraw('a', "wrong figures"), add_document('b', "members"));
  ASSERT_TRUE(world.submit(root("BW"), {add_document('c', "members"), withdraw('c', "SECRET")}).accepted());

  tables.advance_days(1);
  accept(world, root("BW"), add_document('a', "participants", {{"bytes", 77}}), withdraw('a', "SECRET"),
         report('b', 2005), withdraw('b', "SECRET"), withdraw('n', "SECRET"));
  accept(world, root("GH"), add_document('a', "members"), withdraw('a', "SECRET"));
  ASSERT_TRUE(world.submit(root("BW"), {add_document('x', "public"), add_document('x', "members")}).accepted());
  EXPECT_EQ(tables.rows(described), published);
  EXPECT_THAT(tables.served_column({}, "library?order=key", "removed"), ElementsAre(day, day, day));
  EXPECT_THAT(tables.served_column({}, "library?order=key", "removal"),
              ElementsAre("withdrawn", "restricted", "restricted"));
  EXPECT_THAT(tables.served_column({}, "library?order=key", "cause"), ElementsAre("wrong figures", "", ""));
  EXPECT_THAT(citing_parties({}, 'a'), ElementsAre("BW"));
  EXPECT_THAT(citing_parties({}, 'b'), IsEmpty()) << "it was cited only after its restriction";

  accept(world, root("BW"), add_document('b', "public"));
  EXPECT_THAT(tables.served_column({}, "library?order=key", "removed"), ElementsAre(day, "", day));
}

TEST_F(DocumentViews, ARemovedReportNamesItsReviewOnlyIfItDidInPublic) {
  ledger::prepare_review_report(world);
  accept(world, root("EC"), ledger::kPublishReview);
  accept(world, root("ZA"), add_document('r', "public"), add_document('r', "members", {{"review", "RV-ZA-2007"}}));
  EXPECT_THAT(citing_parties({}, 'r'), IsEmpty());
  accept(world, root("EC"), add_document('r', "members", {{"review", "RV-ZA-2007"}}), add_document('r', "public"),
         ledger::withdraw_document('r'), add_document('r', "members"));
  EXPECT_THAT(tables.served_column({}, "library?order=key", "review"), ElementsAre("RV-ZA-2007", ""));
  EXPECT_THAT(citing_parties({}, 'r'), UnorderedElementsAre("BW", "IN", "AE", "WDC")) << "GW dissented";
}

TEST_F(DocumentViews, AnotherPartysPublicDocumentDisclosesNoCitation) {
  ledger::prepare_review_report(world);
  accept(world, root("BW"), add_document('r', "participants"));
  accept(world, root("GH"), add_document('r', "public"));
  EXPECT_THAT(tables.rows("SELECT party, participant, coalesce(record, '-') FROM library"), ElementsAre("GH GH -"));
  const access::Reader trader_reader{AccessScope::kOwnParcels, "BW", default_trader("BW")};
  const access::Reader applicant{AccessScope::kOwnApplication, "KE"};
  for (const access::Reader& outsider : {access::Reader{}, trader_reader, applicant, observer_named("PAC")})
    EXPECT_THAT(citing_parties(outsider, 'r'), IsEmpty()) << outsider.participant;
  EXPECT_EQ(citing_parties(observer_named("WDC"), 'r').size(), 5U) << "WDC is on the team";
}

TEST_F(DocumentViews, EachReaderSeesTheDocumentsThatItMayRead) {
  accept(world, root("EC"), R"({"action":"roll.apply","code":"KE","name":"Kenya","authorities":"Ministry"})");
  accept(world, root("BW"), add_document('1', "public"), add_document('2', "members"),
         add_document('3', "participants"),
         add_document('4', "participants", {{"readers", boost::json::array{"GW", "KE"}}}));
  accept(world, observer("WDC"), add_document('5', "participants"));
  const auto expect_reads = [&](const access::Reader& reader, const std::string& letters) {
    std::set<std::string> expected;
    for (const char letter : std::string("12345")) {
      const std::string party = letter == '5' ? "WDC" : "BW";
      const std::string key = "document/" + party + "-" + digest_of(letter);
      const bool reads = letters.contains(letter);
      if (reads) expected.insert(digest_of(letter));
      EXPECT_EQ(access::may_read_document(reader, ledger::document_in(world, party, letter)), reads) << letter;
      EXPECT_EQ(access::may_read_record(reader, key, world.state().get(key)).has_value(), reads) << letter;
    }
    EXPECT_THAT(tables.served_column(reader, "documents", "digest"), testing::UnorderedElementsAreArray(expected));
    if (reader.role == KeyRole::kObserver)
      EXPECT_THAT(tables.served_column(reader, "event_document_add", "digest"),
                  testing::UnorderedElementsAreArray(expected));
  };
  expect_reads({}, "1");
  expect_reads({.scope = AccessScope::kOwnParcels, .participant = "BW", .trader = "T", .party = "BW"}, "1");
  expect_reads({.scope = AccessScope::kOwnApplication, .participant = "KE", .role = KeyRole::kApplicant, .party = "KE"},
               "14");
  expect_reads(observer_named("GW"), "124");
  expect_reads(observer_named("WDC"), "125");
  expect_reads({.scope = AccessScope::kEverything, .role = KeyRole::kGovernment, .party = "IN"}, "12345");
}

TEST_F(DocumentViews, LookupsDoNotScanTheTablesOfCertificates) {
  for (const std::string query : {"SELECT * FROM library", "SELECT * FROM public_citations WHERE digest = 'ab'"})
    for (const std::string& step : tables.rows("EXPLAIN QUERY PLAN " + query))
      EXPECT_THAT(step, testing::Not(testing::ContainsRegex("SCAN (e|t|event_cert_note|event_receipt_record)\\b")))
          << query;
}

}  // namespace
}  // namespace kimberlite::tables
