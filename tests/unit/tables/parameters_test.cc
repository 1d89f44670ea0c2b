// Tests that after each parameter change the view `parameters_now` has the values that the ledger rules use.
#include <absl/strings/str_cat.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "kimberlite/v1/motions.pb.h"
#include "node/ledger/parameters/parameters.h"
#include "node/ledger/rules_version/rules_version.h"
#include "proto/genesis/parameters.h"
#include "proto/messages/strict.h"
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

struct Change {
  std::string_view parameter;
  std::int64_t value;
  int days;  ///< The number of days until the change takes effect.
};

v1::Event rule_change(const World& world, const Change& change, const std::string& motion) {
  return with(R"({"action":"rule.change"})", {{"parameter", change.parameter},
                                              {"value", change.value},
                                              {"from", format_time(TimeMs{world.now().value + change.days * kDayMs})},
                                              {"motion", motion}});
}

/// Carries out a change at once, as old rules versions allow after a motion that names only its subject.
void change_by_subject(World& world, const Change& change) {
  const std::string motion = world.adopt(absl::StrCat("rule:", std::string(change.parameter), "=", change.value));
  accept(world, root("EC"), rule_change(world, change, motion));
}

constexpr int kMotionDays = 30;

/// Adopts a motion for each change, and carries out the changes in the given order. This takes `kMotionDays`.
void change_by_motions(LedgerWithTables& played, const std::vector<Change>& changes) {
  World& world = played.world;
  std::vector<v1::Event> events;
  for (const Change& change : changes) {
    v1::MotionOpen motion;
    motion.set_id(absl::StrCat("MO-", events.size()));
    motion.set_closes_ms(world.now().value + kMotionDays * kDayMs);
    motion.set_event(serialize_canonical(events.emplace_back(rule_change(world, change, motion.id()))));
    accept(world, root("GH"), motion);
    for (const char* party : {"BW", "EC", "IN", "AE"})
      accept(world, root(party), with(R"({"action":"motion.support"})", {{"id", motion.id()}}));
  }
  played.advance_days(kMotionDays);
  for (std::size_t index = 0; index < events.size(); ++index)
    accept(world, root("EC"),
           with(R"({"action":"motion.close","result":"adopted"})", {{"id", absl::StrCat("MO-", index)}}),
           events[index]);
}

/// Changes every parameter twice, and compares the view with the rules on each date. The last change of `validity_days`
/// to be carried out is not the last to take effect. Returns the final value of that parameter.
std::string validity_after_changes(std::uint32_t version) {
  LedgerWithTables played(small_genesis(version));
  const std::string before = by_rules(played.world);
  EXPECT_EQ(by_tables(played), before);
  EXPECT_NE(before.find("objection_days= "), std::string::npos) << "the genesis document does not set this parameter";
  EXPECT_NE(before.find("confirmation_clock_days=30 "), std::string::npos) << before;

  std::vector<Change> changes;
  for (const ParameterRange& range : parameter_ranges())
    if (parameter_since(range.name) <= version)
      changes.insert(changes.end(), {{range.name, range.maximum, 100}, {range.name, range.minimum, 120}});
  changes.insert(changes.end(), {{"validity_days", 9, 120}, {"validity_days", 7, 110}});
  if (version == kDefaultRulesVersion) {
    for (const Change& change : changes) change_by_subject(played.world, change);
    played.advance_days(kMotionDays);
  } else {
    change_by_motions(played, changes);
  }
  EXPECT_EQ(by_tables(played), before) << "the change has not taken effect yet";

  std::string earlier = before;
  for (const int days : {100 - kMotionDays, 10, 10}) {
    played.advance_days(days);
    const std::string now = by_rules(played.world);
    EXPECT_NE(now, earlier);
    EXPECT_EQ(by_tables(played), now);
    earlier = now;
  }
  return played.rows("SELECT validity_days FROM parameters_now").at(0);
}

TEST(ParametersNow, MatchTheLedgerRules) {
  EXPECT_EQ(validity_after_changes(kDefaultRulesVersion), "7") << "the change that was carried out last applies";
  EXPECT_EQ(validity_after_changes(kNewestRulesVersion), "9") << "the change with the latest date applies";
}

TEST(ParametersNow, DetermineTheReceiptDeadline) {
  LedgerWithTables played(small_genesis(2));
  accept(played.world, office_key("BW"), event_of(production(played.world, kNumber, "EC")));
  accept(played.world, office_key("BW"), ship(kNumber));
  change_by_subject(played.world, {"confirmation_clock_days", 45, 90});
  const std::string due = "SELECT due FROM today WHERE about = '" + std::string(kNumber) + "'";
  EXPECT_EQ(played.rows(due), std::vector<std::string>{"2007-01-31"});
  played.advance_days(90);
  EXPECT_EQ(played.rows(due), std::vector<std::string>{"2007-02-15"});
}

}  // namespace
}  // namespace kimberlite::tables
