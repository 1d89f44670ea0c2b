// Tests that a condition accepts every value that a column holds, and rejects values that the column cannot hold.
#include "node/tables/columns.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "node/tables/rows.h"
#include "tests/unit/tables/year_tables.h"
#include "tests/world/must.h"

namespace kimberlite::tables {
namespace {

using testing::HasSubstr;

class Columns : public testing::Test {
 protected:
  std::size_t count(const std::string& target) {
    const auto result = run_query(database_, parse_query(target + "&sums=").value());
    EXPECT_TRUE(result) << target << ": " << result.error().to_string();
    return result ? std::stoull(result->rows.at(0).at(0).text) : 0;
  }
  std::string refusal(const std::string& target) {
    const auto result = run_query(database_, parse_query(target).value());
    if (result) return std::to_string(result->rows.size()) + " rows";
    EXPECT_EQ(result.error().reason, Reason::BAD_REQUEST);
    return result.error().message.text();
  }

  Database database_ = Database::open(test::year_tables(), Database::Mode::kRead).value();
};

TEST_F(Columns, AcceptEveryStoredValueInConditions) {
  const QueryResult tables = run_query(database_, {}).value();
  ASSERT_GT(tables.rows.size(), 100U);
  for (const auto& table : tables.rows) {
    const std::string& name = table[0].text;
    const auto columns = columns_of(database_, name, Visibility::of_file_owner()).value();
    const auto result = run_query(database_, {.table = name, .limit = 50});
    ASSERT_TRUE(result) << name << ": " << result.error().to_string();
    ASSERT_EQ(result->columns.size(), columns.size());
    for (const auto& row : result->rows)
      for (std::size_t at = 0; at < row.size(); ++at) {
        if (row[at].is_null) continue;
        const auto may = compare(columns[at], {columns[at].name, row[at].text}, 1);
        ASSERT_TRUE(may) << name << ": " << may.error().to_string();
      }
  }
}

TEST_F(Columns, RejectImpossibleValues) {
  EXPECT_THAT(refusal("certificates?state=sent"), HasSubstr("must be one of pending_coapproval, issued,"));
  EXPECT_THAT(refusal("certificates?issued.from=23.12.2007"), HasSubstr("2007-01-31"));
  EXPECT_THAT(refusal("certificates?issued.from=2007-13-45"), HasSubstr("2007-01-31"));
  EXPECT_THAT(refusal("flows?quarter.from=1/2007"), HasSubstr("2007Q1"));
  EXPECT_THAT(refusal("flows?year.to=last"), HasSubstr("not a year"));
  EXPECT_THAT(refusal("stock?received_date.from=1.2.2007"), HasSubstr("2007-01-31"));
  EXPECT_THAT(refusal("today?due.to=tomorrow"), HasSubstr("2007-01-31"));
  EXPECT_THAT(refusal("certificates?weight_centicarats.from=10.50"), HasSubstr("1050 for 10.50"));
  EXPECT_THAT(refusal("today?days_late.from=abc"), HasSubstr("contains numbers"));
  EXPECT_THAT(refusal("today?participant=EG"), HasSubstr("no participant, observer or applicant has this code"));
  EXPECT_EQ(refusal("today?participant=BW&duty=to+dance"), "0 rows") << "duty names are not validated";
}

TEST_F(Columns, FindACountryByItsName) {
  for (const std::string target : {"certificates?origin=", "certificates?exporter=", "parcels?party="}) {
    EXPECT_GT(count(target + "BW"), 0U);
    for (const char* name : {"Botswana", "bw"}) EXPECT_EQ(count(target + name), count(target + "BW")) << target;
  }
}

TEST_F(Columns, MatchADateAsTheWholeDay) {
  const QueryResult any = run_query(database_, {.table = "events", .order = "-at", .limit = 1}).value();
  const std::string time = any.rows[0][3].text;
  const std::string day = time.substr(0, 10);
  ASSERT_GT(time.size(), day.size());
  EXPECT_GT(count("events?at.from=" + day + "&at.to=" + day), 0U);
  EXPECT_EQ(count("events?at=" + day), count("events?at.from=" + day + "&at.to=" + day));
  EXPECT_EQ(count("events?at.to=" + day), count("events?at.from=2000"));
  EXPECT_GE(count("events?at=" + time), 1U);
  EXPECT_LT(count("events?at.to=2007-03"), count("events?at.to=2007-04"));
}

TEST_F(Columns, MatchStatesInAnyLetterCase) {
  const std::size_t confirmed = count("certificates?state=confirmed");
  EXPECT_GT(confirmed, 0U);
  EXPECT_EQ(count("certificates?state=CONFIRMED"), confirmed);
}

}  // namespace
}  // namespace kimberlite::tables
