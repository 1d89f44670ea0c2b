// Tests the lookup of parameters after motions changed them. tests/cluster/submitting/guidance_test.cc checks that all
// clients use it.
#include "node/guidance/parameters.h"

#include <gtest/gtest.h>

#include "node/ledger/rules_version/rules_version.h"
#include "proto/parameters.h"
#include "tests/world/ledger.h"

namespace kimberlite::guidance {
namespace {

using test::accept;
using test::root;
using test::with;

TEST(ParametersInForce, ChangeAtTheTimeSetByTheMotion) {
  test::World world = test::new_world();
  for (const ParameterRange& range : parameter_ranges()) {
    if (parameter_since(range.name) > ledger::newest_supported_rules_version()) continue;
    const auto value_at = [&](TimeMs time) { return parameter(parameters_in_force(world.state(), time), range.name); };
    const std::int64_t before = value_at(world.now());
    const std::int64_t after = before == range.minimum ? range.minimum + 1 : range.minimum;
    const TimeMs from{world.now().value + 100 * kDayMs};
    accept(world, root("EC"),
           with(R"({"action":"rule.change"})",
                {{"parameter", range.name},
                 {"value", after},
                 {"from_ms", from.value},
                 {"motion", world.adopt("rule:" + std::string(range.name) + "=" + std::to_string(after))}}));
    EXPECT_EQ(value_at(TimeMs{from.value - 1}), before) << range.name;
    EXPECT_EQ(value_at(from), after) << range.name;
  }
}

TEST(ReceiptPolicyInForce, IsTheParticipantsNewest) {
  test::World world = test::new_world();
  const auto policy = [&] { return receipt_policy_in_force(world.state(), "IN", world.now()); };
  const v1::ReceiptPolicy before = policy();
  const v1::ReceiptPolicy after = before == v1::RECEIPT_POLICY_AUTHORITY_ONLY
                                      ? v1::RECEIPT_POLICY_IMPORTER_THEN_AUTHORITY
                                      : v1::RECEIPT_POLICY_AUTHORITY_ONLY;
  v1::Event change = with(R"({"action":"participant.receipts"})", {{"policy", "authority_only"}});
  if (after != v1::RECEIPT_POLICY_AUTHORITY_ONLY) change = with(change, {{"policy", "importer_then_authority"}});
  accept(world, root("IN"), change);
  EXPECT_EQ(policy(), after);
}

}  // namespace
}  // namespace kimberlite::guidance
