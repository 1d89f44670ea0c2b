// Decodes the escapes of URIs, such as "%40". Thread-safe.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "proto/base/encoding.h"

namespace kimberlite {

/// Returns `text` with its escapes decoded. An escape stays unchanged if it is malformed, or if `is_wanted` is given
/// and rejects its byte.
inline std::string percent_decoded(std::string_view text, bool (*is_wanted)(char) = nullptr) {
  constexpr std::size_t kEscapeLength = 3;
  std::string decoded;
  while (!text.empty()) {
    const bool is_escape = text.starts_with('%') && text.size() >= kEscapeLength;
    const auto byte = is_escape ? from_hex(text.substr(1, 2)) : std::nullopt;
    const bool decodes = byte && (is_wanted == nullptr || is_wanted(byte->front()));
    decoded += decodes ? byte->front() : text.front();
    text.remove_prefix(decodes ? kEscapeLength : 1);
  }
  return decoded;
}

}  // namespace kimberlite
