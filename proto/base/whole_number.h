// Parses whole numbers. Thread-safe: pure.
#pragma once

#include <charconv>
#include <optional>
#include <string_view>
#include <system_error>

namespace kimberlite {

/// Returns nullopt unless all of the text is a decimal number that fits into `Integer`. Accepts leading zeros, and a
/// minus sign if the type is signed, but no plus sign and no spaces.
template <typename Integer>
std::optional<Integer> parse_whole_number(std::string_view text) {
  Integer number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  return error == std::errc() && end == text.data() + text.size() ? std::optional(number) : std::nullopt;
}

}  // namespace kimberlite
