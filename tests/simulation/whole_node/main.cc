// node_simulation: runs seeded simulations of whole nodes in one process, on one thread, in virtual time. It prints the
// command that reproduces a failing seed, and ends with a table of the injected faults. Not covered: TLS, sockets, the
// API, races between threads (see tests/unit and tests/cluster), and disks that return errors.
#include "node/runtime/platform/log.h"
#include "proto/crypto/frequent_signer.h"
#include "tests/simulation/program.h"
#include "tests/simulation/whole_node/checks.h"
#include "tests/simulation/whole_node/run.h"

int main(int argc, char** argv) {
  using namespace kimberlite;
  // The fast signature check would bypass the cache in wrappers/signatures.cc, which is faster still.
  frequent_signers().set_libsodium_only(true);
  return simulation::run_program(
      {.name = "node_simulation",
       .description = "Deterministic simulation of whole nodes under faults.",
       .replicas =
           "Number of initial validators, at least 2; 0 lets the seed choose from 2 to 85, usually a small number",
       .run_seed =
           [](std::uint64_t seed, std::size_t replicas, const simulation::World::TraceSink& trace) {
             return whole_node::run({.seed = seed, .replicas = replicas, .trace = trace});
           },
       .draw_replicas = whole_node::draw_replicas,
       .checks = whole_node::checks()},
      argc, argv, [](bool traced) { runtime::configure_log(traced ? "info" : "off", "text"); });
}
