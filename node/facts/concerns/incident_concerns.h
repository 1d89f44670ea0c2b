// Finds the concerns that reports of duplicate and false certificates cause. Thread-safe if the state reader is.
#pragma once

#include <string>

#include "kimberlite/v1/state.pb.h"
#include "node/facts/concerns/finding.h"
#include "proto/state/state_reader.h"

namespace kimberlite::facts {

/// Appends a concern if a report of a duplicate is open, for the certificate or for a lost one that it replaces.
void find_duplicate_reports(const StateReader& state, const v1::CertificateRecord& certificate, Findings& findings);

/// Appends a concern if a report about this printed number is open. It is only a check, because any participant can
/// report a number before its exporter has used it.
void find_number_reports(const StateReader& state, const std::string& number, Findings& findings);

}  // namespace kimberlite::facts
