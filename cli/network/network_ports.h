// Finds free ports for a new network on this machine. Thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <iosfwd>

#include "proto/base/error.h"

namespace kimberlite::cli {

/// Start of Linux's ephemeral port range. An outgoing connection could take such a port before a node listens on it.
inline constexpr std::uint16_t kOutgoingPortsFrom = 32'768;

/// Checks that all ports for this many nodes are free. Fails with BAD_REQUEST, naming a port that is in use or out of
/// range.
Result<void> check_ports(std::size_t nodes, std::uint16_t base_port);

/// Returns the lowest base port, starting at 7100, for which all of the network's ports are free and below
/// kOutgoingPortsFrom. Fails with BAD_REQUEST if there is none.
Result<std::uint16_t> free_base_port(std::size_t nodes);

/// Prints a warning to `err` if the range of ports from `base_port` reaches kOutgoingPortsFrom.
void warn_about_outgoing_ports(std::uint16_t base_port, std::ostream& err);

}  // namespace kimberlite::cli
