// Strict UTF-8 decoding: no overlong forms, no surrogates, nothing above U+10FFFF. Thread-safe.
#pragma once

#include <cstddef>
#include <string_view>

namespace kimberlite {

/// A decoded code point and its length in bytes. The length is 0 if the text does not start with a valid code point.
struct CodePoint {
  char32_t value{};
  std::size_t bytes{};
};

/// Decodes the first code point. REQUIRES: `text` is not empty.
CodePoint first_code_point(std::string_view text);
/// Returns true if the whole text is valid UTF-8.
bool is_utf8(std::string_view text);
/// Removes a leading UTF-8 byte order mark, which Windows programs often write.
std::string_view without_byte_order_mark(std::string_view text);
/// Returns true for code points with the Unicode property White_Space.
bool is_unicode_space(char32_t code_point);

}  // namespace kimberlite
