// The headings by which an import recognizes the workbook of certificates that a node writes. That workbook lists
// exports and imports together with their declared figures, so it is never a register of receipts. Thread-safe:
// constants.
#pragma once

#include <string_view>

namespace kimberlite::registers {

/// The column with the code of the exporting participant.
inline constexpr std::string_view kExportedByHeading = "Exported by (ledger)";
/// The column that is empty unless an importer entered the certificate from paper.
inline constexpr std::string_view kRecordIdHeading = "Recorded as (ledger)";
/// The column that is empty unless the certificate replaces a lost one.
inline constexpr std::string_view kReplacesHeading = "Replaces (ledger)";
/// The column that is empty if the reader may not see the price.
inline constexpr std::string_view kValueHeading = "Value in US dollars";

}  // namespace kimberlite::registers
