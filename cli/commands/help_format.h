// Formats a command's help: wraps it at 80 columns and adds an example. Thread-safe.
#pragma once

#include <CLI/CLI.hpp>
#include <string>

namespace kimberlite::cli {

class HelpFormat final : public CLI::Formatter {
 public:
  std::string make_description(const CLI::App* command) const override;
  std::string make_option(const CLI::Option* option, bool is_positional) const override;
  std::string make_subcommand(const CLI::App* command) const override;
  std::string make_footer(const CLI::App* command) const override;
};

}  // namespace kimberlite::cli
