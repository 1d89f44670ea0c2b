// Describes what a comparison with the log has shown, or that there was none. Thread-safe: pure.
#pragma once

#include <boost/json/object.hpp>
#include <ostream>
#include <set>
#include <string>
#include <string_view>

#include "cli/proofs/log_comparison.h"
#include "node/facts/verdicts/printed_certificate.h"
#include "proto/base/types.h"

namespace kimberlite::cli {

/// Returns "Signed by the validators of epoch N; not compared with the current log." REQUIRES: `epochs` is not empty.
std::string describe_uncompared(const std::set<Epoch>& epochs);

/// Prints the result and an empty line. For an outdated file, that includes the current verdict, and the caller must
/// not print the file's own. `epoch` is the file's. REQUIRES: the comparison does not reject the file.
void print_comparison(std::ostream& out, const LogComparison& comparison, Epoch epoch);

/// Prints what the node's check adds to the verdict `proven`, and then that verdict, unless the node's is worse. A
/// valid certificate is called genuine only if `qualifier` is empty.
void print_compared_verdict(std::ostream& out, const LogComparison& comparison, facts::CertificateAssessment proven,
                            std::string_view qualifier);

/// Returns the value of the key "paper". It has the concerns of `proven`, but the node's verdict if that is worse.
boost::json::object compared_verdict_to_json(const LogComparison& comparison, facts::CertificateAssessment proven);

/// Returns the value of the key "comparison", which deploy/manual/guides/auditors.md specifies.
boost::json::object comparison_to_json(const LogComparison& comparison);

/// Returns the value of the key "paper" for an outdated file.
boost::json::object outdated_verdict_to_json();

}  // namespace kimberlite::cli
