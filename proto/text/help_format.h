// Formats the --help output of both programs. It is header-only, so that only those programs depend on CLI11.
// Thread-safe.
#pragma once

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstddef>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "proto/text/help_wrapping.h"

namespace kimberlite {

/// The group of commands and options that the help omits, but that a shell still completes.
inline constexpr const char* kSupersededGroup = "Superseded";

/// Formats the name of an option or command, with its description in a second column.
inline std::string format_help_entry(std::string_view name, std::string_view description) {
  constexpr std::size_t kNameColumn = 2;
  constexpr std::size_t kNameContinuationColumn = 6;
  constexpr std::size_t kDescriptionColumn = 30;
  std::string text = std::string(kNameColumn, ' ') + wrap_help(name, kNameColumn, kNameContinuationColumn, " ,");
  const std::size_t column = text.size() - (text.rfind('\n') + 1);
  if (description.empty()) return text + "\n";
  if (column + 1 < kDescriptionColumn)
    text.append(kDescriptionColumn - column, ' ');
  else
    text.append("\n").append(kDescriptionColumn, ' ');
  return text + wrap_help(description, kDescriptionColumn, kDescriptionColumn) + "\n";
}

inline bool is_in_help(const CLI::App* command) {
  return !command->get_group().empty() && command->get_group() != kSupersededGroup;
}

/// Wraps help at kHelpColumns, and omits aliases and hidden commands. An option's aliases are its long
/// names after the first.
class HelpFormat : public CLI::Formatter {
 public:
  HelpFormat() {
    label("Positionals", "Arguments");
    label("SUBCOMMAND", "COMMAND");
  }

  /// Joins the parts itself, because the versions of CLI11 differ in the blank line before the footer.
  std::string make_help(const CLI::App* command, std::string name, CLI::AppFormatMode mode) const override {
    return make_description(command) + make_usage(command, std::move(name)) + make_positionals(command) +
           make_groups(command, mode) + make_subcommands(command, mode) + "\n" + make_footer(command);
  }

  std::string make_description(const CLI::App* command) const override {
    return wrap_help(command->get_description() + "\n", 0, 0);
  }

  std::string make_group(std::string group, bool is_positional,
                         std::vector<const CLI::Option*> options) const override {
    return group == kSupersededGroup ? "" : Formatter::make_group(std::move(group), is_positional, std::move(options));
  }

  std::string make_option(const CLI::Option* option, bool is_positional) const override {
    return format_help_entry(is_positional ? option->get_name(true) : option_syntax(*option), describe(*option));
  }

  std::string make_subcommands(const CLI::App* command, CLI::AppFormatMode /*mode*/) const override {
    std::string text;
    for (const CLI::App* each : command->get_subcommands({}))
      if (is_in_help(each)) text += format_help_entry(each->get_name(), each->get_description());
    return text.empty() ? "" : "\nCommands:\n" + text;
  }

  std::string make_footer(const CLI::App* command) const override {
    const std::string footer = command->get_footer();
    return footer.empty() ? "" : wrap_help(footer + "\n", 0, 0);
  }

 private:
  /// Returns how an option is typed, such as "-y, --yes" or "--port NUMBER".
  static std::string option_syntax(const CLI::Option& option) {
    std::string syntax;
    for (const std::string& letter : option.get_snames()) syntax += "-" + letter + ", ";
    syntax += option.get_name();
    if (option.get_type_size() == 0) return syntax;
    // CLI11 appends a description of each validator to the type, as in "TEXT:{csv,ndjson}" or "INT:INT in [1 - 9]".
    const std::string type = option.get_type_name();
    if (const std::size_t choices = type.find('{'); choices != std::string::npos)
      return syntax + " " + type.substr(choices, type.find('}') + 1 - choices);
    if (type == "TEXT:FILE") return syntax + " FILE";
    return syntax + " " + (type.starts_with("INT") || type.starts_with("UINT") ? "NUMBER" : type);
  }

  static std::string describe(const CLI::Option& option) {
    std::string text = option.get_description();
    if (option.get_required() && option.nonpositional()) text += " (required)";
    if (!option.get_default_str().empty()) text += " (default: " + option.get_default_str() + ")";
    for (const CLI::Option* needed : option.get_needs()) text += " (only with " + needed->get_name() + ")";
    return text;
  }
};

/// Returns the parser's error message, reworded as a plain sentence where CLI11's own is hard to understand.
inline std::string describe_parse_error(const CLI::Error& error) {
  std::string text = error.what();
  std::ranges::replace(text, '\n', ' ');
  if (error.get_name() == "ArgumentMismatch") {
    const std::string option = text.substr(0, text.find(':'));
    if (text.ends_with(" missing")) return option + " needs a value";
    if (text.contains(": At Most 1 ")) return option + " can be given only once";
  }
  const auto replace = [&text](std::string_view from, std::string_view to) {
    if (const std::size_t at = text.rfind(from); at != std::string::npos) text.replace(at, from.size(), to);
  };
  if (error.get_name() == "ExcludesError") replace(" excludes ", " cannot be combined with ");
  if (error.get_name() == "ValidationError") {
    replace(" not in {", " is not one of {");
    // CLI11 2.4 writes a range as "[1 - 9]", and earlier versions as "1 to 9".
    if (text.contains(" not in range [")) {
      replace(" not in range [", " not in range ");
      replace(" - ", " to ");
      replace("]", "");
    }
    replace(" not in range ", " is not in the range ");
  }
  return text;
}

/// Sets the description of --help and the formatter. Call it before adding commands, which inherit both.
inline void set_help_format(CLI::App& app, std::shared_ptr<HelpFormat> format) {
  app.set_help_flag("-h,--help", "Show this help");
  app.formatter(std::move(format));
}

}  // namespace kimberlite
