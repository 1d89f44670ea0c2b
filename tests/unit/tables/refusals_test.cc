// Tests the temporary views over a node's own refusals.
#include "node/tables/refusals.h"

#include "tests/unit/tables/handmade_tables.h"

namespace kimberlite::tables {
namespace {

class RefusalViews : public HandmadeTablesTest {
 protected:
  RefusalViews() : HandmadeTablesTest("2007-06-30T00:00:00.000Z") {}
};

TEST_F(RefusalViews, CountRefusalsWithoutHidingTheIncidentReports) {
  const auto file = folder_.path() / "refusals.sqlite";
  ASSERT_TRUE(Refusals::open(file));
  ASSERT_TRUE(add_refusals(*database_, file));
  for (int count = 0; count < 20; ++count)
    run("INSERT INTO seen.refusals(at, party, reason) VALUES ('2007-05-02T00:00:00.000Z', 'BW', 'WRONG_STATE')");

  EXPECT_EQ(lines_of("SELECT indicator, subject, period FROM refusals_odd WHERE subject = ?", "BW"),
            Lines{"A24 BW 2007-05"});
  EXPECT_EQ(lines_of("SELECT reporter, at, 0 FROM incidents_reports WHERE reporter = ?", "BW"), Lines{});
}

}  // namespace
}  // namespace kimberlite::tables
