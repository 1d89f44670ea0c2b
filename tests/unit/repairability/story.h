// Plays honest trade with one wrong entry, up to the day on which the mistake is noticed. Not thread-safe.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tests/unit/repairability/mistakes.h"
#include "tests/unit/repairability/offices.h"
#include "tests/unit/repairability/parcels.h"

namespace kimberlite::repairability {

struct DatedFact {
  int entry_day{};
  Fact fact;
};

struct Story {
  Offices offices;  ///< Their ledger has the mistake, and lacks the trade that it blocked.
  Parcels truth{};
  std::vector<DatedFact> facts{};
  std::string wrong_id{};             ///< The record with the wrong entry.
  std::set<std::string> aftermath{};  ///< What happened after the mistake, such as "closed quarter".
};

/// Returns true if the mistake can be made under the setting's rules version.
bool can_happen(const Setting& setting, const Mistake& mistake);

/// Returns the story of this seed, or nullopt if it had no occasion for the mistake, or if the mistake left no trace.
/// Throws if the rules refuse a true entry before the mistake.
std::optional<Story> play_story(const Setting& setting, const Mistake& mistake, std::uint64_t seed);

/// Enters the story's facts into a new ledger without the mistake. Throws if the rules refuse one.
Offices play_without_mistake(const Setting& setting, const Story& story);

}  // namespace kimberlite::repairability
