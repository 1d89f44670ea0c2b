// Reads the resources that a network has consumed from its nodes' metrics and from /proc. Subtract two readings to get
// the cost of an interval. Not thread-safe.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "tests/cluster/harness/daemon_network.h"

namespace kimberlite::bench {

/// Totals over several nodes, since each node started.
struct Costs {
  double synced_writes{};
  double disk_bytes{};
  double processor_us{};                       ///< User and kernel CPU time of all threads.
  std::map<std::string, double> by_thread_us;  ///< CPU time by thread role.
  double messages{};                           ///< Peer messages, counted at the receiver.
  double peer_bytes{};
  double signatures_made{};      ///< Signatures on votes and checkpoints.
  double signatures_verified{};  ///< Signatures verified in peer messages.
  double views{};                ///< The highest view of any node.

  friend Costs operator-(const Costs& after, const Costs& before);
};

/// Returns the costs of the running nodes among `codes`, or among all nodes if `codes` is empty.
Costs costs_of(cluster::DaemonNetwork& network, const std::vector<std::string>& codes = {});
/// Lists the CPU time of each thread role in microseconds per event, largest first.
std::string describe_threads(const Costs& spent, double events);
/// Returns the mean resident memory of the nodes, in MiB. REQUIRES: all nodes are running.
double mean_memory_mib(const cluster::DaemonNetwork& network);

}  // namespace kimberlite::bench
