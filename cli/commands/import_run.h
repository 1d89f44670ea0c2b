// Checks, previews or sends a file that `kimberlite import` has read. Not thread-safe.
#pragma once

#include <optional>
#include <string>

#include "cli/import/import_file.h"
#include "cli/import/import_options.h"
#include "cli/terminal/context.h"
#include "cli/terminal/exit_code.h"
#include "node/registers/reading_options.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

struct ImportArguments {
  std::string file;
  std::string format;
  std::string encoding;
  std::string sheet;
  std::string event;
  std::string lines;
  std::string failed;
  std::optional<std::string> late_cause;  ///< from the option, or else the answer at the terminal
  bool check_only = false;
  bool template_only = false;
  ImportOptions options;
};

/// An import file in parsed and raw form, with the options that were used to parse it.
struct LoadedImport {
  ImportFile file;
  std::string bytes;
  registers::ReadingOptions reading;
  std::optional<Error> status_error;  ///< why no node reported the rules version that a sheet is read with
};

/// Runs --check: validates each line against the current ledger state plus the preceding lines, prints what would be
/// signed, and sends nothing. Consumes the file's events.
ExitCode check_import(const Context& context, const ImportArguments& arguments, LoadedImport& prepared);
/// Prints the result of --check for the file's first lines on standard error. Prints a warning if that check fails.
void preview_import(const Context& context, const ImportArguments& arguments, const LoadedImport& prepared);
/// Submits the lines, stores the companies' names in the office's records, and prints the report. Consumes the file's
/// events.
CommandResult send_import(const Context& context, const ImportArguments& arguments, LoadedImport& prepared);

}  // namespace kimberlite::cli
