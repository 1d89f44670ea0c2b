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
/// Returns a key for searching, which ignores more differences than name_key(): it applies full case folding, converts
/// the digits of every script to ASCII, and replaces letters such as "ø" that people often type without their stroke.
/// Returns an empty string if the text is not UTF-8.
std::string search_key(std::string_view text);

}  // namespace kimberlite
