// Describes how a duty begins and ends, for duties_test.cc.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "tests/unit/tables/scenario_step.h"

namespace kimberlite::test {

struct DutyScenario {
  std::string party;
  std::string about;
  std::string begins;              ///< The event that starts the duty. Empty if the passing of time starts it.
  std::vector<ScenarioStep> acts;  ///< The steps. The last one must end the duty, and no earlier one may.
  std::uint32_t rules = 2;
  bool is_confidential{};  ///< If true, values are confidential, and every participant but LR has a viewing key.
};

using DutyScenarios = std::map<std::string, DutyScenario>;

/// Adds the duties of a network with confidential values.
void play_confidential_values(DutyScenarios& all);
/// Adds the duties that arise from corrections.
void play_corrections(DutyScenarios& all);

}  // namespace kimberlite::test
