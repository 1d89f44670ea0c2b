// Derives the steps of a certificate, which are the entries that a correction can undo, from its history. This works
// for histories of every rules version. Thread-safe: pure.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/state.pb.h"

namespace kimberlite::ledger {

struct CertificateStep {
  v1::StepKind kind{};
  /// The line that entered the step, which states who did so and when.
  v1::HistoryLine entry;
  /// The positions of all its lines in the history. An acknowledgement that a replacement inherited has none.
  std::vector<int> lines;
};

/// Returns the steps that stand, oldest first. The issue, the recording and an expert's decision are not steps.
std::vector<CertificateStep> steps_of(const v1::CertificateRecord& certificate);
/// Returns the step that an event enters or adds to, or STEP_KIND_UNSPECIFIED.
v1::StepKind step_entered_by(std::string_view event_name);
/// Returns the name of a step as users type it, such as "refusal".
std::string step_label(v1::StepKind kind);

/// Returns true if the line is a hold that states a weight, a number of parcels or the condition of the seals.
bool has_measurement(const v1::HistoryLine& line);

}  // namespace kimberlite::ledger
