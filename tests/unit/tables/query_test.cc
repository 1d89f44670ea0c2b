// Tests queries from untrusted clients: parsing, resistance to SQL injection, paging and output formats.
#include "node/tables/query.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <chrono>
#include <fstream>
#include <iterator>
#include <string>
#include <thread>

#include "node/tables/csv.h"
#include "node/tables/rows.h"
#include "tests/world/must.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::tables {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

class QueryTest : public testing::Test {
 protected:
  void SetUp() override {
    auto opened = test::must(Database::open(folder_.path() / "t.sqlite", Database::Mode::kWrite));
    database_.emplace(*std::move(opened));
    ASSERT_TRUE(
        database_->run("CREATE TABLE tables (height INTEGER, clock TEXT); INSERT INTO tables VALUES (7, '2007-01-31');"
                       "CREATE TABLE parcels (number TEXT, carats INTEGER, note TEXT);"
                       "INSERT INTO parcels VALUES ('A', 5, '=1+1'), ('B', 20, 'a, \"b\"'), ('C', -7, NULL)"));
  }

  Result<QueryResult> run_target(const std::string& target) {
    auto parsed_query = parse_query(target);
    return parsed_query ? tables::run_query(*database_, *parsed_query) : std::unexpected(parsed_query.error());
  }
  std::string numbers(const std::string& target) {
    const auto result = run_target(target);
    if (!result) return result.error().to_string();
    std::string all;
    for (const auto& row : result->rows) all += row[0].text;
    return all + (result->more ? "+" : "");
  }

  test::TemporaryFolder folder_;
  std::optional<Database> database_;
};

TEST_F(QueryTest, ConditionsOrderAndPages) {
  EXPECT_EQ(numbers("parcels"), "ABC");
  EXPECT_EQ(numbers("parcels?carats=20"), "B");
  EXPECT_EQ(numbers("parcels?carats.from=5&carats.to=20"), "AB");
  EXPECT_EQ(numbers("parcels?order=-carats"), "BAC");
  EXPECT_EQ(numbers("parcels?order=carats&limit=1"), "C+");
  EXPECT_EQ(numbers("parcels?order=carats&limit=2&offset=1"), "AB");
  EXPECT_EQ(numbers("parcels?order=note"), "ABC") << "rows without a value come last";
}

TEST_F(QueryTest, ComparesComputedColumnsByCellType) {
  ASSERT_TRUE(
      database_->run("CREATE VIEW years AS SELECT number, substr('2007-01-01', 1, 4) AS year, carats * 2 AS twice, "
                     "carats FROM parcels"));
  EXPECT_EQ(numbers("years?year=2007"), "ABC");
  EXPECT_EQ(numbers("years?year.from=2006&year.to=2007-12"), "ABC");
  EXPECT_EQ(numbers("years?twice=40"), "B");
  EXPECT_EQ(numbers("years?twice.from=-14&twice.to=10"), "AC");
  EXPECT_EQ(numbers("years?carats.from=6"), "B");
}

TEST_F(QueryTest, ResistsSqlInjection) {
  EXPECT_EQ(numbers("parcels?number=%27%20OR%20%271%27%3D%271"), "");
  for (const char* target : {"parcels%20p", "parcels\"; DROP TABLE parcels; --", "sqlite_schema", "pragma_table_info"})
    EXPECT_EQ(run_target(target).error().reason, Reason::NOT_FOUND) << target;
  for (const char* target : {"parcels?order=carats;DROP", "parcels?1%3D1%20OR%20number=A", "parcels?colour=blue"})
    EXPECT_THAT(numbers(target), HasSubstr("parcels has no column")) << target;
  EXPECT_EQ(run_target("parcels?colour=blue").error().message.remedy().field(), "colour");
  EXPECT_EQ(numbers("parcels"), "ABC");
}

TEST_F(QueryTest, ErrorsNameTheAllowedValues) {
  ASSERT_TRUE(database_->run("CREATE TABLE traders (name TEXT)"));
  EXPECT_THAT(numbers("parcel"), HasSubstr("Use one of these tables: parcels."));
  EXPECT_THAT(numbers("shipments"), HasSubstr("Use one of these tables: parcels, tables, traders."));
  EXPECT_THAT(numbers("parcels?limit=1001"), HasSubstr("from 0 to 1000"));
  EXPECT_THAT(numbers("parcels?limit=-1"), HasSubstr("from 0 to 1000"));
  EXPECT_THAT(numbers("parcels?offset=x"), HasSubstr("a whole number"));
  EXPECT_THAT(numbers("parcels?carats"), HasSubstr("column=value"));
  EXPECT_THAT(numbers("parcels?number=%4"), HasSubstr("two hexadecimal digits"));
  EXPECT_THAT(numbers("parcels?format=xml"), HasSubstr("json, csv, sheet, xlsx, html or atom"));
  EXPECT_THAT(numbers("trace"), HasSubstr("Set number to a certificate number"));
}

TEST_F(QueryTest, UrlFormRoundTrips) {
  Query parsed_query;
  parsed_query.table = "parcels";
  parsed_query.conditions = {{"note", "a&b=c %+\"\xc3\xa9", Condition::Kind::kEquals},
                             {"carats", "5", Condition::Kind::kFrom}};
  parsed_query.order = "-carats";
  parsed_query.limit = 7;
  parsed_query.format = Format::kCsv;
  parsed_query.sums = "note,number";
  parsed_query.after = R"(["a",7])";
  parsed_query.wait_for = 12;
  const auto read = test::must(parse_query(to_target(parsed_query)));
  EXPECT_EQ(to_target(*read), to_target(parsed_query));
  EXPECT_EQ(read->conditions[0].value, parsed_query.conditions[0].value);
  EXPECT_EQ(read->conditions[1].kind, Condition::Kind::kFrom);
}

TEST_F(QueryTest, CsvEscapesFormulas) {
  EXPECT_EQ(to_csv(*run_target("parcels")),
            "number,carats,note\r\nA,5,\"'=1+1\"\r\nB,20,\"a, \"\"b\"\"\"\r\nC,-7,\r\n");
}

TEST_F(QueryTest, SheetUsesNamesAndDecimals) {
  const QueryResult result{.columns = {"exporter", "weight_centicarats", "note"},
                           .rows = {{{"CI", false, false}, {"123456", false, true}, {"=1", false, false}},
                                    {{"EC", false, false}, {"", true, false}, {"CI", false, false}}}};
  const Csv sheet(PartyNames{{"CI", "C\xc3\xb4te d'Ivoire"}});
  EXPECT_EQ(sheet.header(result) + sheet.rows(result),
            "\xef\xbb\xbf"
            "exporter,weight ct,note\r\nC\xc3\xb4te d'Ivoire,1234.56,\"'=1\"\r\nEC,,CI\r\n");
}

TEST_F(QueryTest, SumsCoverAllMatchingRows) {
  ASSERT_TRUE(
      database_->run("CREATE VIEW weights AS SELECT note IS NULL AS bare, carats AS centicarats, carats AS "
                     "price_cents FROM parcels UNION ALL SELECT 1, 9223372036854775807, 1"));
  EXPECT_EQ(to_csv(*run_target("weights?sums=&centicarats.to=100")), "rows,centicarats\r\n3,18\r\n");
  EXPECT_EQ(to_csv(*run_target("weights?sums=bare&order=-rows&centicarats.to=100")),
            "bare,rows,centicarats\r\n0,2,25\r\n1,1,-7\r\n");
  EXPECT_EQ(run_target("weights?sums=")->rows[0][1].text, "9223372036854775807")
      << "a very large sum does not cause an error";
  EXPECT_THAT(numbers("weights?sums=colour"), HasSubstr("has no column"));
}

TEST_F(QueryTest, InsertedRowsDoNotShiftPages) {
  ASSERT_TRUE(
      database_->run("CREATE TABLE papers (key TEXT PRIMARY KEY, issued TEXT, carats INTEGER) WITHOUT ROWID;"
                     "INSERT INTO papers VALUES ('A', '2007-01-01', 9), ('B', '2007-01-02', 10),"
                     "('C', '2007-01-02', NULL), ('D', '2007-01-03', 11), ('E', NULL, 9)"));
  const auto all_pages = [&](const std::string& target) {
    std::string all;
    std::string next = target + "&limit=2";
    for (char later = 'F'; !next.empty(); ++later) {
      const auto result = run_target(next);
      if (!result) return result.error().to_string();
      for (const auto& row : result->rows) all += row[0].text;
      next = result->next;
      EXPECT_EQ(next.empty(), !result->more);
      EXPECT_TRUE(database_->run("INSERT INTO papers VALUES ('0" + std::string(1, later) + "', '2009-01-01', 99)"));
    }
    EXPECT_TRUE(database_->run("DELETE FROM papers WHERE key < 'A'"));
    return all;
  };
  EXPECT_EQ(all_pages("papers?order=-issued"), "DCBAE");
  EXPECT_EQ(all_pages("papers?order=-carats"), "DBEAC");
  EXPECT_EQ(all_pages("papers?order=key"), "ABCDE");
  EXPECT_EQ(all_pages("papers?offset=0"), "ABCDE");
  EXPECT_THAT(numbers("papers?order=key&after=A"), HasSubstr("the link `next`"));
}

TEST_F(QueryTest, StreamsRowsFromOneSnapshot) {
  ASSERT_TRUE(database_->run("PRAGMA journal_mode = WAL"));
  auto reader = test::must(Database::open(folder_.path() / "t.sqlite", Database::Mode::kRead));
  auto rows = test::must(Rows::open(*reader, test::must(parse_query("parcels?format=csv")).value()));
  ASSERT_EQ(rows->next(2)->rows.size(), 2U);
  ASSERT_TRUE(database_->run("INSERT INTO parcels VALUES ('D', 1, NULL); UPDATE tables SET height = 8"));
  const auto rest = rows->next(10);
  EXPECT_EQ(rest->rows.size(), 1U);
  EXPECT_EQ(rest->height, 7U);
  EXPECT_EQ(rest->time, "2007-01-31");
  EXPECT_FALSE(rest->more);
}

TEST_F(QueryTest, FormatsCaratsAndDollars) {
  const QueryResult result{.columns = {"weight_centicarats", "value_cents", "number"},
                           .rows = {{{"5", false, true}, {"123456789", false, true}, {"1000", false, true}},
                                    {{"-100000", false, true}, {"", true, false}, {"a_b", false, false}}}};
  EXPECT_EQ(readable_name(result.columns[0]), "weight ct");
  EXPECT_EQ(readable_name(result.columns[1]), "value USD");
  EXPECT_EQ(readable_cell(result, 0, 0), "0.05");
  EXPECT_EQ(readable_cell(result, 0, 1), "1,234,567.89");
  EXPECT_EQ(readable_cell(result, 0, 2), "1000");
  EXPECT_EQ(readable_cell(result, 1, 0), "-1,000.00");
  EXPECT_EQ(readable_cell(result, 1, 1), "");
  EXPECT_EQ(readable_cell(result, 1, 2), "a_b");
}

TEST_F(QueryTest, JsonRoundTrips) {
  const auto result = run_target("parcels?limit=2");
  const auto read = test::must(query_result_from_json(to_json(*result)));
  EXPECT_EQ(to_json(*read), to_json(*result));
  EXPECT_EQ(to_csv(*read), to_csv(*result));
  EXPECT_TRUE(read->more);
  EXPECT_THAT(to_json_lines(*run_target("parcels?number=C")), ElementsAre(R"({"number":"C","carats":-7})"));
  for (const char* other : {"", "[]", "{}", R"({"columns":[1],"rows":[]})", R"({"columns":["a"],"rows":[1]})"})
    EXPECT_FALSE(query_result_from_json(other)) << other;
}

/// tests/browser/csv.test.mjs checks the web console against the same vectors.
TEST(Csv, EscapesFormulasForEverySeparator) {
  std::ifstream file(KIMBERLITE_SOURCE_DIR "/tests/data/vectors/csv-cells.json");
  const boost::json::value cases = boost::json::parse(std::string(std::istreambuf_iterator<char>(file), {}));
  ASSERT_GT(cases.as_array().size(), 5U);
  for (const boost::json::value& one : cases.as_array()) {
    const std::string text(one.at(0).as_string());
    const std::string csv = to_csv({{"text"}, {{{text, false, false}}}, false});
    EXPECT_EQ(csv, "text\r\n" + std::string(one.at(1).as_string()) + "\r\n");
  }
}

TEST_F(QueryTest, CancelsAnEndlessQuery) {
  ASSERT_TRUE(
      database_->run("CREATE VIEW endless AS WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) "
                     "SELECT max(i) AS i FROM n"));
  database_->cancel_after(std::chrono::milliseconds(1));
  auto statement = database_->prepare("SELECT * FROM endless");
  EXPECT_EQ(test::error_of(statement->step()).reason, Reason::OVERLOADED);
}

TEST_F(QueryTest, WaitingDoesNotUseUpAQuerysTime) {
  constexpr std::chrono::milliseconds kLimit{500};
  auto statement = database_->prepare(
      "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 5000) SELECT max(i) FROM n");
  database_->cancel_after(kLimit);
  std::this_thread::sleep_for(kLimit + std::chrono::milliseconds(50));
  ASSERT_TRUE(statement->step());
  EXPECT_EQ(statement->number(0), 5000);
}

// Otherwise a client would get the misleading error that its table does not exist.
TEST_F(QueryTest, OpeningForReadFailsBeforeTablesExist) {
  const auto file = folder_.path() / "new.sqlite";
  ASSERT_TRUE(Database::open(file, Database::Mode::kWrite));
  EXPECT_EQ(test::error_of(Database::open(file, Database::Mode::kRead)).reason, Reason::STORE_IO);
}

}  // namespace
}  // namespace kimberlite::tables
