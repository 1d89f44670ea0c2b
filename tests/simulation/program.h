// The command line shared by the simulation programs: runs a range of seeds, a seed archive or a named check. The
// caller supplies the simulation itself. Not thread-safe.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>

#include "tests/simulation/series.h"

namespace kimberlite::simulation {

/// Named checks: self-tests of the simulation, and properties that need dedicated runs. Each check takes the first
/// seed, prints its observations and returns whether it passed.
using Checks = std::map<std::string, std::function<bool(std::uint64_t first_seed)>>;

/// Prints `seen`, marked as ok or FAILED, and returns `holds`.
bool expect(bool holds, const std::string& seen);

struct Program {
  std::string name;         ///< program name for the replay command
  std::string description;  ///< one sentence
  std::string replicas;     ///< help text of --replicas
  Series::Runner run_seed;
  std::function<std::size_t(std::uint64_t seed)> draw_replicas;  ///< cluster size for a seed with kAnyReplicas
  const Checks& checks;
};

/// Parses the arguments, runs what they select and returns the exit code. Calls `begun` first, with whether tracing is
/// on.
int run_program(const Program& program, int argc, char** argv, const std::function<void(bool traced)>& begun = {});

}  // namespace kimberlite::simulation
