// The result of `kimberlite import --check`, from a dry run or from offline checks. Thread-safe: plain values.
#pragma once

#include <boost/json.hpp>
#include <cstdint>
#include <optional>
#include <ostream>
#include <string>
#include <vector>

#include "cli/import/connecting/history_report.h"
#include "cli/import/import_file.h"
#include "cli/import/import_options.h"
#include "cli/import/import_report.h"
#include "cli/import/review/signing_review.h"
#include "cli/signing/signers.h"

namespace kimberlite::cli {

struct ImportCheck {
  std::uint64_t can_be_sent = 0;      ///< lines without a fault
  std::uint64_t on_ledger = 0;        ///< those of them that the ledger already has
  std::uint64_t left_out = 0;         ///< skipped lines; see ImportReport::left_out
  std::uint64_t time_mismatches = 0;  ///< see ImportReport::time_mismatches
  std::uint64_t record_only = 0;      ///< faulty rows whose printed certificate would still be recorded
  std::vector<LineResult> faults;
  ImportAdvice advice;
  HistoryReport history = {};
  std::optional<ConfidentialCounts> confidential = {};
  SigningReview review = SigningReview();  ///< part of to_json(), but not of print()

  [[nodiscard]] boost::json::object to_json() const;
  void print(std::ostream& out) const;
};

/// Converts the report of a dry-run import to the result of --check.
ImportCheck summarize_dry_run(ImportReport report);
/// Checks each line's format without contacting a node. If `signers` is not null, also checks that the signing key
/// exists.
ImportCheck check_lines_offline(const ImportFile& file, const ImportOptions& options, Signers* signers);

}  // namespace kimberlite::cli
