// Tests which columns of a list of anomalies are hidden from people.
#include "node/tables/anomaly_figures.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace kimberlite::tables {
namespace {

using ColumnNames = std::vector<std::string>;

/// Returns the columns that remain, and checks that each still has its own cell.
ColumnNames displayed_columns(const ColumnNames& columns) {
  QueryResult result{.columns = columns, .rows = {{}}};
  for (const std::string& column : columns) result.rows[0].push_back({.text = column});
  result = without_anomaly_figures(result);
  ColumnNames cells;
  for (const auto& cell : result.rows[0]) cells.push_back(cell.text);
  EXPECT_EQ(cells, result.columns);
  return result.columns;
}

TEST(AnomalyFigures, AreHiddenWhereTheDetailRepeatsThem) {
  EXPECT_EQ(displayed_columns({"indicator", "observed", "detail", "level", "baseline", "last_number", "rows"}),
            (ColumnNames{"indicator", "detail", "level", "rows"}));
}

TEST(AnomalyFigures, SumsKeepAllTheirColumns) {
  for (const ColumnNames& columns : {ColumnNames{"level", "indicator", "rows"}, ColumnNames{"observed", "rows"}})
    EXPECT_EQ(displayed_columns(columns), columns);
}

}  // namespace
}  // namespace kimberlite::tables
