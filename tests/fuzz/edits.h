// Applies fuzzer-chosen edits to a valid value. Far more inputs then get past the parser and reach the later checks.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

namespace kimberlite::fuzz {

/// Reads the input as triples (offset high byte, offset low byte, value to xor) and applies them to `bytes`. Offsets
/// wrap around, and leftover input is ignored.
inline std::string apply_edits(std::string bytes, const std::uint8_t* data, std::size_t size) {
  for (; size >= 3 && !bytes.empty(); data += 3, size -= 3) {
    char& target = bytes[(std::size_t{data[0]} << 8 | data[1]) % bytes.size()];
    target = static_cast<char>(target ^ data[2]);
  }
  return bytes;
}

/// Returns the input as a string.
inline std::string text_of(const std::uint8_t* data, std::size_t size) {
  return {reinterpret_cast<const char*>(data), size};
}

}  // namespace kimberlite::fuzz
