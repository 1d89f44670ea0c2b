// Tests the workbook of certificates: its cells, each reader's access, its limits, and reading it back.
#include "node/api/certificate_workbook.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "node/registers/import_file.h"
#include "node/registers/mapping/map_proposal.h"
#include "node/registers/workbook.h"
#include "node/tables/csv.h"
#include "node/tables/row_filter.h"
#include "proto/rules_features.h"
#include "proto/text/countries.h"
#include "tests/unit/tables/handmade_tables.h"

namespace kimberlite::api {
namespace {

class CertificateWorkbookTest : public tables::HandmadeTablesTest {
 protected:
  CertificateWorkbookTest() : HandmadeTablesTest("2026-03-01T00:00:00Z") {
    // The triggers maintain totals that no workbook reads.
    for (const std::string& name : lines_of("SELECT name, '', '' FROM sqlite_schema WHERE type = ?", "trigger"))
      run("DROP TRIGGER " + name);
    add_certificates(1, 2);
    run("UPDATE certificates SET state = 'confirmed', received = '2026-02-03T10:00:00.250Z', received_centicarats = "
        "1000, "
        "received_value_cents = 7001, exporter_trader = 'BW-TRADER-02', importer_trader = NULL WHERE key = "
        "'BW-0000002';"
        "INSERT INTO certificates_hs (key, entry, hs, weight_centicarats, value_cents) VALUES ('BW-0000001', 0, "
        "'710231', 1005, 7001), "
        "('BW-0000002', 0, '710231', 1000, 7000), ('BW-0000002', 1, '710210', 5, 1)");
  }

  void add_certificates(std::size_t first, std::size_t last) {
    run(absl::StrCat("WITH RECURSIVE n(i) AS (SELECT ", first, " UNION ALL SELECT i + 1 FROM n WHERE i < ", last,
                     ") INSERT INTO certificates (key, number, state, exporter, importer, basis, origin, "
                     "weight_centicarats, value_cents, parcels, issue_date, expiry_date, issued, "
                     "exporter_trader, importer_trader, received_centicarats, received_value_cents, received_parcels) "
                     "SELECT printf('BW-%07d', i), printf('BW-%07d', i), 'issued', 'BW', 'NA', 'production', 'BW', "
                     "1005, 7001, 1, '2026-02-01', '2026-04-01', '2026-02-01T09:00:00Z', "
                     "'BW-TRADER-01', 'NA-TRADER-01', 0, 0, 0 FROM n"));
  }

  Result<CertificateWorkbook> download(const std::string& query) {
    TRY_ASSIGN(auto database, tables::Database::open(folder_.path() / "tables.sqlite", tables::Database::Mode::kRead));
    TRY(tables::apply_row_filter(database, reader_));
    TRY_ASSIGN(const auto parsed, tables::parse_query(query + (query.contains('?') ? "&" : "?") + "format=xlsx"));
    return certificate_workbook(database, {.reader = reader_, .query = parsed, .scratch_folder = folder_.path()});
  }

  /// Returns these columns of each row, with "!" behind numbers and dates, or else the error.
  Lines cells(const std::string& query, const Lines& headings = {"Certificate number"}) {
    const auto workbook = download(query);
    if (!workbook) return {workbook.error().message.text()};
    const auto rows = registers::read_workbook(workbook->bytes).value().at(0).rows;
    Lines lines(rows.size() - 1);
    for (const std::string& heading : headings) {
      const auto at = static_cast<std::size_t>(std::ranges::find(rows[0].cells, heading) - rows[0].cells.begin());
      EXPECT_LT(at, rows[0].cells.size()) << heading;
      for (std::size_t row = 1; row < rows.size(); ++row)
        absl::StrAppend(&lines[row - 1], at < rows[row].cells.size() ? rows[row].cells[at] : "",
                        rows[row].is_exact(at) ? "!|" : "|");
    }
    return lines;
  }

  access::Reader reader_{.scope = access::AccessScope::kEverything};
};

TEST_F(CertificateWorkbookTest, HasTypedCellsBelowTheHeadingsOfTheTemplate) {
  EXPECT_EQ(cells("parcels?order=-number", {"Date of issue", "Carats", "HS code", "Carats received (ledger)",
                                            "Date received (ledger)", "US dollars 7102.10 (ledger)"}),
            (Lines{"2026-02-01!|10.05!|710231:10.00:70.00; 710210:0.05:0.01|10.00!|2026-02-03!|0.01!|",
                   "2026-02-01!|10.05!|710231||||"}));
  EXPECT_EQ(cells("certificates?state=issued"), Lines{"BW-0000001|"});
  Lines headings =
      registers::read_workbook(download("parcels?state=held").value().bytes).value().at(0).rows.at(0).cells;
  headings.erase(std::ranges::find(headings, "Cancelled"), headings.end());
  EXPECT_THAT(registers::template_text(), testing::HasSubstr("\n" + absl::StrJoin(headings, ",")));
}

TEST_F(CertificateWorkbookTest, CsvForPeopleAlsoOmitsWhatHasNotArrived) {
  const auto rows = tables::run_query(*database_, tables::parse_query("parcels?state=issued").value()).value();
  EXPECT_THAT(tables::Csv(tables::PartyNames{}).rows(rows), testing::Not(testing::HasSubstr(",0")));
  EXPECT_THAT(tables::to_csv(rows), testing::HasSubstr(",0,0,0,"));
}

TEST_F(CertificateWorkbookTest, ShowsOnlyWhatTheReaderMaySee) {
  reader_.scope = access::AccessScope::kWithoutDollars;
  EXPECT_EQ(cells("parcels?order=number",
                  {"Value in US dollars", "HS code", "US dollars received (ledger)", "US dollars 7102.31 (ledger)"}),
            (Lines{"|710231|||", "|710231:10.00; 710210:0.05|||"}));
  reader_ = {.scope = access::AccessScope::kOwnParcels, .participant = "BW", .trader = "BW-TRADER-02"};
  EXPECT_EQ(cells("parcels", {"Certificate number", "Value in US dollars"}), Lines{"BW-0000002|70.01!|"});
  reader_ = {};
  EXPECT_FALSE(download("parcels"));
}

TEST_F(CertificateWorkbookTest, IsWholeOrRefused) {
  for (const char* query : {"parcels?limit=1", "parcels?offset=1", "parcels?sums="})
    EXPECT_THAT(cells(query).at(0), testing::HasSubstr("all matching certificates"));
  add_certificates(3, kWorkbookCertificatesMax + 1);
  EXPECT_EQ(cells("certificates?number.to=BW-0000501").size(), 501U);
  EXPECT_THAT(cells("certificates").at(0), testing::HasSubstr("at most 20000 certificates"));
  EXPECT_THAT(cells("parcels?text=issued&number.to=BW-0000009").at(0), testing::HasSubstr("search finds too many"));
}

TEST_F(CertificateWorkbookTest, IsImportedWithEveryOriginAndNoQuestion) {
  Lines codes;
  for (char first = 'A'; first <= 'Z'; ++first)
    for (char second = 'A'; second <= 'Z'; ++second)
      if (const std::string code{first, second}; is_known_country(code)) codes.push_back(code);
  // Each certificate has two countries and an unknown part.
  add_certificates(3, codes.size() - 1);
  run("UPDATE certificates SET origin = NULL, unknown_origin = 1; INSERT INTO certificates_hs (key, entry, hs) SELECT "
      "key, 0, '710221' FROM certificates WHERE key > 'BW-0000002'");
  for (std::size_t at = 0; at + 1 < codes.size(); ++at)
    for (const std::size_t entry : {0U, 1U})
      run(absl::StrCat("INSERT INTO certificates_origins (key, entry, value) VALUES (printf('BW-%07d', ", at + 1, "), ",
                       entry, ", '", codes[at + entry], "')"));
  registers::ReadingOptions options;
  options.party = "BW";
  options.participants = {{"BW", "Botswana"}, {"EC", "European Community"}, {"NA", "Namibia"}};
  options.rules_version = kNewestRulesVersion;
  const auto file = registers::read_import(download("parcels?order=number").value().bytes, options).value();
  for (const auto& question : file.reading.value().questions) ADD_FAILURE() << question.name << ": " << question.text;
  ASSERT_EQ(file.lines.size(), codes.size() - 1);
  for (std::size_t at = 0; at < file.lines.size(); ++at) {
    ASSERT_TRUE(file.lines[at].event) << file.lines[at].fault.value().message.text();
    const v1::CertificateIssue& issue = file.lines[at].event->certificate_issue();
    EXPECT_THAT(issue.origins(), testing::ElementsAre(codes[at], codes[at + 1]));
    EXPECT_TRUE(issue.unknown_origin());
    EXPECT_EQ(issue.importer(), "NA");
    EXPECT_EQ(issue.value_cents(), 7001);
  }
}

}  // namespace
}  // namespace kimberlite::api
