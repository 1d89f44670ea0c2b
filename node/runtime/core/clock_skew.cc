#include "node/runtime/core/clock_skew.h"

#include <algorithm>
#include <cstdlib>
#include <iterator>

#include "node/net/peer_network.h"
#include "node/runtime/core/proposals.h"
#include "proto/base/civil_time.h"

namespace kimberlite::runtime {

std::int64_t median_offset(std::vector<std::int64_t> others) {
  others.push_back(0);
  std::ranges::sort(others);
  const std::int64_t low = others[(others.size() - 1) / 2];
  const std::int64_t high = others[others.size() / 2];
  return std::abs(low) <= std::abs(high) ? low : high;
}

// The limits are asymmetric. A slow clock sees new blocks as future-dated, which is tolerated only briefly. A fast
// clock sees them as old, which is tolerated for about a minute.
bool skew_prevents_voting(std::int64_t ahead_ms) {
  return ahead_ms < -net::kClockOffsetMaxMs || ahead_ms > kBlockTimeAheadMaxMs + kBlockTimeBehindMaxMs;
}

std::string format_clock_skew(std::int64_t ahead_ms) {
  struct Unit {
    const char* name;
    std::int64_t ms;
  };
  constexpr Unit kUnits[] = {{" days", kDayMs}, {" h", kDayMs / 24}, {" min", 60'000}, {" s", 1'000}};
  const std::int64_t apart_ms = std::abs(ahead_ms);
  const Unit* unit = std::ranges::find_if(kUnits, [&](const Unit& one) { return apart_ms >= 2 * one.ms; });
  if (unit == std::end(kUnits)) --unit;
  return std::to_string((apart_ms + unit->ms / 2) / unit->ms) + unit->name + (ahead_ms < 0 ? " behind" : " ahead");
}

}  // namespace kimberlite::runtime
