// Provides the tables for the whole trading scenario of 2007.
#pragma once

#include <filesystem>

namespace kimberlite::test {

/// Returns the path of the tables file, which the first call builds. Tests must not modify it.
const std::filesystem::path& year_tables();

}  // namespace kimberlite::test
