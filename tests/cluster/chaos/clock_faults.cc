// Faults that shift the wall clocks of running nodes.
#include "tests/cluster/chaos/fault.h"

namespace kimberlite::chaos {
namespace {

constexpr std::int64_t kMinuteMs = 60'000;

Result<ActiveFault> jump(Testbed& testbed, SeededRandom& random, std::int64_t sign) {
  const auto victims = draw_victims(testbed, random);
  const std::int64_t minutes = random.between(1, 180);
  for (const auto node : victims) testbed.clock(node).set_ahead(sign * minutes * kMinuteMs);
  const std::string what = std::to_string(minutes) + (sign > 0 ? " min ahead:" : " min behind:");
  return ActiveFault{.what = describe(what, testbed, victims),
                     .affected = {victims.begin(), victims.end()},
                     .heal = [&testbed, victims]() -> Result<void> {
                       for (const auto node : victims) testbed.clock(node).set_ahead(0);
                       return {};
                     }};
}

Result<ActiveFault> ahead(Testbed& testbed, SeededRandom& random) {
  return jump(testbed, random, 1);
}

Result<ActiveFault> behind(Testbed& testbed, SeededRandom& random) {
  return jump(testbed, random, -1);
}

Result<ActiveFault> jumping(Testbed& testbed, SeededRandom& random) {
  const auto victims = draw_victims(testbed, random);
  return ActiveFault{.what = describe("clock jumps repeatedly:", testbed, victims),
                     .affected = {victims.begin(), victims.end()},
                     .tick = [&testbed, &random, victims]() -> Result<void> {
                       for (const auto node : victims)
                         testbed.clock(node).set_ahead(random.between(-180, 180) * kMinuteMs);
                       return {};
                     },
                     .heal = [&testbed, victims]() -> Result<void> {
                       for (const auto node : victims) testbed.clock(node).set_ahead(0);
                       return {};
                     }};
}

}  // namespace

std::vector<FaultKind> clock_fault_kinds() {
  return {
      {"clock-ahead", Need::kNothing, "the wall clock jumps 1 to 180 minutes forward and is later restored", ahead},
      {"clock-behind", Need::kNothing, "the wall clock jumps 1 to 180 minutes back and is later restored", behind},
      {"clock-jumps", Need::kNothing, "the wall clock jumps by up to 180 minutes every 100 ms", jumping},
  };
}

}  // namespace kimberlite::chaos
