// Groups the top-level commands by task, for `kimberlite --help` and `kimberlite help commands`. Thread-safe.
#pragma once

#include <CLI/CLI.hpp>
#include <string>

#include "proto/text/help_format.h"

namespace kimberlite::cli {

/// Formats the top-level help as one screen of common commands, and adds an example to the help of each command.
class ClientHelpFormat final : public HelpFormat {
 public:
  std::string make_help(const CLI::App* command, std::string name, CLI::AppFormatMode mode) const override;
  std::string make_footer(const CLI::App* command) const override;
};

/// Lists every top-level command with its description, under a heading for each task.
std::string list_commands(const CLI::App& app);
/// Lists the options that every command accepts.
std::string list_global_options(const CLI::App& app);

}  // namespace kimberlite::cli
