#include "tests/unit/rules_3/rules_3_world.h"

namespace kimberlite::ledger {

test::World rules_3_world(const std::function<void(v1::Genesis&)>& change) {
  v1::Genesis genesis = test::small_genesis(3);
  genesis.mutable_parameters()->set_written_quorum(0);
  if (change) change(genesis);
  return test::World(genesis);
}

v1::Event json_event(const boost::json::object& event) {
  return test::AnyEvent(boost::json::serialize(event).c_str()).event;
}

void adopt_and_submit(test::World& world, const boost::json::object& event) {
  constexpr int kOpenDays = 10;
  const test::Signer by = test::root("GH");
  test::accept(world, by,
               json_event({{"action", "motion.open"},
                           {"id", "MO-1"},
                           {"closes", format_time(TimeMs{world.now().value + kOpenDays * kDayMs})},
                           {"event", event}}));
  world.advance_days(kOpenDays);
  test::accept(world, by, json_event({{"action", "motion.close"}, {"id", "MO-1"}, {"result", "adopted"}}),
               json_event(event));
}

}  // namespace kimberlite::ledger
