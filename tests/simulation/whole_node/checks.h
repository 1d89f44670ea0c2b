// Self-checks of the simulation, and checks of properties that need dedicated runs. Not thread-safe.
#pragma once

#include <cstdint>

#include "tests/simulation/program.h"

namespace kimberlite::whole_node {

/// Returns the checks that --check can select:
/// - determinism: the same seed gives the same trace, and different seeds give different traces.
/// - canary: every deliberately broken network is caught violating the expected property.
/// - credulous: a node that skips verifying log ranges halts itself.
/// - evidence: honest nodes keep evidence against validators that vote twice.
/// - join: a node that is many epochs behind reaches the tip of an idle network.
/// - judge: the oracle reports each violation that it can detect.
/// - quiet: a fault-free network is idle between events, and each node signs its whole log.
/// - recovery: disaster recovery works at each size, and loses a block with too few statements.
/// - thin: clients that flood a network with thin links neither stop it nor delay other users for long.
/// - wipe: a node that is wiped or restored in a later epoch retires its key.
/// - words: the trace can describe any malformed frame.
const simulation::Checks& checks();

/// Runs the "thin" check (thin_links.cc).
bool check_thin_links(std::uint64_t first_seed);
/// Runs the "judge" check (oracle_check.cc).
bool check_oracle(std::uint64_t first_seed);
/// Runs the "join" check (idle_join.cc).
bool check_idle_join(std::uint64_t first_seed);
/// Runs the "wipe" check (lost_votes.cc).
bool check_lost_votes(std::uint64_t first_seed);

}  // namespace kimberlite::whole_node
