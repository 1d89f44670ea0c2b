// Prints how a register (an office's spreadsheet of certificates) was interpreted, for the user to review before
// anything is signed. Thread-safe: pure.
#pragma once

#include <filesystem>
#include <ostream>

#include "cli/import/import_file.h"

namespace kimberlite::cli {

/// Prints the field to which each column is mapped, with an example cell.
void print_columns(const registers::RegisterReading& reading, std::ostream& out);
/// Prints the certificate count and totals, the skipped rows, and warnings such as an unusual price per carat.
void print_totals(const ImportFile& file, std::ostream& out);
/// Prints the ambiguities in the register. The user must resolve them by editing the column mapping in `file`.
void print_questions(const registers::RegisterReading& reading, const std::filesystem::path& file, std::ostream& out);

}  // namespace kimberlite::cli
