// Lays out a review of the events to sign for a terminal. Thread-safe: pure.
#pragma once

#include <ostream>

#include "cli/import/review/signing_review.h"

namespace kimberlite::cli {

/// Prints one section for each kind of event: first the values that all its rows share, and then tables of the others.
/// A legend explains the marks that occur. Users' text is escaped, and never shortened.
void print_signing_review(const SigningReview& review, std::ostream& out);

}  // namespace kimberlite::cli
