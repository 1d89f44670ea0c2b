// Tests for ASCII decimal digits. Thread-safe: pure.
#pragma once

#include <algorithm>
#include <string_view>

namespace kimberlite {

inline bool is_decimal_digit(char c) {
  return c >= '0' && c <= '9';
}

/// Returns true if the text is not empty and consists only of digits.
inline bool only_digits(std::string_view text) {
  return !text.empty() && std::ranges::all_of(text, is_decimal_digit);
}

}  // namespace kimberlite
