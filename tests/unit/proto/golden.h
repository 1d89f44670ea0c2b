// Computes the protocol's golden vectors: a fixed input and the expected bytes for each rule. An independent program
// checks the same file (tests/data/vectors/check.py).
#pragma once

#include <string>

namespace kimberlite::test {

/// Returns the content of tests/data/vectors/golden.txt as this build computes it.
std::string golden_vectors();

}  // namespace kimberlite::test
