#include "cli/commands/command_overview.h"

#include <absl/strings/str_replace.h>
#include <absl/strings/str_split.h>

#include <array>
#include <string_view>
#include <utility>
#include <vector>

#include "cli/commands/examples.h"
#include "proto/text/help_wrapping.h"

namespace kimberlite::cli {
namespace {

/// The commands for one task, as names separated by spaces. Every top-level command belongs to exactly one task.
struct TaskCommands {
  std::string_view task;
  std::string_view common;  ///< the commands that the one-screen help shows
  std::string_view others;
};

constexpr std::array kTaskCommands{
    TaskCommands{"Get started", "sandbox console whoami", "help completion"},
    TaskCommands{"Export goods", "issue ship void", "coapprove expire lost replace close-return"},
    TaskCommands{"Import goods", "arrive record acknowledge confirm hold refuse",
                 "supplement receipt return seize release forfeit incident cert"},
    TaskCommands{"Correct a mistake", "correct", ""},
    TaskCommands{"Submit many events", "import send", ""},
    TaskCommands{"Look up", "today show search trace query", "history list tx due watch"},
    TaskCommands{"Report", "summary trade anomalies stats document", "report notice"},
    TaskCommands{"Verify and audit", "prove verify audit mirror monitor", "values check evidence log-keys log-policy"},
    TaskCommands{"Control mining and trade", "licence production purchase export stock",
                 "controls conviction area ban footprint specimen prefix contact"},
    TaskCommands{"Govern the scheme", "motion meeting participant measure review",
                 "membership observer chair group recognition indication recommendation plan assistance rule rules"},
    TaskCommands{"Run a network", "status network offer node key keys", "clock"},
};

std::string overview(const CLI::App& app) {
  std::string text = app.get_description() + "\nUsage: " + app.get_name() + " [OPTIONS] COMMAND\n\nCommon commands:\n";
  for (const TaskCommands& group : kTaskCommands)
    text += format_help_entry(group.task, absl::StrReplaceAll(std::string(group.common), {{" ", ", "}}));
  text += "\nMore help:\n";
  text += format_help_entry("kimberlite COMMAND --help", "Options and an example for one command");
  text += format_help_entry("kimberlite help commands", "All commands, with descriptions");
  text += format_help_entry("kimberlite help options", "Global options, such as --home and --json");
  text += format_help_entry("kimberlite help --help", "Other topics, such as exit codes");
  return text + "\nTo try Kimberlite on this machine, run `kimberlite sandbox start`.\n";
}

}  // namespace

std::string ClientHelpFormat::make_help(const CLI::App* command, std::string name, CLI::AppFormatMode mode) const {
  return command->get_parent() == nullptr ? overview(*command) : HelpFormat::make_help(command, std::move(name), mode);
}

std::string ClientHelpFormat::make_footer(const CLI::App* command) const {
  constexpr std::size_t kIndent = 2;
  constexpr std::size_t kContinuationIndent = 6;
  const std::string example = example_of(*command);
  const std::string footer = HelpFormat::make_footer(command);
  return (example.empty() ? "" : "Example:\n  " + wrap_help(example, kIndent, kContinuationIndent) + "\n\n") +
         (footer.empty() ? "" : footer + "\n") + "For global options, run `kimberlite help options`.\n";
}

std::string list_commands(const CLI::App& app) {
  std::string text;
  for (const TaskCommands& group : kTaskCommands) {
    text += (text.empty() ? "" : "\n") + std::string(group.task) + ":\n";
    const std::vector<std::string> names =
        absl::StrSplit(std::string(group.common) + " " + std::string(group.others), ' ', absl::SkipEmpty());
    for (const std::string& name : names) text += format_help_entry(name, app.get_subcommand(name)->get_description());
  }
  return text;
}

std::string list_global_options(const CLI::App& app) {
  std::string text = "Options:\n";
  for (const CLI::Option* option : app.get_options()) text += HelpFormat().make_option(option, false);
  return text;
}

}  // namespace kimberlite::cli
