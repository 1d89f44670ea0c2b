// The "drought" check. Votes are delivered but proposals are lost, for so many views that every journal overwrites its
// records of the first of them. Then all nodes lose power. The next leader still needs the nullification of each of
// those views (rule 18). Not thread-safe.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace kimberlite::simulation {

struct DroughtResult {
  std::optional<std::string> violation;
  std::uint64_t views{};  ///< views that passed without a certified block
};

/// Runs the check on four replicas. `keeps_certificates` selects whether their runtime obeys Actions::keep.
DroughtResult run_drought(std::uint64_t seed, bool keeps_certificates);

}  // namespace kimberlite::simulation
