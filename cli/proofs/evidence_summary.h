// Describes a verified evidence file, as text for printing and as JSON. Thread-safe: pure functions.
#pragma once

#include <boost/json/object.hpp>
#include <ostream>
#include <string_view>

#include "cli/proofs/log_comparison.h"
#include "node/custody/evidence.h"

namespace kimberlite::cli {

/// `trusted_by` names what the network's fingerprint was compared with. It is empty if the user has given nothing.
/// REQUIRES: the comparison does not reject the file.
void print_evidence_summary(std::ostream& out, const custody::VerifiedEvidence& evidence, std::string_view trusted_by,
                            const LogComparison& comparison);
boost::json::object evidence_to_json(const custody::VerifiedEvidence& evidence, std::string_view trusted_by,
                                     const LogComparison& comparison);

}  // namespace kimberlite::cli
