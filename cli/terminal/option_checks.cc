#include "cli/terminal/option_checks.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>

#include <CLI/CLI.hpp>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "proto/base/formats.h"
#include "proto/base/host_port.h"
#include "proto/base/utf8.h"
#include "proto/base/whole_number.h"
#include "proto/text/countries.h"

namespace kimberlite::cli {
namespace {

// Parses an unsigned decimal number. Rejects signs, leading zeros, other bases and overflow.
std::optional<std::uint64_t> decimal(std::string_view text) {
  const bool other_base = text.size() > 1 && text.front() == '0';
  return other_base ? std::nullopt : parse_whole_number<std::uint64_t>(text);
}

std::string check_nonempty_utf8(const std::string& text) {
  if (text.empty()) return "the value is empty. Give a value, or omit the option.";
  return is_utf8(text) ? "" : "the value is not valid UTF-8";
}

/// Leaves a code unchanged, because an observer's code may also be a country's three-letter code.
std::string typed_party(const std::string& text) {
  if (is_party_code(text) || !is_utf8(text)) return text;
  const auto country = country_of(text, {});
  return country ? country->code : absl::AsciiStrToUpper(text);
}

}  // namespace

CLI::Option* add_genesis_option(CLI::App& command, std::string& file) {
  return command.add_option("--genesis", file, "Genesis document to trust (default: genesis.json in the home folder)")
      ->type_name("FILE");
}

void add_tables_option(CLI::App& command, std::string& file) {
  command
      .add_option("--tables", file,
                  "Read from a database written by `kimberlite audit --sqlite` instead of querying a node")
      ->check(CLI::ExistingFile);
}

void add_party_option(CLI::App& command, std::string& party, const std::string& help) {
  command.add_option("--as", party, help)->type_name("CODE")->required();
}

void check_all_values(CLI::App& app) {
  for (CLI::Option* option : app.get_options()) option->check(check_nonempty_utf8);
  if (CLI::Option* party = app.get_option_no_throw("--as")) party->transform(typed_party);
  for (CLI::App* command : app.get_subcommands({})) check_all_values(*command);
}

std::string check_whole_number(const std::string& text, std::uint64_t least) {
  const auto value = decimal(text);
  if (value && *value >= least) return "";
  return "\"" + text + "\" is not a whole number of at least " + std::to_string(least) + ", such as 100";
}

std::string normalize_parties(const std::string& text) {
  std::vector<std::string> parties = absl::StrSplit(text, '/');
  for (std::string& party : parties) party = typed_party(party);
  return absl::StrJoin(parties, "/");
}

std::string normalize_host_port(std::string& text) {
  const auto address = parse_host_port(text, {});
  if (!address) return address.error().message.text();
  if (address->port == 0) return quoted_excerpt(text) + " has port 0. Use HOST:PORT with a port from 1 to 65535.";
  text = address->to_string();
  return "";
}

}  // namespace kimberlite::cli
