// The whole program as a function, so that tests can call it. Concurrent calls must not share streams.
#pragma once

#include <ostream>
#include <string>
#include <vector>

#include "cli/terminal/exit_code.h"

namespace kimberlite::cli {

/// Parses the arguments, which exclude the program name, runs the command and returns its exit code.
ExitCode run(const std::vector<std::string>& arguments, std::ostream& out, std::ostream& err);

}  // namespace kimberlite::cli
