// Routes a benchmark's connections through a relay, which gives them a delay and a bandwidth. The functions throw
// std::runtime_error if the relay cannot listen. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "tests/cluster/chaos/links/tcp_relay.h"
#include "tests/cluster/harness/daemon_network.h"

namespace kimberlite::bench {

/// The bytes per second of a link with 1 kbit/s.
inline constexpr std::int64_t kBytesPerKilobit = 125;

/// Sets the delay in both directions between two of the relay's nodes.
void set_round_trip(chaos::TcpRelay& relay, std::size_t one, std::size_t other, std::int64_t round_trip_ms);

/// Returns the address, as host:port, at which node `from` reaches the address `target` of node `to`.
std::string relayed_address(chaos::TcpRelay& relay, std::size_t from, std::size_t to, const std::string& target);

/// Returns the one-way delay between two nodes in milliseconds, or nullopt if they connect without the relay.
using PeerDelay = std::function<std::optional<std::int64_t>(std::size_t from, std::size_t to)>;
/// Routes the connections between the network's nodes, which the relay numbers in the order of codes(). Raises this
/// process's limit on open files. REQUIRES: as DaemonNetwork::set_peers().
void relay_peers(const cluster::DaemonNetwork& network, chaos::TcpRelay& relay, const PeerDelay& delay_ms);

}  // namespace kimberlite::bench
