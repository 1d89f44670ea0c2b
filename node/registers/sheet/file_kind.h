// Recognizes file types that users mistake for a register, such as PDFs, scans and old Excel formats. Thread-safe:
// pure.
#pragma once

#include <optional>
#include <string_view>

#include "proto/base/error.h"

namespace kimberlite::registers {

/// If the file has a known unsupported type, returns a BAD_REQUEST error that names the type and the fix. Returns
/// nullopt if the file may be text or a ZIP archive, which read_workbook examines further. `name` is the file name, and
/// may be empty.
std::optional<Error> unsupported_file_error(std::string_view bytes, std::string_view name);

}  // namespace kimberlite::registers
