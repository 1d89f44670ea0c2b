// Decodes the bytes of a text file to UTF-8. Thread-safe: pure.
#pragma once

#include <string>
#include <string_view>

#include "proto/base/error.h"

namespace kimberlite::registers {

/// Returns the text in UTF-8, without a byte order mark, and with LF or CR LF line endings.
///
/// `encoding` is the encoding of the bytes, such as windows-1252. If it is empty, UTF-16 is detected and all other
/// bytes are passed through unchanged, so the caller must check them for invalid UTF-8. `name` is the file name, and
/// may be empty.
///
/// Fails with BAD_REQUEST if the file is a workbook or another unsupported type, if the encoding is unknown, or if the
/// bytes are not valid in it.
Result<std::string> text_of_file(std::string_view bytes, const std::string& encoding, std::string_view name = {});

/// Removes the first line from `text`, and returns it without its line feed.
std::string_view take_line(std::string_view& text);

}  // namespace kimberlite::registers
