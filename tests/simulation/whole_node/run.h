// One seeded run of whole nodes. A safety phase injects faults of all kinds (tests/simulation/chaos.h). In the
// following liveness phase, the network is timely and at most f validators stay down. All submitted events must then
// become final (L1), and the network must go idle (Q1), wake for a new event, and go idle again. Not thread-safe.
#pragma once

#include <cstdint>

#include "tests/simulation/run.h"
#include "tests/simulation/whole_node/node.h"

namespace kimberlite::whole_node {

struct RunOptions {
  std::uint64_t seed{};
  std::size_t replicas{4};  ///< Validators at genesis, or simulation::kAnyReplicas.
  Broken broken{Broken::kNothing};
  bool calm{};      ///< Inject no faults.
  bool disaster{};  ///< Force a disaster recovery, regardless of the seed.
  simulation::World::TraceSink trace;
};

/// Returns the number of validators that the seed chooses for kAnyReplicas: 2 to 85, favouring small networks.
std::size_t draw_replicas(std::uint64_t seed);

simulation::RunResult run(const RunOptions& options);

}  // namespace kimberlite::whole_node
