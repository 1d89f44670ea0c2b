// Tests that after each parameter change the view `parameters_now` has the values that the ledger rules use.
#include <gtest/gtest.h>

#include <string>

#include "node/ledger/parameters/parameters.h"
#include "node/ledger/rules_version/rules_version.h"
#include "proto/parameters.h"
#include "proto/rules_features.h"
#include "tests/unit/tables/ledger_with_tables.h"

namespace kimberlite::tables {
namespace {

using namespace kimberlite::test;

/// Returns the rules' parameters as "name=value" pairs. The value is empty if the network does not set the parameter.
std::string by_rules(const World& world) {
  auto network = world.state().record<v1::NetworkRecord>("network");
  ledger::apply_due_parameter_changes(network, world.now(), network.rules().number());
  const v1::Parameters& parameters = network.parameters();
  std::string text;
  for (int index = 0; index < v1::Parameters::descriptor()->field_count(); ++index) {
    const auto* field = v1::Parameters::descriptor()->field(index);
    const bool is_set = !field->has_presence() || parameters.GetReflection()->HasField(parameters, field);
    text += field->name() + "=" + (is_set ? std::to_string(parameter(parameters, field->name())) : "") + " ";
  }
  return text;
}

std::string by_tables(LedgerWithTables& played) {
  std::string columns;
  for (int index = 0; index < v1::Parameters::descriptor()->field_count(); ++index) {
    const std::string& name = v1::Parameters::descriptor()->field(index)->name();
    columns += (index == 0 ? "'" : " || '") + name + "=' || coalesce(" + name + ", '') || ' '";
  }
  const auto rows = played.rows("SELECT " + columns + " FROM parameters_now");
  EXPECT_EQ(rows.size(), 1U);
  return rows.empty() ? "" : rows.front();
}

/// Changes a parameter by motion, with effect in `days` days.
void change(World& world, std::string_view parameter, std::int64_t value, int days) {
  const std::string subject = "rule:" + std::string(parameter) + "=" + std::to_string(value);
  accept(world, root("EC"),
         with(R"({"action":"rule.change"})", {{"parameter", parameter},
                                              {"value", value},
                                              {"from", format_time(TimeMs{world.now().value + days * kDayMs})},
                                              {"motion", world.adopt(subject)}}));
}

TEST(ParametersNow, MatchTheLedgerRules) {
  LedgerWithTables played(small_genesis(kDefaultRulesVersion));
  const std::string before = by_rules(played.world);
  EXPECT_EQ(by_tables(played), before);
  EXPECT_NE(before.find("objection_days= "), std::string::npos) << "the genesis document does not set this parameter";
  EXPECT_NE(before.find("confirmation_clock_days=30 "), std::string::npos) << before;

  for (const ParameterRange& range : parameter_ranges()) {
    if (parameter_since(range.name) > kDefaultRulesVersion) continue;
    change(played.world, range.name, range.maximum, 100);
    change(played.world, range.name, range.minimum, 120);
  }
  // This change is adopted last, so it overrides an earlier change even if that one takes effect later.
  change(played.world, "validity_days", 7, 110);
  EXPECT_EQ(by_tables(played), before) << "the change has not taken effect yet";

  std::string earlier = before;
  for (const int days : {100, 10, 10}) {
    played.advance_days(days);
    const std::string now = by_rules(played.world);
    EXPECT_NE(now, earlier);
    EXPECT_EQ(by_tables(played), now);
    earlier = now;
  }
  EXPECT_NE(earlier.find("validity_days=7 "), std::string::npos) << earlier;
}

TEST(ParametersNow, DetermineTheReceiptDeadline) {
  LedgerWithTables played(small_genesis(2));
  accept(played.world, office_key("BW"), event_of(production(played.world, kNumber, "EC")));
  accept(played.world, office_key("BW"), ship(kNumber));
  change(played.world, "confirmation_clock_days", 45, 90);
  const std::string due = "SELECT due FROM today WHERE about = '" + std::string(kNumber) + "'";
  EXPECT_EQ(played.rows(due), std::vector<std::string>{"2007-01-31"});
  played.advance_days(90);
  EXPECT_EQ(played.rows(due), std::vector<std::string>{"2007-02-15"});
}

}  // namespace
}  // namespace kimberlite::tables
