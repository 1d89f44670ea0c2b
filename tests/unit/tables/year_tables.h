// Provides the tables for the whole trading scenario of 2007.
#pragma once

#include <filesystem>
#include <functional>

#include "tests/unit/ledger/scenario_runner.h"

namespace kimberlite::test {

/// Calls `play`, which plays a year on the new runner `stage`, and writes the tables as of the end of March 2008 to
/// `file`. Throws std::runtime_error if it cannot write them.
void write_year_tables(const std::filesystem::path& file, ScenarioRunner& stage, const std::function<void()>& play);

/// Returns the path of the tables file, which the first call builds. Tests must not modify it.
const std::filesystem::path& year_tables();

}  // namespace kimberlite::test
