// Plays the files in scenarios/. Each line is a comment (#) or one of these commands:
//
//   rules 5              founds the network of the repairability tests on 2007-03-01; it must come first
//   {"actor":"ZA",...}   enters an event (typed_events.h), which must be accepted
//   date 2007-04-02      advances the clock
//   connect AO           connects a participant by motion, which takes ten days
//   upgrade              starts the newest rules version
//   concerns ID          prints the level and code of each concern of a certificate or lot
//   SELECT ...           prints the rows of a query
//
// A command that prints is followed by the line "----" and its expected output, which ends at an empty line.
// Not thread-safe.
#pragma once

#include <filesystem>
#include <string>

#include "tests/unit/oracle/report.h"

namespace kimberlite::oracle {

/// Plays the scenario, and makes the oracle's comparisons after every event. `fault` is SQL that breaks the live tables
/// first. Throws, naming the line, if a command is invalid or the rules refuse an event.
void play_scenario(const std::filesystem::path& file, Report& report, const std::string& fault = "");

}  // namespace kimberlite::oracle
