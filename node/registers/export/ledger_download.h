// Reads the workbook of certificates that a node writes, when it is imported again. That workbook lists exports and
// imports together with their declared figures, so it is never a register of receipts. Thread-safe: pure.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "node/registers/grid.h"

namespace kimberlite::registers {

/// The column with the code of the exporting participant.
inline constexpr std::string_view kExportedByHeading = "Exported by (ledger)";
/// The column that is empty unless an importer entered the certificate from paper.
inline constexpr std::string_view kRecordIdHeading = "Recorded as (ledger)";
/// The column that is empty unless the certificate replaces a lost one.
inline constexpr std::string_view kReplacesHeading = "Replaces (ledger)";
/// The column that is empty if the reader may not see the price.
inline constexpr std::string_view kValueHeading = "Value in US dollars";

/// Finds the rows of a downloaded workbook that no `cert.issue` of the importing office stands for.
class DownloadedRows {
 public:
  /// `party` is the office's participant, or empty if it is unknown.
  DownloadedRows(const std::vector<std::string>& headings, std::string party);

  /// Returns true for another participant's certificate, one that was recorded from paper, a replacement, and one
  /// whose price the download withheld. Returns false for all rows of other tables.
  [[nodiscard]] bool is_for_information(const Row& row) const;

 private:
  std::string party_;
  std::size_t exporter_;
  std::size_t record_id_;
  std::size_t replaces_;
  std::size_t value_;
};

}  // namespace kimberlite::registers
