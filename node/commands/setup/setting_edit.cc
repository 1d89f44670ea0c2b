#include "node/commands/setup/setting_edit.h"

#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>
#include <toml++/toml.h>

#include <optional>
#include <sstream>
#include <vector>

namespace kimberlite::setup {
namespace {

std::optional<toml::table> parse_toml(const std::string& text) {
  try {
    return toml::parse(text);
  } catch (const toml::parse_error&) {
    return std::nullopt;
  }
}

std::string toml_string(const std::string& value) {
  const toml::value<std::string> node(value);
  std::ostringstream text;
  text << toml::toml_formatter(node, toml::format_flags::none);
  return text.str();
}

}  // namespace

Result<std::string> with_setting(const std::string& text, std::string_view key, const std::string& value) {
  const std::string section(key.substr(0, key.find('.')));
  const std::string name(key.substr(section.size() + 1));
  const std::string assignment = name + " = " + toml_string(value);
  const auto refuse = [&] {
    return fail(Reason::BAD_CONFIGURATION, std::string(key), "the command cannot edit a configuration with this layout",
                "Write `" + assignment + "` under [" + section + "] yourself, and run it again.");
  };
  auto wanted = parse_toml(text);
  if (!wanted) return refuse();
  std::vector<std::string> lines = absl::StrSplit(text, '\n');
  const bool is_new_section = wanted->insert(section, toml::table()).second;
  toml::table* table = wanted->get_as<toml::table>(section);
  if (table == nullptr) return refuse();
  if (is_new_section) {
    lines.push_back("[" + section + "]\n" + assignment + "\n");
  } else if (const toml::node* old = table->get(name)) {
    const toml::source_region& place = old->source();
    lines.at(place.begin.line - 1)
        .replace(place.begin.column - 1, place.end.column - place.begin.column, toml_string(value));
  } else {
    lines.at(table->source().begin.line - 1) += "\n" + assignment;
  }
  table->insert_or_assign(name, value);
  std::string edited = absl::StrJoin(lines, "\n");
  if (parse_toml(edited) != wanted) return refuse();
  return edited;
}

}  // namespace kimberlite::setup
