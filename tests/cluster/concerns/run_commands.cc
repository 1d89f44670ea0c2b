// Runs many commands of the command-line client in one process, because most of a short command's time is its start.
// Each input line is a JSON array of arguments, and gets one output line: [exit status, output, error output].
// The commands must not read standard input.
#include <absl/synchronization/mutex.h>

#include <boost/json.hpp>
#include <iostream>
#include <sstream>
#include <string>
#include <vector>

#include "cli/run.h"
#include "node/registers/process/reader_process.h"

int main(int argc, char** argv) {
  namespace json = boost::json;
  if (const auto status = kimberlite::registers::run_as_reader(argc, argv)) return *status;
  absl::SetMutexDeadlockDetectionMode(absl::OnDeadlockCycle::kIgnore);
  for (std::string line; std::getline(std::cin, line);) {
    std::ostringstream out;
    std::ostringstream err;
    const auto code = kimberlite::cli::run(json::value_to<std::vector<std::string>>(json::parse(line)), out, err);
    std::cout << json::array{static_cast<int>(code), out.str(), err.str()} << '\n' << std::flush;
  }
}
