// Follows a certificate's goods forward through all re-exports. A re-export that mixes them with other goods passes
// them on in proportion to weight. Thread-safe, except for the source argument.
#pragma once

#include <cstdint>
#include <vector>

#include "node/custody/ancestry.h"

namespace kimberlite::custody {

struct Reexports {
  /// The first step is the traced certificate or its last replacement. A step's draws are only those on other steps.
  std::vector<Step> steps;
  /// For each step, its `drawn_centicarats` minus the draws on it. It is 0 if all of its re-exports are listed.
  std::vector<std::int64_t> unlisted_centicarats;
};

/// Returns the step at which the re-exports start: the traced certificate, or its last replacement that can be read.
const Step& current_certificate(const Ancestry& ancestry);

/// Reads the re-exports of the first certificate in `ancestry`. Fails with the source's errors, or with
/// impossible_chain().
Result<Reexports> read_reexports(RecordSource& source, const Ancestry& ancestry, const ChainLimits& limits = {});

}  // namespace kimberlite::custody
