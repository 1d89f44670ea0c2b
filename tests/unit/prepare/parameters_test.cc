// Tests the lookup of parameters after motions changed them. tests/cluster/submitting/guidance_test.cc checks that all
// clients use it.
#include "node/facts/parameters.h"

#include <gtest/gtest.h>

#include "kimberlite/v1/motions.pb.h"
#include "node/ledger/rules_version/rules_version.h"
#include "proto/genesis/parameters.h"
#include "proto/messages/strict.h"
#include "tests/world/ledger.h"

namespace kimberlite::prepare {
namespace {

using test::accept;
using test::root;
using test::with;

TEST(ParametersInForce, ChangeAtTheTimeSetByTheMotion) {
  v1::Genesis genesis = test::small_genesis(ledger::newest_supported_rules_version());
  genesis.mutable_parameters()->set_written_quorum(0);
  for (const ParameterRange& range : parameter_ranges()) {
    if (parameter_since(range.name) > ledger::newest_supported_rules_version()) continue;
    test::World world(genesis);
    const auto value_at = [&](TimeMs time) {
      return parameter(facts::parameters_in_force(world.state(), time), range.name);
    };
    const std::int64_t before = value_at(world.now());
    const std::int64_t after = before == range.minimum ? range.minimum + 1 : range.minimum;
    const TimeMs from{world.now().value + 200 * kDayMs};
    const v1::Event change = with(R"({"action":"rule.change","motion":"MO-1"})",
                                  {{"parameter", range.name}, {"value", after}, {"from_ms", from.value}});
    v1::MotionOpen motion;
    motion.set_id("MO-1");
    motion.set_closes_ms(world.now().value + 10 * kDayMs);
    motion.set_event(serialize_canonical(change));
    accept(world, root("EC"), motion);
    world.advance_days(10);
    accept(world, root("EC"), R"({"action":"motion.close","id":"MO-1","result":"adopted"})", change);
    EXPECT_EQ(value_at(TimeMs{from.value - 1}), before) << range.name;
    EXPECT_EQ(value_at(from), after) << range.name;
  }
}

TEST(ReceiptPolicyInForce, IsTheParticipantsNewest) {
  test::World world = test::new_world();
  const auto policy = [&] { return facts::receipt_policy_in_force(world.state(), "IN", world.now()); };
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
}  // namespace kimberlite::prepare
