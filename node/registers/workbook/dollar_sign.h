// Finds the currency that the sign "$" stands for in a number format's locale. Thread-safe: pure.
#pragma once

#include <string_view>

namespace kimberlite::registers {

/// Returns the code of the country's currency if it is written "$" but is not the US dollar: "CAD" for "CA". Otherwise
/// returns "". The result has static storage.
std::string_view other_dollar_of_country(std::string_view country);

/// Like other_dollar_of_country(), for a language tag such as "en-CA" or a hexadecimal Windows locale such as "1009".
std::string_view other_dollar_of_locale(std::string_view locale);

}  // namespace kimberlite::registers
