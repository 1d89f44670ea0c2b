#include "cli/commands/help_format.h"

#include <algorithm>
#include <string_view>

#include "cli/commands/examples.h"

namespace kimberlite::cli {
namespace {

constexpr std::size_t kWidth = 80;
constexpr std::size_t kNameColumn = 2;
constexpr std::size_t kNameIndent = 6;  ///< indent of a name's continuation lines
constexpr std::size_t kMeaningColumn = 30;

/// Wraps `text`, which starts at `column`, and indents the continuation lines by `indent`. Lines break after a space or
/// a comma.
std::string wrap_text(std::string_view text, std::size_t column, std::size_t indent) {
  std::string lines;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find_first_of(" ,\n"), text.size() - 1) + 1;
    const std::string_view piece = text.substr(0, end);
    text.remove_prefix(end);
    if (column + piece.size() - (piece.ends_with(' ') ? 1 : 0) > kWidth && column > indent) {
      while (lines.ends_with(' ')) lines.pop_back();
      lines.append("\n").append(indent, ' ');
      column = indent;
    }
    lines += piece;
    column = piece.ends_with('\n') ? 0 : column + piece.size();
  }
  return lines;
}

std::string format_help_entry(const std::string& name, const std::string& meaning) {
  std::string text = std::string(kNameColumn, ' ') + wrap_text(name, kNameColumn, kNameIndent);
  const std::size_t column = text.size() - (text.rfind('\n') + 1);
  if (meaning.empty()) return text + "\n";
  if (column + 1 < kMeaningColumn)
    text.append(kMeaningColumn - column, ' ');
  else
    text.append("\n").append(kMeaningColumn, ' ');
  return text + wrap_text(meaning, kMeaningColumn, kMeaningColumn) + "\n";
}

}  // namespace

std::string HelpFormat::make_description(const CLI::App* command) const {
  return wrap_text(CLI::Formatter::make_description(command), 0, 0);
}

std::string HelpFormat::make_option(const CLI::Option* option, bool is_positional) const {
  return format_help_entry(make_option_name(option, is_positional) + make_option_opts(option),
                           make_option_desc(option));
}

std::string HelpFormat::make_subcommand(const CLI::App* command) const {
  return format_help_entry(command->get_name(), command->get_description());
}

std::string HelpFormat::make_footer(const CLI::App* command) const {
  const std::string example = example_of(*command);
  return (example.empty() ? "" : "Example:\n  " + wrap_text(example, 2, kNameIndent) + "\n\n") +
         wrap_text(CLI::Formatter::make_footer(command), 0, 0);
}

}  // namespace kimberlite::cli
