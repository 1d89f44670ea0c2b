// Entry point of `kimberlite`. Passes the arguments to run() and returns its exit code.
#include <absl/synchronization/mutex.h>

#include <iostream>
#include <string>
#include <vector>

#include "cli/http/web_proxy.h"
#include "cli/nodes/call_error.h"
#include "cli/run.h"
#include "cli/terminal/exit_code.h"
#include "node/registers/process/reader_process.h"
#include "proto/keys/key_file.h"

int main(int argc, char** argv) {
  using kimberlite::cli::ExitCode;
  if (const auto status = kimberlite::registers::run_as_reader(argc, argv)) return *status;
  kimberlite::disable_core_dumps();
  kimberlite::cli::disable_grpc_proxy_exceptions();
  kimberlite::cli::silence_grpc_log();
  // Debian's Abseil, which gRPC uses, would otherwise look for deadlocks at every lock.
  absl::SetMutexDeadlockDetectionMode(absl::OnDeadlockCycle::kIgnore);
  const std::vector<std::string> arguments(argv + 1, argv + argc);
  const ExitCode code = kimberlite::cli::run(arguments, std::cout, std::cerr);
  std::cout.flush();
  if (!std::cout) {
    // A command that could not write its output must not report success. A command that failed keeps its own exit code.
    std::cerr << "error: STORE_IO standard output: the output could not be written\n";
    return static_cast<int>(code == ExitCode::kOk ? ExitCode::kUsage : code);
  }
  return static_cast<int>(code);
}
