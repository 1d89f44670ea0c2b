// Normalizes text from different keyboards and programs before it is parsed. node/console/formats/codes.ts does the
// same in the web console. Thread-safe: pure.
#pragma once

#include <string>
#include <string_view>

namespace kimberlite {

/// Converts full-width letters, Arabic digits, and all kinds of dashes, spaces, commas and apostrophes to ASCII.
/// Removes invisible characters and trims spaces. Text that is not UTF-8 is returned unchanged.
std::string normalize_characters(std::string_view text);
/// Converts ASCII letters to upper case, and leaves other bytes unchanged.
std::string to_upper_ascii(std::string_view text);
/// Returns a key for comparing names: only the letters and digits, in lower case and without accents.
std::string name_key(std::string_view name);

}  // namespace kimberlite
