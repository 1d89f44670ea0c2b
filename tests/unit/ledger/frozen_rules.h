// Compares results with tests/data/vectors/frozen-rules.txt, which pins the released rules versions. A line of that
// file never changes. With KIMBERLITE_WRITE_VECTORS set, a test appends the lines of a version that the file lacks.
#pragma once

#include <gtest/gtest.h>

#include <cstdint>
#include <cstdlib>
#include <fstream>
#include <map>
#include <string>

#include "tests/unit/ledger/scenario_runner.h"
#include "tests/world/naive_map.h"

namespace kimberlite::test {

inline constexpr const char* kFrozenRulesFile = KIMBERLITE_SOURCE_DIR "/tests/data/vectors/frozen-rules.txt";
/// The newest rules version that has been released.
inline constexpr std::uint32_t kNewestFrozenVersion = 6;

/// Returns the file's lines, each of which is "NAME|VALUE".
inline std::map<std::string, std::string> frozen_lines() {
  std::map<std::string, std::string> lines;
  std::ifstream file(kFrozenRulesFile);
  for (std::string line; std::getline(file, line);)
    if (!line.starts_with('#')) lines.emplace(line.substr(0, line.find('|')), line.substr(line.find('|') + 1));
  return lines;
}

/// Appends a line if KIMBERLITE_WRITE_VECTORS is set and the file has no line of this name.
inline void freeze_if_requested(const std::string& name, const std::string& value) {
  if (std::getenv("KIMBERLITE_WRITE_VECTORS") != nullptr && !frozen_lines().contains(name))
    std::ofstream(kFrozenRulesFile, std::ios::app) << name << '|' << value << '\n';
}

/// Expects the frozen value of a result. Accepts any value under a version that is still unreleased.
inline void expect_frozen(std::uint32_t rules, const std::string& result, const std::string& value) {
  if (rules > kNewestFrozenVersion) return;
  const std::string name = "version " + std::to_string(rules) + ", " + result;
  freeze_if_requested(name, value);
  EXPECT_EQ(value, frozen_lines()[name]) << name;
}

/// Expects the frozen state root and total work of a year.
inline void expect_frozen_year(const std::string& year, ScenarioRunner& runner) {
  const StateChanges& records = runner.world().state().records();
  const std::uint32_t rules = runner.genesis().rules();
  expect_frozen(rules, year + ", state root", naive_map_root({records.begin(), records.end()}).hex());
  expect_frozen(rules, year + ", work", std::to_string(runner.work_bytes()));
}

}  // namespace kimberlite::test
