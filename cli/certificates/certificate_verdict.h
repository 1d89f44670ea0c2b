// Formats the verdict on a printed certificate as text or JSON. Thread-safe: pure.
#pragma once

#include <boost/json/object.hpp>
#include <iosfwd>
#include <string>
#include <string_view>

#include "node/facts/verdicts/printed_certificate.h"

namespace kimberlite::cli {

/// Returns a line, without its line feed, that gives the issuing authority's contact, or "" if none is published.
std::string describe_issuer_contact(const facts::CertificateAssessment& assessment);

/// Prints one line for each concern, and one for what was not checked.
void print_concerns(std::ostream& out, const facts::Concerns& concerns);

/// Prints one line with the headline, its explanation and the instruction for the officer, then the concerns and the
/// published contacts. For a confirmed import, two more lines address the holder of a receipt.
/// Give a `qualifier` for a file that may be forged or outdated. A valid certificate is then not called genuine, but
/// "VALID" followed by the qualifier.
void print_verdict(std::ostream& out, const facts::CertificateAssessment& assessment, std::string_view qualifier = "");

/// Returns an object with the keys "verdict", "headline", "title", "text", "order", "concerns" and "unchecked", with
/// the same values as /v1/check. The keys "issuer" and "call" hold the contacts, if they are published. An amended
/// certificate has its "revision", and "copy" is the verdict on a stated revision.
boost::json::object to_json(const facts::CertificateAssessment& assessment);

}  // namespace kimberlite::cli
