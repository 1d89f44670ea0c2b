// Reads the kernel's traffic counters of a TCP socket. Linux only. Thread-safe.
#pragma once

#include <cstdint>

namespace kimberlite::chaos {

/// The size of a packet's Ethernet, IPv4 and TCP headers, with TCP timestamps, in bytes.
inline constexpr std::uint64_t kPacketHeaderBytes = 66;

/// Returns the bytes that the socket has received, including the headers of all packets. Acknowledgements and
/// keepalives therefore count. Returns 0 if the descriptor is not an open TCP socket.
std::uint64_t received_wire_bytes(int descriptor);

}  // namespace kimberlite::chaos
