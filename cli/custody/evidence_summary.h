// Describes a verified evidence file, as text for printing and as JSON. Thread-safe: pure functions.
#pragma once

#include <boost/json/object.hpp>
#include <ostream>
#include <string_view>

#include "node/custody/evidence.h"

namespace kimberlite::cli {

/// `trusted_by` names what the network's fingerprint was compared with. It is empty if the user has given nothing.
void print_evidence_summary(std::ostream& out, const custody::VerifiedEvidence& evidence, std::string_view trusted_by);
boost::json::object evidence_to_json(const custody::VerifiedEvidence& evidence, std::string_view trusted_by);

}  // namespace kimberlite::cli
