// Replays the trading year of 2007 under each rules version from 3 on. The script
// deploy/quickstart/for-rules converts the lines and their expected verdicts without using the ledger's code.
#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <vector>

#include "node/prepare/completion.h"
#include "proto/rules_features.h"
#include "tests/unit/ledger/frozen_rules.h"
#include "tests/unit/ledger/scenario_runner.h"

namespace kimberlite::test {
namespace {

void expect_verdicts_of_year(std::uint32_t rules, std::vector<ScenarioLine>& lines) {
  ScenarioRunner runner(rules);
  for (ScenarioLine& line : lines) {
    ASSERT_TRUE(line.event.has_value()) << line.action;
    runner.prepare(line);
    // The import fills in the digest of the findings that a team member signs.
    if (line.action == "review.sign")
      line.event = prepare::complete(runner.world().state(), runner.world().now(), {}, *line.event, {}).event;
    EXPECT_EQ(runner.play(line), line.expected)
        << "line " << line.sequence << ": " << line.action << " at " << format_time(line.time);
  }
  expect_frozen_year("trading year", runner);
}

TEST(TradingYear, GetsItsVerdictsUnderVersion3) {
  auto lines = converted_scenario("./for-rules-3 data/scenario-2007.ndjson").lines;
  EXPECT_EQ(lines.size(), 8619U);
  expect_verdicts_of_year(3, lines);
}

// These are the lines of `deploy/quickstart/run --year`: 8,619 of trade, 125 of peer reviews, and three that the
// conversion adds. From version 5, it also adds the signatures of 11 corrections.
TEST(TradingYear, GetsItsVerdictsWithItsReviewsFromVersion4On) {
  for (std::uint32_t rules = 4; rules <= kNewestRulesVersion; ++rules) {
    auto lines =
        converted_scenario(
            "./merge data/scenario-2007.ndjson data/peers-2007.ndjson data/peers-in-trade-2007.ndjson | ./for-rules " +
            std::to_string(rules) + " /dev/stdin")
            .lines;
    EXPECT_EQ(lines.size(), rules == 4 ? 8747U : 8758U);
    expect_verdicts_of_year(rules, lines);
  }
}

}  // namespace
}  // namespace kimberlite::test
