// Prints corrections, and the commands that finish them. All text from the ledger is escaped. Thread-safe: pure.
#pragma once

#include <cstdint>
#include <ostream>
#include <string>

#include "kimberlite/v1/corrections.pb.h"
#include "node/prepare/corrections/review.h"
#include "proto/base/explanation.h"

namespace kimberlite::cli {

/// Prints who corrects what and why, and the details before and after.
void print_correction(std::ostream& out, const v1::CorrectionRecord& correction);
/// Returns lines that say whether the correction has taken effect, or who must sign it with which command.
std::string correction_status(const v1::CorrectionRecord& correction);
/// Returns what signing would do, for the result of a dry run.
std::string correction_forecast(const v1::CorrectionRecord& correction);
/// Prints each correction with its status after an empty line.
void print_corrections(std::ostream& out, const prepare::CorrectionHistory& history);

/// Returns the commands that correct a mistake under a rules version without corrections.
Explanation remedies_without_corrections(std::uint32_t rules_version);
/// Replaces the events and fields that a refusal names as its remedy with their commands and options.
std::string with_commands(std::string message);

}  // namespace kimberlite::cli
