// Prints how a spreadsheet was interpreted, for the user to review before anything is signed. Thread-safe: pure.
#pragma once

#include <filesystem>
#include <ostream>

#include "node/registers/reading.h"

namespace kimberlite::cli {

/// Prints the field to which each column is mapped, with an example cell.
void print_columns(const registers::SheetReading& reading, std::ostream& out);
/// Prints the event, the number of rows and their totals, and everything that is joined or not imported.
void print_summary(const registers::SheetReading& reading, std::ostream& out);
/// Prints the open questions. The user answers them by editing the column mapping in `file`.
void print_questions(const registers::SheetReading& reading, const std::filesystem::path& file, std::ostream& out);

}  // namespace kimberlite::cli
