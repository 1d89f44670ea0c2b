// Changes files in the ways that e-mail programs, editors and Windows shells do. Thread-safe: pure.
#pragma once

#include <absl/strings/str_replace.h>

#include <map>
#include <string>
#include <string_view>

#include "proto/base/utf8.h"

namespace kimberlite::test {

inline std::string with_line_ends(std::string_view text, std::string_view line_end) {
  return absl::StrReplaceAll(std::string(text), {{"\n", std::string(line_end)}});
}

/// Returns the text in UTF-16 with a byte order mark. REQUIRES: `text` is UTF-8, and has no code point above U+FFFF.
inline std::string in_utf16(std::string_view text, bool big_endian = false) {
  std::string bytes = big_endian ? "\xFE\xFF" : "\xFF\xFE";
  while (!text.empty()) {
    const CodePoint next = first_code_point(text);
    text.remove_prefix(next.bytes);
    bytes.push_back(static_cast<char>(next.value >> (big_endian ? 8 : 0)));
    bytes.push_back(static_cast<char>(next.value >> (big_endian ? 0 : 8)));
  }
  return bytes;
}

/// Returns changed copies of a text by name. REQUIRES: as in_utf16, and `text` ends with a newline.
inline std::map<std::string, std::string> changed_copies(const std::string& text) {
  return {{"CR LF", with_line_ends(text, "\r\n")},
          {"CR", with_line_ends(text, "\r")},
          {"CR CR LF", with_line_ends(text, "\r\r\n")},
          {"no final newline", text.substr(0, text.size() - 1)},
          {"outer blank lines", "\r\n \n" + text + "\n\t\r\n"},
          {"trailing spaces", with_line_ends(text, " \t\n")},
          {"UTF-8 mark", "\xEF\xBB\xBF" + text},
          {"UTF-16 LE", in_utf16(with_line_ends(text, "\r\n"))},
          {"UTF-16 BE", in_utf16(text, true)}};
}

}  // namespace kimberlite::test
