// Writes the rows that failed in an import to a new file, each with its error. The user corrects that file and imports
// it. Thread-safe: pure.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "node/registers/import_file.h"

namespace kimberlite::registers {

/// Error texts by line number in the imported file, as in ImportLine::number.
using Problems = std::map<std::uint64_t, std::string>;

/// Returns the text of the new file: NDJSON if the input was NDJSON, and CSV otherwise. Each row means what it
/// meant in the original. A cell whose meaning was unclear begins with "? ". `file` must be the result of
/// read_import for the same bytes and options.
std::string failed_rows(std::string_view bytes, const ReadingOptions& options, const ImportFile& file,
                        Problems by_line);

}  // namespace kimberlite::registers
