// Checks on seeded histories that a government cannot lose a restricted origin unnoticed by leaving and coming back,
// however often it does so and whatever it declares.
#include <absl/strings/str_cat.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <boost/json.hpp>
#include <cstdint>
#include <string>
#include <vector>

#include "proto/base/decimal.h"
#include "tests/unit/hostile_actor/event_tools.h"
#include "tests/unit/hostile_actor/random_source.h"
#include "tests/unit/rules_4/partial_world.h"
#include "tests/unit/tables/ledger_with_tables.h"
#include "tests/world/full_run.h"

namespace kimberlite::test {
namespace {

constexpr int kAbsences = 3;

v1::Genesis genesis_with_russian_stock() {
  v1::Genesis genesis = small_genesis(6);
  ledger::add_unconnected_participants(genesis);
  fill(*genesis.add_lots(), {{"lot", "OPEN-AE-RU"}, {"holder", "AE"}, {"origin", "RU"}, {"carats", "800.00"}});
  return genesis;
}

TEST(LeaverOrigins, EveryRestrictedCaratIsDeclaredAgainOrReported) {
  int reported = 0;
  for (std::uint64_t seed = 0; seed < (is_full_run() ? 40U : 4U); ++seed) {
    RandomSource random(seed);
    tables::LedgerWithTables played(genesis_with_russian_stock());
    World& world = played.world;
    played.advance_days(10);
    accept(world, root("IN"), event_from({{"action", "ban.impose"}, {"origin", "RU"}, {"instrument", "a law"}}));
    std::int64_t held = 80'000;
    std::vector<std::string> vanished;
    for (int absence = 1; absence <= kAbsences; ++absence) {
      if (random.one_in(2)) {
        const std::string number = certificate_number("RU", absence);
        accept(world, office_key("AE"), ledger::record_printed(world, number, "AE", 5'000),
               ledger::confirm_alone(number + "-AE", "AE", 5'000));
        held += 5'000;
      }
      ledger::return_to_paper(world, "AE");
      played.advance_days(random.pick<int>({0, 200}));
      const std::int64_t admitted = random.pick<std::int64_t>({held, held / 2, std::max<std::int64_t>(held - 1, 0), 0});
      boost::json::array stock;
      const auto declare = [&](const char* origin, std::int64_t weight) {
        if (weight > 0)
          stock.push_back(
              {{"lot", absl::StrCat("L", absence, origin)}, {"origin", origin}, {"carats", format_hundredths(weight)}});
      };
      declare("RU", admitted);
      declare(random.pick<const char*>({"BW", "AE"}), held - admitted);
      ledger::reconnect(world, "AE", {{"stock", stock}});
      if (admitted < held) vanished.push_back(format_hundredths(held - admitted));
      held = admitted;
      played.advance_days(1);
      EXPECT_EQ(
          played.rows("SELECT value FROM anomalies WHERE indicator = 'A47' AND subject = 'AE' AND first_number = 'RU'"),
          vanished)
          << "seed " << seed << ", absence " << absence;
    }
    reported += static_cast<int>(vanished.size());
  }
  EXPECT_GT(reported, 0);
}

}  // namespace
}  // namespace kimberlite::test
