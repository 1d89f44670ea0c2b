// Tells a trader's pseudonym from a company's name, which must never reach the ledger. Thread-safe: pure.
#pragma once

#include <string_view>

namespace kimberlite {

/// Returns true if the code cannot be a company's name: two letters, a hyphen, an optional "TRADER-" or single letter,
/// and digits, as in BW-TRADER-01 or IN-T042. Any other code is known to be a pseudonym only if it is registered.
constexpr bool has_pseudonym_form(std::string_view code) {
  constexpr std::string_view kWord = "TRADER-";
  const auto is_letter = [](char c) { return c >= 'A' && c <= 'Z'; };
  if (code.size() < 4 || !is_letter(code[0]) || !is_letter(code[1]) || code[2] != '-') return false;
  code.remove_prefix(3);
  if (code.starts_with(kWord))
    code.remove_prefix(kWord.size());
  else if (is_letter(code.front()))
    code.remove_prefix(1);
  return !code.empty() && code.find_first_not_of("0123456789-") == std::string_view::npos;
}

}  // namespace kimberlite
