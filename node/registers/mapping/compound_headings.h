// Recognizes the headings that combine a known heading with something else, such as "Origin 2" or "7102.31 carats".
// Thread-safe: pure.
#pragma once

#include <string>
#include <string_view>

namespace kimberlite::registers {

/// Returns the part key, company key or repeatable key that a heading stands for, or "" (see column_fields.h).
std::string compound_key_of(std::string_view heading);
/// Returns the HS code of rough diamonds that a text names, such as "710231" for "HS 7102.31", or "".
std::string_view rough_code_in(std::string_view text);
/// Returns true for the heading of a column that a workbook download adds for information, such as "Seals (ledger)".
bool is_ledger_heading(std::string_view heading);

}  // namespace kimberlite::registers
