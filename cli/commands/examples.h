// Provides an example for each command's help. Examples of event commands are generated from the schema. Thread-safe.
#pragma once

#include <CLI/CLI.hpp>
#include <string>

namespace kimberlite::cli {

/// Returns an example such as "kimberlite ship BW-0002601", or "" if the command has none.
std::string example_of(const CLI::App& command);

}  // namespace kimberlite::cli
