// Self-tests of the simulation, and checks of properties that need dedicated runs. Not thread-safe.
#pragma once

#include "tests/simulation/program.h"

namespace kimberlite::simulation {

/// Returns the checks by name:
/// - determinism: the same seed gives the same trace, and different seeds give different traces.
/// - crash-points: the cluster recovers from a crash at every point in the life of a block.
/// - canary: each deliberately broken cluster violates the expected property.
/// - quiet: a fault-free cluster is silent before the first event and after the last.
/// - evidence: evidence names an equivocating leader and no other validator.
/// - silent-leader: a dead validator causes a timeout only in its first turn.
/// - idle-leader: a validator that votes but never proposes causes timeouts less and less often.
/// - drought: the cluster recovers from a power cut after a long run of views without proposals (drought.h).
const Checks& checks();

}  // namespace kimberlite::simulation
