// The `simulation` program: runs seeds of the deterministic consensus simulation. Prints each failing seed with the
// command that replays it, and ends with a table of the injected faults. Does not cover real signatures, sockets and
// disks (see tests/unit and tests/cluster), or ledger rules and membership changes (see whole_node/).
#include "tests/simulation/program.h"
#include "tests/simulation/replicas/checks.h"
#include "tests/simulation/run.h"

int main(int argc, char** argv) {
  using namespace kimberlite::simulation;
  return run_program({.name = "simulation",
                      .description = "Deterministic simulation of consensus under faults.",
                      .replicas = "Number of validators; 0 lets the seed choose from 1 to 85, usually a small number",
                      .run_seed =
                          [](std::uint64_t seed, std::size_t replicas, const World::TraceSink& trace) {
                            return run({.seed = seed, .replicas = replicas, .trace = trace});
                          },
                      .draw_replicas = draw_replicas,
                      .checks = checks()},
                     argc, argv);
}
