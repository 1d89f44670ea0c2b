// Wraps the lines of help texts. It is apart from help_format.h, because the option parser is slow to compile.
// Thread-safe.
#pragma once

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>

namespace kimberlite {

inline constexpr std::size_t kHelpColumns = 80;

/// Wraps `text`, which starts at `column`, and indents the continuation lines by `indent`. A line can break after any
/// character of `breaks`.
inline std::string wrap_help(std::string_view text, std::size_t column, std::size_t indent,
                             std::string_view breaks = " \n") {
  std::string lines;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find_first_of(breaks), text.size() - 1) + 1;
    const std::string_view piece = text.substr(0, end);
    text.remove_prefix(end);
    if (column + piece.size() - (piece.ends_with(' ') ? 1 : 0) > kHelpColumns && column > indent) {
      while (lines.ends_with(' ')) lines.pop_back();
      lines.append("\n").append(indent, ' ');
      column = indent;
    }
    lines += piece;
    column = piece.ends_with('\n') ? 0 : column + piece.size();
  }
  return lines;
}

}  // namespace kimberlite
