// Recognizes column headings, and the words for "total" and "cancelled", in the languages in which offices keep their
// registers. Thread-safe: constants.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace kimberlite::registers {

/// The content of proto/text/headings.json, embedded by the build.
extern const std::string_view kHeadingsFile;

/// The event fields and the unit that a column heading refers to.
struct HeadingMeaning {
  std::vector<std::string> keys;  ///< JSON keys of the likely fields; empty if the heading is unknown
  bool states_unit{};             ///< the heading includes the field's unit: "Weight (ct)"
  std::string other_unit;         ///< a unit in the heading that the ledger does not use, such as "€"
};

/// Looks up a heading, ignoring case, accents and punctuation. A unit or a date format may follow it: "Numéro du
/// certificat", "Weight (ct)", "Date of issue (dd/mm/yyyy)".
HeadingMeaning meaning_of_heading(std::string_view name);

/// Returns true if the cell begins with a word for "total", as in "Total January" or "Итого".
bool is_total_label(std::string_view cell);
/// Returns true if the cell begins with a word for "cancelled" or "spoilt".
bool is_cancelled_label(std::string_view cell);

}  // namespace kimberlite::registers
