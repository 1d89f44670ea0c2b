// Starts other programs. Thread-safe.
#pragma once

#include <sys/types.h>

#include <expected>
#include <filesystem>
#include <optional>
#include <string>
#include <system_error>
#include <vector>

namespace kimberlite {

struct ChildProcess {
  std::filesystem::path program;
  /// The arguments, starting with the program's name.
  std::vector<std::string> arguments;
  /// Entries of the form NAME=VALUE, or nullopt to inherit the environment.
  std::optional<std::vector<std::string>> environment = {};
  /// The file descriptors for standard input, output and error. Without `error`, that output is discarded.
  int input{};
  int output{};
  std::optional<int> error = {};
  bool has_own_process_group = false;
};

/// Starts the program with no other open files, no blocked signals and the default signal handlers. Returns its process
/// ID, for which the caller must wait, or the system's error.
std::expected<pid_t, std::error_code> start_child_process(ChildProcess child);
/// Waits for the child, and returns true if it exits with status 0.
bool exits_successfully(pid_t child);

/// Looks for an executable file in the absolute folders of the PATH.
std::optional<std::filesystem::path> find_program(const std::string& name);

}  // namespace kimberlite
