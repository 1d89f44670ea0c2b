// Makes the oracle's random histories. Not thread-safe.
#pragma once

#include <cstdint>

#include "tests/unit/repairability/offices.h"

namespace kimberlite::oracle {

/// Returns a story of the repairability tests and its repair. Honest offices agree in the end, so it continues with
/// trade on which they do not: the random steps of troubles.txt, over two quarters and a change of the tolerance.
/// The seed also chooses the mistake, the rules version, and whether values are confidential.
repairability::Offices seeded_history(std::uint64_t seed);

}  // namespace kimberlite::oracle
