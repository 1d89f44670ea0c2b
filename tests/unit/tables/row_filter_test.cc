// Tests the row filter on the trade data of 2007: traders see only their own certificates, observers see no dollar
// amounts, and anonymous clients see only public tables.
#include "node/tables/row_filter.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <set>
#include <string>
#include <vector>

#include "node/tables/csv.h"
#include "proto/base/formats.h"
#include "tests/unit/tables/recompute_counters.h"
#include "tests/unit/tables/year_tables.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::tables {
namespace {

using access::AccessScope;
using access::Reader;
using testing::HasSubstr;

Database opened() {
  auto database = Database::open(test::year_tables(), Database::Mode::kRead);
  if (!database) throw std::runtime_error(database.error().to_string());
  return *std::move(database);
}

QueryResult query_page(Database& database, const std::string& target) {
  auto result = run_query(database, parse_query(target).value());
  EXPECT_TRUE(result) << target << ": " << result.error().to_string();
  return result.value_or(QueryResult{});
}

std::vector<std::string> all_tables(Database& database) {
  std::vector<std::string> names;
  const auto tables = run_query(database, {});
  if (!tables) throw std::runtime_error(tables.error().to_string());
  for (const auto& row : tables->rows) names.push_back(row[0].text);
  return names;
}

/// Returns the first rows of each table that the reader may query.
std::vector<std::pair<std::string, QueryResult>> everything(Database& database, const Reader& reader) {
  std::vector<std::pair<std::string, QueryResult>> all;
  for (const std::string& name : all_tables(database))
    if (may_query(reader, {.table = name})) all.emplace_back(name, query_page(database, name + "?limit=300"));
  return all;
}

/// Returns every certificate number that is the entire content of a cell.
std::set<std::string> numbers_in(const std::vector<std::pair<std::string, QueryResult>>& tables) {
  std::set<std::string> numbers;
  for (const auto& [name, result] : tables)
    for (const auto& row : result.rows)
      for (const auto& cell : row)
        if (is_certificate_number(cell.text)) numbers.insert(cell.text);
  return numbers;
}

TEST(RowFilter, TraderSeesOnlyOwnCertificates) {
  Database whole = opened();
  const QueryResult busiest = query_page(whole, "certificates?importer=IN&limit=1");
  ASSERT_EQ(busiest.rows.size(), 1U);
  const auto trader = std::ranges::find(busiest.columns, "importer_trader") - busiest.columns.begin();
  const Reader reader{AccessScope::kOwnParcels, "IN", busiest.rows[0][trader].text};
  ASSERT_FALSE(reader.trader.empty());

  // Collect the numbers that the trader may see: its own certificates, their sources and their replacements.
  std::set<std::string> own;
  const QueryResult bought =
      query_page(whole, "certificates?importer=IN&importer_trader=" + reader.trader + "&limit=1000");
  const QueryResult sold =
      query_page(whole, "certificates?exporter=IN&exporter_trader=" + reader.trader + "&limit=1000");
  ASSERT_GT(bought.rows.size(), 3U);
  for (const QueryResult& result : {bought, sold})
    for (const auto& row : result.rows) {
      for (const auto& cell : row)
        if (is_certificate_number(cell.text)) own.insert(cell.text);
      const QueryResult sources = query_page(whole, "certificates_sources?limit=1000&key=" + row[0].text);
      for (const auto& source : sources.rows)
        for (const auto& cell : source) own.insert(cell.text);
    }

  Database database = opened();
  ASSERT_TRUE(apply_row_filter(database, reader));
  EXPECT_EQ(query_page(database, "certificates?limit=1000").rows.size(), bought.rows.size() + sold.rows.size());
  const std::set<std::string> seen = numbers_in(everything(database, reader));
  EXPECT_GE(seen.size(), bought.rows.size());
  std::vector<std::string> foreign;
  std::ranges::set_difference(seen, own, std::back_inserter(foreign));
  EXPECT_TRUE(foreign.empty()) << foreign.size() << " such as " << foreign.front();
  EXPECT_GT(numbers_in(everything(whole, reader)).size(), own.size())
      << "the trader would see more without the row filter";
  EXPECT_FALSE(query_page(database, "flows").rows.empty()) << "the trader's own trade is visible";
  for (const char* owed : {"report_duties", "scheme_duties"}) {
    EXPECT_FALSE(query_page(whole, owed).rows.empty());
    EXPECT_TRUE(query_page(database, owed).rows.empty()) << "only governments have these duties";
  }
  const auto motions = may_query(reader, {.table = "motions"});
  ASSERT_FALSE(motions);
  EXPECT_THAT(motions.error().message.text(), HasSubstr("the key of a participant or observer"));
}

/// Returns a copy of the 2007 tables in which every dollar amount is different.
std::filesystem::path repriced(const std::filesystem::path& folder) {
  std::filesystem::path file = folder / "repriced.sqlite";
  std::filesystem::copy_file(test::year_tables(), file);
  Database database = Database::open(file, Database::Mode::kWrite).value();
  auto columns = database.prepare(
      "SELECT t.name, c.name FROM sqlite_schema t JOIN pragma_table_info(t.name) c "
      "WHERE t.type = 'table' AND t.name NOT LIKE 'odd~_%' ESCAPE '~' AND c.name LIKE '%cents'");
  std::string statements;
  for (auto more = columns->step(); more && *more; more = columns->step())
    statements +=
        "UPDATE \"" + columns->text(0) + "\" SET \"" + columns->text(1) + "\" = 7 * \"" + columns->text(1) + "\" + 13;";
  Result<void> done = database.run(statements);
  if (done) done = recompute_counters(database);
  EXPECT_TRUE(done) << done.error().to_string();
  return file;
}

TEST(RowFilter, AnObserverSeesNoDollarsOfACertificate) {
  const test::TemporaryFolder folder;
  const std::filesystem::path file = repriced(folder.path());
  const Reader reader{AccessScope::kWithoutDollars};
  Database whole = opened();
  Database database = opened();
  Database other = Database::open(file, Database::Mode::kRead).value();
  ASSERT_TRUE(apply_row_filter(database, reader));
  ASSERT_TRUE(apply_row_filter(other, reader));
  // Skip the views that depend on prices by design: published reports, totals for observers, and anomalies.
  const std::set<std::string> price_dependent{"published", "dollars", "anomalies", "anomalies_without_values"};
  std::size_t differ = 0;
  for (const std::string& name : all_tables(database)) {
    if (price_dependent.contains(name) || !may_query(reader, {.table = name})) continue;
    const bool of_one = name == kCheck || name == kTrace;
    const Query parsed_query = parse_query(name + "?limit=1000" + (of_one ? "&number=BW-0002601" : "")).value();
    const auto result = open_rows_as(database, reader, parsed_query)->page();
    ASSERT_TRUE(result) << name << ": " << result.error().to_string();
    const QueryResult unfiltered = run_query(whole, parsed_query).value();
    EXPECT_EQ(result->columns, unfiltered.columns) << name;
    EXPECT_EQ(to_csv(*result), to_csv(open_rows_as(other, reader, parsed_query)->page().value()))
        << name << " depends on prices";
    differ += to_csv(unfiltered) != to_csv(*result) ? 1 : 0;
    for (std::size_t column = 0; column < result->columns.size(); ++column)
      for (const auto& row : result->rows)
        EXPECT_TRUE(!result->columns[column].ends_with("cents") || row[column].is_null) << name;
  }
  EXPECT_GT(differ, 20U) << "members see more in many of them";
  EXPECT_EQ(query_page(database, "certificates?limit=1000").rows.size(), 1'000U);
  const QueryResult anomalies = query_page(database, "anomalies?limit=1000");
  EXPECT_EQ(anomalies.rows.size(), query_page(whole, "anomalies?limit=1000").rows.size());
  for (const auto& row : anomalies.rows)
    for (const auto& cell : row) EXPECT_EQ(cell.text.find("USD"), std::string::npos) << cell.text;
}

TEST(RowFilter, ReleasedDollarTotalsIgnoreLateCorrections) {
  const test::TemporaryFolder folder;
  const std::filesystem::path file = folder.path() / "tables.sqlite";
  std::filesystem::copy_file(test::year_tables(), file);
  Database database = Database::open(file, Database::Mode::kWrite).value();
  const QueryResult lines = query_page(database, "dollars?limit=1000&order=quarter");
  ASSERT_GT(lines.rows.size(), 10U);
  EXPECT_EQ(lines.columns, (std::vector<std::string>{"participant", "flow", "quarter", "certificates", "cents",
                                                     "first_quarter", "unchecked_entries"}));
  for (const auto& row : lines.rows) {
    EXPECT_GE(std::stoi(row[3].text), 3) << row[0].text << ' ' << row[2].text;
    EXPECT_LE(row[2].text, "2007Q3") << "on 31 March 2008 the last quarter may still change";
  }
  const auto sums = [&](const std::string& view) {
    return to_csv(query_page(database, view + "?participant=BW&flow=export&quarter=2007Q1"));
  };
  EXPECT_NE(sums("dollars").find("BW,export,2007Q1,"), std::string::npos);

  // Correct one certificate after the quarter's total is released, and another just before.
  const auto correct = [&](const std::string& number, const std::string& at, int log_index) {
    const std::string place = std::to_string(log_index) + ", 0";
    const Result<void> done =
        database.run("INSERT INTO events (log_index, position, at, party, action, number) VALUES (" + place + ", '" +
                     at + "', 'BW', 'cert.correct', '" + number +
                     "');"
                     "INSERT INTO event_cert_correct (log_index, position, number, value_cents) SELECT " +
                     place + ", key, value_cents + 4242 FROM certificates WHERE key = '" + number +
                     "';"
                     "UPDATE certificates SET value_cents = value_cents + 4242 WHERE key = '" +
                     number + "'");
    ASSERT_TRUE(done) << done.error().to_string();
  };
  const QueryResult shipped = query_page(database, "exports?exporter=BW&quarter=2007Q1&limit=2");
  ASSERT_EQ(shipped.rows.size(), 2U);
  const std::string before = sums("dollars");
  const std::string all_before = sums("flows");
  correct(shipped.rows[0][0].text, "2007-07-01T00:00:00.000Z", 1'000'001);
  EXPECT_NE(sums("flows"), all_before) << "members see the correction immediately";
  EXPECT_EQ(sums("dollars"), before);
  correct(shipped.rows[0][0].text, "2007-08-01T00:00:00.000Z", 1'000'002);
  EXPECT_EQ(sums("dollars"), before) << "a second late correction is ignored too";
  correct(shipped.rows[1][0].text, "2007-06-30T23:59:59.999Z", 1'000'003);
  EXPECT_NE(sums("dollars"), before) << "a timely correction is included";
}

/// Adds three reviews to the file: an unpublished one without observers on the team, an unpublished one with an
/// observer, and a published one.
void write_reviews(const std::filesystem::path& file) {
  std::string statements;
  const auto add = [&](const std::string& id, const std::string& state, int log_index) {
    const std::string place = std::to_string(log_index) + ", 0";
    statements += "INSERT INTO reviews (key, id, state) VALUES ('" + id + "', '" + id + "', '" + state + "');";
    for (const char* list : {"findings", "comments", "signatures"})
      statements += "INSERT INTO reviews_" + std::string(list) + " (key, entry) VALUES ('" + id + "', 0);";
    for (const char* event : {"report", "comment", "sign"})
      statements += "INSERT INTO event_review_" + std::string(event) + " (log_index, position, id) VALUES (" + place +
                    ", '" + id + "');";
    statements += "INSERT INTO event_review_report_findings (log_index, position, entry) VALUES (" + place + ", 0);";
  };
  add("RV-GOVERNMENTS", "reported", 1'000'001);
  add("RV-OBSERVER", "reported", 1'000'002);
  add("RV-PUBLISHED", "published", 1'000'003);
  statements += "INSERT INTO reviews_observers (key, entry, value) VALUES ('RV-OBSERVER', 0, 'WDC');";
  const Result<void> written = Database::open(file, Database::Mode::kWrite)->run(statements);
  ASSERT_TRUE(written) << written.error().to_string();
}

TEST(RowFilter, ObserverSeesUnpublishedReportsOnlyOfOwnTeam) {
  const test::TemporaryFolder folder;
  const std::filesystem::path file = folder.path() / "tables.sqlite";
  std::filesystem::copy_file(test::year_tables(), file);
  write_reviews(file);
  const auto opened_for = [&](const Reader& reader) {
    auto database = Database::open(file, Database::Mode::kRead).value();
    EXPECT_TRUE(apply_row_filter(database, reader));
    return database;
  };
  Database member = opened_for({AccessScope::kEverything});
  Database on_the_team = opened_for({AccessScope::kWithoutDollars, "WDC"});
  Database other_observer = opened_for({AccessScope::kWithoutDollars, "CSC"});
  const auto rows = [&](Database& database, const std::string& table) {
    const std::string place = table.starts_with("event") ? "log_index.from=1000001" : "key.from=RV-&key.to=RV-Z";
    return query_page(database, table + "?" + place).rows.size();
  };
  for (const char* table : {"reviews_findings", "reviews_comments", "reviews_signatures", "event_review_report",
                            "event_review_report_findings", "event_review_comment", "event_review_sign"}) {
    EXPECT_EQ(rows(member, table), 3U) << table;
    EXPECT_EQ(rows(on_the_team, table), 2U) << table;
    EXPECT_EQ(rows(other_observer, table), 1U) << table;
  }
  EXPECT_EQ(rows(other_observer, "reviews"), 3U) << "the existence of a review is not confidential";
}

TEST(RowFilter, AnApplicantSeesOnlyOpenTablesAndItsOwnReviews) {
  const test::TemporaryFolder folder;
  const std::filesystem::path file = folder.path() / "tables.sqlite";
  std::filesystem::copy_file(test::year_tables(), file);
  write_reviews(file);
  Database database = Database::open(file, Database::Mode::kWrite).value();
  ASSERT_TRUE(database.run(
      "INSERT INTO applications (key, code, root_key) VALUES ('KE', 'KE', 'ab');"
      "UPDATE reviews SET kind = 'experts', commented = 0, participant = iif(key = 'RV-OBSERVER', 'KE', 'BW')"));
  const Reader applicant{AccessScope::kOwnApplication, "KE"};
  ASSERT_TRUE(apply_row_filter(database, applicant));
  std::size_t own_rows = 0;
  for (const auto& [name, result] : everything(database, applicant)) {
    if (may_query({}, {.table = name})) continue;
    for (const auto& row : result.rows) {
      EXPECT_EQ(row.at(name == "today" ? 2 : 0).text, "RV-OBSERVER") << name;
      ++own_rows;
    }
  }
  EXPECT_EQ(own_rows, 6U) << "the review, its finding, comment, signature and observer, and the duty to comment";
  for (const std::string_view list : {kTrace, kSearch})
    EXPECT_FALSE(may_query(applicant, {.table = std::string(list)}));
}

TEST(RowFilter, AnonymousClientSeesPublicTables) {
  const Reader anybody;
  Database database = opened();
  ASSERT_TRUE(apply_row_filter(database, anybody));
  std::vector<std::string> open;
  for (const std::string& name : all_tables(database))
    if (may_query(anybody, {.table = name})) open.push_back(name);
  EXPECT_THAT(open, testing::IsSupersetOf(
                        {"participants", "measures", "decisions", "published", "indicators", "issuing_keys"}));
  for (const std::string& name : open) {
    EXPECT_FALSE(name.starts_with("certificates") || name.starts_with("event") || name.starts_with("statistics"))
        << name;
    const QueryResult result = query_page(database, name + "?limit=1");
    for (const std::string& column : result.columns) EXPECT_FALSE(column.ends_with("_trader")) << name << "." << column;
  }
  const QueryResult known = query_page(database, "check?number=BW-0002601");
  EXPECT_EQ(known.rows.at(0).at(1).text, "yes");
  EXPECT_EQ(query_page(database, "check?number=bw0002601").rows.at(0).at(1).text, "yes");
  EXPECT_FALSE(run_query(database, parse_query("check?number=BW-2601").value()));
  EXPECT_EQ(query_page(database, "check?number=BW-9999999").rows.at(0).at(1).text, "no");
  EXPECT_FALSE(run_query(database, {.table = "check"})) << "a check requires one certificate number";
}

}  // namespace
}  // namespace kimberlite::tables
