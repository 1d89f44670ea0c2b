// Keeps the promise of --json that standard output has JSON, even if a command fails. Not thread-safe.
#pragma once

#include <functional>
#include <ostream>
#include <sstream>

#include "cli/terminal/context.h"
#include "cli/terminal/exit_code.h"

namespace kimberlite::cli {

/// Runs `command`. With --json, prints its first error as an object if it fails without any output. Adds nothing
/// otherwise, because released scripts parse the output as one value, and take no output for an empty list.
ExitCode with_json_failure(const Context& context, const std::function<ExitCode()>& command);

/// At each flush, prints the text since the previous one to `out`, as an object with the key "message".
class JsonMessages final : public std::stringbuf {
 public:
  explicit JsonMessages(std::ostream& out) : out_(out) {}

 private:
  int sync() override;
  std::ostream& out_;
};

}  // namespace kimberlite::cli
