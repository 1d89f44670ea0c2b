// Undoes the changes that e-mail programs, editors and Windows shells make to text files. Use it only for files that
// people handle: data from the network and the ledger is parsed strictly. Thread-safe: pure.
//
// Each function allocates its result once and makes no other copy, so that a caller can wipe a secret.
#pragma once

#include <string>
#include <string_view>

namespace kimberlite {

/// Returns true if the bytes begin with a UTF-16 byte order mark, in either byte order.
bool is_marked_utf16(std::string_view bytes);

/// Returns the text in UTF-8, without a byte order mark, and with LF for every CR LF, CR CR LF or single CR. Line
/// numbers stay the same. Converts UTF-16 that has a byte order mark, with U+FFFD for invalid code units. All other
/// bytes are passed through, so the result may be invalid UTF-8.
std::string decode_text_file(std::string_view bytes);

/// Like decode_text_file, but also removes spaces and tabs at the end of each line, and blank lines before and after
/// the text. The result is empty or ends with exactly one LF.
std::string normalize_text_file(std::string_view bytes);

}  // namespace kimberlite
