// The options that several commands have, and validators for the values of options. Thread-safe for different commands.
#pragma once

#include <cstdint>
#include <string>

namespace CLI {
class App;
class Option;
}  // namespace CLI

namespace kimberlite::cli {

/// Adds --genesis.
CLI::Option* add_genesis_option(CLI::App& command, std::string& file);
/// Adds --tables.
void add_tables_option(CLI::App& command, std::string& file);
/// Adds a required --as.
void add_party_option(CLI::App& command, std::string& party, const std::string& help);

/// Makes every option of every command reject values that are empty or not UTF-8. Otherwise an unset shell variable
/// would be treated as an omitted option. Also lets --as take a country's name, or a code in lower case.
void check_all_values(CLI::App& app);

/// CLI11 validator for a decimal integer of at least `least`. Returns an error message, or "" if the text is valid.
std::string check_whole_number(const std::string& text, std::uint64_t least);
/// CLI11 transformer for a party, or for a pair such as "Botswana/ec". Returns the text in capitals, with codes in
/// place of countries' names.
std::string normalize_parties(const std::string& text);
/// CLI11 transformer for HOST:PORT. Rewrites `text` to canonical form and returns "", or returns an error message.
std::string normalize_host_port(std::string& text);

}  // namespace kimberlite::cli
