#include "tests/simulation/on_abort.h"

#include <unistd.h>

#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <utility>

namespace kimberlite::simulation {

namespace {

std::string program_name;
CurrentRun (*get_current_run)() = nullptr;

// abort() calls this synchronously on the failing thread, so it need not be async-signal-safe.
extern "C" void on_abort(int /*signal*/) {
  std::fflush(stdout);
  const CurrentRun run = get_current_run();
  if (!run.traced) {
    const std::string again = "/proc/" + std::to_string(::getpid()) + "/exe " + run.arguments;
    const std::string last_lines = again + " 2>/dev/null | tail -n 40 >&2";
    if (std::system(last_lines.c_str()) != 0) std::fprintf(stderr, "no trace: the shell failed\n");
  }
  print_current_run("an assertion ended the run");
  std::_Exit(1);
}

}  // namespace

void explain_abort(std::string program, CurrentRun (*getter)()) {
  program_name = std::move(program);
  get_current_run = getter;
  std::signal(SIGABRT, on_abort);
}

void print_current_run(const std::string& what) {
  const std::string arguments = get_current_run().arguments;
  std::fprintf(stderr, "FAILED: %s\n", what.c_str());
  if (!arguments.empty()) std::fprintf(stderr, "  replay: %s %s\n", program_name.c_str(), arguments.c_str());
}

}  // namespace kimberlite::simulation
