// Validates a genesis document, and reports all errors at once. Thread-safe.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace kimberlite {

namespace v1 {
class Genesis;
}

namespace internal {

/// One validation error, with a path such as "participants[3].root_key".
struct GenesisFault {
  std::string path;
  std::string what;
};

/// The maximum number of errors that are listed. Further errors are only counted.
inline constexpr std::size_t kGenesisFaultsMax = 100;

/// Returns all errors in document order, or an empty list if the document is valid. REQUIRES: defaults have been filled
/// in.
std::vector<GenesisFault> check_genesis(const v1::Genesis& genesis);
/// Like check_genesis, but checks only what an offer contains: participants, prefixes and lots.
std::vector<GenesisFault> check_genesis_part(const v1::Genesis& part);

}  // namespace internal
}  // namespace kimberlite
