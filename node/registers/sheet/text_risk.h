// Judges whether a title or note could change what the rows of a table mean. Thread-safe: pure.
#pragma once

#include <set>
#include <string>
#include <string_view>

namespace kimberlite::registers {

/// In rising order.
enum class Risk {
  kNone,     ///< the text is an ordinary title or a signature line
  kUnknown,  ///< the text has words whose meaning is unknown
  kAmounts,  ///< the text has such words, and refers to the amounts or the goods
  kUnit,     ///< the text names a unit that the ledger does not use
  kCancelled,
};

Risk risk_of(std::string_view text);

/// Returns the codes of the countries that a text names in full.
std::set<std::string> countries_in(std::string_view text);

/// Returns the text with "#" in place of its dates, so that the answer about a title also holds for next month's. If
/// `with_figures` is true, also masks other numbers. A text about a cancellation is never masked, because its numbers
/// may name certificates.
std::string masked_text(const std::string& text, bool with_figures);

}  // namespace kimberlite::registers
