// Interprets the columns `expect` and `reason`, with which a test file states a line's result. They never take a line
// that the rules would accept past a guard. Thread-safe: pure functions.
#pragma once

#include <string>

#include "cli/import/import_report.h"
#include "kimberlite/v1/event.pb.h"
#include "node/registers/import_line.h"
#include "proto/base/reason.h"

namespace kimberlite::cli {

/// Returns true if a refusal is the line's final result, so that it is neither retried nor looked up on the ledger.
inline bool expects_refusal(const registers::ImportLine& line) {
  return line.expect == "refused";
}

/// Returns true if the line is skipped when its event is unknown or its key is missing, because it may be meant for
/// another release or party.
inline bool may_be_skipped(const registers::ImportLine& line) {
  return !line.expect.empty();
}

/// Returns true if the acknowledgement before the line's receipt reports intact seals. No row states anything about
/// them, but a test file plays the trader too.
inline bool plays_trader(const registers::ImportLine& line) {
  return !line.expect.empty();
}

/// Returns the value of LineResult::expected.
inline std::string expected_text(const registers::ImportLine& line) {
  if (!expects_refusal(line)) return "accepted";
  return line.reason.empty() ? "refused" : "refused " + line.reason;
}

inline bool differs_from_expected(const registers::ImportLine& line, const LineResult& result) {
  if (result.outcome == LineOutcome::kNotUnderstood || result.outcome == LineOutcome::kNoKey)
    return !may_be_skipped(line);
  if (result.outcome == LineOutcome::kHeld || result.outcome == LineOutcome::kStopped) return true;
  const bool refused = result.outcome == LineOutcome::kRefused;
  return refused != expects_refusal(line) || (refused && !line.reason.empty() && line.reason != result.reason);
}

/// Lets a receipt get its expected refusal without the trader's acknowledgement, which would put the goods on hold.
inline void waive_acknowledgement(const registers::ImportLine& line, v1::ReceiptConfirm& receipt) {
  if (line.reason != reason_name(Reason::ACKNOWLEDGEMENT_MISSING))
    receipt.set_cause("refused before the importer was asked");
}

}  // namespace kimberlite::cli
