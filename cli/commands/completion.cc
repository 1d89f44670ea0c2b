#include "cli/commands/completion.h"

#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>
#include <CLI/CLI.hpp>
#include <algorithm>
#include <vector>

namespace kimberlite::cli {

namespace {

/// A command, identified by its path such as "keys new", with its subcommands and options.
struct Node {
  std::string path;
  std::vector<const CLI::App*> commands;
  std::vector<const CLI::Option*> options;
};

void collect(const CLI::App& app, const std::string& path, std::vector<Node>& nodes) {
  const Node node{path, app.get_subcommands([](const CLI::App* one) { return !one->get_group().empty(); }),
                  app.get_options([](const CLI::Option* one) { return !one->get_lnames().empty(); })};
  nodes.push_back(node);
  for (const CLI::App* command : node.commands)
    collect(*command, path.empty() ? command->get_name() : path + " " + command->get_name(), nodes);
}

std::string commands_of(const Node& node) {
  std::vector<std::string> words;
  for (const CLI::App* command : node.commands) words.push_back(command->get_name());
  return absl::StrJoin(words, " ");
}

std::string options_of(const Node& node, const Node& root) {
  std::string words;
  for (const CLI::Option* option : node.options) words += "--" + option->get_lnames().front() + " ";
  if (&node != &root)
    for (const CLI::Option* option : root.options) words += "--" + option->get_lnames().front() + " ";
  words.pop_back();
  return words;
}

/// Returns the option's allowed values separated by spaces, such as "production reexport". Returns "" if there are
/// none, or if a value contains a space, which the shell would split.
std::string values_of(const CLI::Option& option) {
  const std::string form = option.get_type_name();
  const std::size_t begin = form.find('{');
  const std::size_t end = form.find('}', begin);
  if (end == std::string::npos || form.find(' ', begin) < end) return "";
  std::string values = form.substr(begin + 1, end - begin - 1);
  std::ranges::replace(values, ',', ' ');
  return values;
}

/// Returns a bash script that finds the current command among the typed words. It completes options after a dash,
/// allowed values after an option that has them, and otherwise subcommands or file names.
std::string bash_script(const std::vector<Node>& nodes) {
  std::string script =
      "# bash completion for kimberlite\n"
      "_kimberlite() {\n"
      "  local path='' word commands options\n"
      "  for word in \"${COMP_WORDS[@]:1:COMP_CWORD-1}\"; do\n"
      "    case \"$path $word\" in\n";
  for (const auto& node : nodes) {
    if (!node.path.empty()) {
      script += "      ' " + node.path + "'" +
                (node.path.find(' ') == std::string::npos ? "" : "|'" + node.path + "'") + ") path='" + node.path +
                "' ;;\n";
    }
  }
  script +=
      "    esac\n"
      "  done\n"
      "  case \"$path\" in\n";
  for (const auto& node : nodes) {
    script += "    '" + node.path + "') commands='" + commands_of(node) + "' options='" +
              options_of(node, nodes.front()) + "' ;;\n";
  }
  script +=
      "  esac\n"
      "  case \"$path ${COMP_WORDS[COMP_CWORD-1]}\" in\n";
  for (const auto& node : nodes) {
    for (const CLI::Option* option : node.options)
      if (const std::string values = values_of(*option); !values.empty())
        script += "    '" + node.path + " --" + option->get_lnames().front() + "') commands='" + values + "' ;;\n";
  }
  script +=
      "  esac\n"
      "  word=\"${COMP_WORDS[COMP_CWORD]}\"\n"
      "  [[ $word == -* ]] && commands=$options\n"
      "  mapfile -t COMPREPLY < <(compgen -W \"$commands\" -- \"$word\")\n"
      "}\n"
      "complete -o default -F _kimberlite kimberlite\n";
  return script;
}

std::string quoted_help(const std::string& help) {
  return "'" + absl::StrReplaceAll(help, {{"'", "\\'"}}) + "'";
}

std::string fish_script(const std::vector<Node>& nodes) {
  std::string script = "# fish completion for kimberlite\n";
  for (const auto& node : nodes) {
    const std::string last = node.path.substr(node.path.rfind(' ') + 1);
    const std::string when = node.path.empty() ? "__fish_use_subcommand" : "__fish_seen_subcommand_from " + last;
    for (const CLI::App* command : node.commands) {
      script += "complete -c kimberlite -f -n '" + when + "' -a " + command->get_name() + " -d " +
                quoted_help(command->get_description()) + "\n";
    }
    for (const CLI::Option* option : node.options) {
      script += "complete -c kimberlite " + (node.path.empty() ? std::string() : "-n '" + when + "' ") + "-l " +
                option->get_lnames().front() + " -d " + quoted_help(option->get_description());
      const std::string values = values_of(*option);
      script += values.empty() ? "\n" : " -x -a '" + values + "'\n";
    }
  }
  return script;
}

}  // namespace

std::string completion_script(const CLI::App& app, const std::string& shell) {
  std::vector<Node> nodes;
  collect(app, "", nodes);
  if (shell == "fish") return fish_script(nodes);
  const std::string bash = bash_script(nodes);
  return shell == "zsh" ? "#compdef kimberlite\nautoload -U +X bashcompinit && bashcompinit\n" + bash : bash;
}

}  // namespace kimberlite::cli
