// Describes a verified proof of one record, as text for printing and as JSON. Thread-safe, except for the arguments.
#pragma once

#include <boost/json/object.hpp>
#include <ostream>

#include "cli/event/value_display.h"
#include "cli/proofs/log_comparison.h"
#include "cli/proofs/verified_file.h"

namespace kimberlite::cli {

/// `values` opens confidential values. REQUIRES: the comparison does not reject the file.
void print_proof_summary(std::ostream& out, const VerifiedFile& file, const LogComparison& comparison,
                         ValueDisplay& values);
boost::json::object proof_summary_to_json(const VerifiedFile& file, const LogComparison& comparison,
                                          ValueDisplay& values);

}  // namespace kimberlite::cli
