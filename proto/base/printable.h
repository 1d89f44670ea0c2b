// Makes untrusted text safe to show in a terminal, a log or a message. Characters that move the cursor, hide text or
// begin a new line are escaped, so the text cannot imitate this program's own output. The result is always UTF-8.
// Thread-safe: pure.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace kimberlite {

/// Escapes control characters (C0, DEL, C1), line and paragraph separators, bidirectional marks (Unicode UAX 9) and the
/// byte order mark, in the form "\u001B". Bytes that are not UTF-8 are escaped in the same way, by their value.
std::string printable(std::string_view text);
/// Like printable, but keeps line feeds.
std::string printable_lines(std::string_view text);
/// Returns true if a reader can see every character. Returns false if `printable` would escape a character, if a
/// character is invisible, if the text is only spaces, or if a letter has too many combining marks. Empty text passes.
/// Zero-width joiners are allowed, because Persian and Hindi need them.
bool is_fully_visible(std::string_view text);
/// Returns the longest prefix of at most `bytes_max` bytes that does not split a UTF-8 character.
std::string_view utf8_prefix(std::string_view text, std::size_t bytes_max);

}  // namespace kimberlite
