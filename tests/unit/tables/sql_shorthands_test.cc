// Tests that the shorthands of SQL agree with the rules, and that no view spells one out.
#include "node/tables/sql_shorthands.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <string_view>

#include "kimberlite/v1/state.pb.h"
#include "node/facts/concerns/certificate_steps.h"
#include "node/ledger/certificate/duplicates.h"
#include "node/ledger/certificate/receipt.h"
#include "node/ledger/corrections/draws.h"
#include "node/ledger/reports/period.h"
#include "node/tables/sqlite.h"
#include "node/tables/views.h"
#include "proto/base/civil_time.h"
#include "proto/messages/schema.h"

namespace kimberlite::tables {
namespace {

class SqlShorthandsTest : public testing::Test {
 protected:
  std::string evaluate(const std::string& expression, const std::string& parameter) {
    Statement statement = database_.prepare(expand_shorthands("SELECT " + expression)).value();
    EXPECT_TRUE(statement.bind(0, parameter).step());
    return statement.text(0);
  }

  Database database_ = Database::open(":memory:", Database::Mode::kWrite).value();
};

TEST_F(SqlShorthandsTest, QuartersAreThoseOfTheRules) {
  for (std::int32_t day = parse_date("2007-12-31").value(); day <= parse_date("2009-01-01").value(); ++day) {
    const std::string quarter = ledger::quarter_of(day);
    EXPECT_EQ(evaluate("quarter_of(?1)", format_date(day) + "T23:59:59.999Z"), quarter);
    EXPECT_EQ(evaluate("end_of_quarter(quarter_of(max(?1, '')))", format_date(day)),
              format_date(day_of(ledger::end_of_period(quarter))));
  }
}

TEST_F(SqlShorthandsTest, PhasesAreThoseOfTheRules) {
  for (int number = 1; number <= v1::CertificateState_MAX; ++number) {
    v1::CertificateRecord record;
    record.set_state(static_cast<v1::CertificateState>(number));
    const std::string state = value_name(*v1::CertificateState_descriptor()->FindValueByNumber(number));
    SCOPED_TRACE(state);
    const auto is_in = [&](const std::string& phases) {
      return evaluate("? IN states_in(" + phases + ")", state) == "1";
    };
    EXPECT_EQ(is_in("unshipped"), facts::may_follow("cert.expire", record.state()));
    EXPECT_EQ(is_in("under_way"), facts::may_follow("receipt.refuse", record.state()));
    EXPECT_EQ(is_in("received"), ledger::is_confirmed(record));
    EXPECT_EQ(is_in("unused"), !ledger::is_in_use(record));
    EXPECT_EQ(is_in("unused, returned, replaced"), !ledger::holds_its_sources(record));
    EXPECT_EQ(is_in("unshipped, under_way, received, stopped"), ledger::holds_its_sources(record));
  }
}

TEST_F(SqlShorthandsTest, NoViewDerivesAFactAgain) {
  for (const std::string_view file : kViews)
    for (const char* copy : {R"(\+ 2\) / 3)", "'shipped', 'arrived'", "'voided', 'expired'",
                             "'confirmed', 'confirmed_short'", R"(coalesce\([A-Za-z._]*(ship|receipt)_date)"})
      EXPECT_THAT(std::string(file), testing::Not(testing::ContainsRegex(copy)));
}

}  // namespace
}  // namespace kimberlite::tables
