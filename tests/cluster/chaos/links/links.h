// The interface for injecting faults into each direction of a link between nodes: partitions, delay, loss and
// corruption. It has two implementations: an unprivileged TCP relay on loopback (tcp_relay.h), and an IP packet switch
// between network namespaces (packet_switch.h).
#pragma once

#include <cstddef>
#include <cstdint>

namespace kimberlite::chaos {

/// The faults applied to traffic from one node to another. The default is a healthy link.
struct LinkRule {
  bool cut{};                      ///< Deliver nothing.
  std::int64_t delay_ms{};         ///< Fixed delay.
  std::int64_t jitter_ms{};        ///< Maximum random extra delay. It can reorder packets.
  std::int64_t bytes_per_s{};      ///< Bandwidth limit. 0 means unlimited.
  std::uint32_t loss_percent{};    ///< Probability of dropping a packet. Packet switch only.
  std::uint32_t twice_percent{};   ///< Probability of duplicating a packet. Packet switch only.
  std::uint32_t garble_percent{};  ///< Probability of flipping one bit in a packet or stream chunk.
};

class Links {
 public:
  virtual ~Links() = default;
  /// Sets the rule for one direction. Thread-safe. REQUIRES: `from` and `to` are different nodes of the network.
  virtual void set(std::size_t from, std::size_t to, const LinkRule& rule) = 0;
  /// Returns whether single packets can be dropped, duplicated and reordered. A stream can only be slowed, cut or
  /// corrupted.
  [[nodiscard]] virtual bool has_packets() const = 0;
  /// Closes every connection between two nodes, like a firewall that loses its state. Thread-safe. REQUIRES:
  /// !has_packets().
  virtual void reset(std::size_t one, std::size_t other) = 0;
};

}  // namespace kimberlite::chaos
