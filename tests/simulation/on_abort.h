// A SIGABRT handler for simulations. A failed assertion prints only its file and line; the handler adds the command
// that replays the run, and the end of its trace. Not thread-safe: for single-threaded programs only.
#pragma once

#include <string>

namespace kimberlite::simulation {

/// Identifies the run in progress by its command-line arguments.
struct CurrentRun {
  std::string arguments;  ///< arguments that replay the run with a trace
  bool traced{};          ///< the trace is already being printed
};

/// Installs the handler, which reports the current run on standard error and exits with code 1. To get the trace it
/// replays the run in a child process. The handler calls `getter`, which must stay callable until the process exits.
void explain_abort(std::string program, CurrentRun (*getter)());

/// Prints the handler's report without the trace, for other failures that end a run early.
void print_current_run(const std::string& what);

}  // namespace kimberlite::simulation
