// An unprivileged TCP relay that injects faults. For each pair of nodes it listens on a loopback port, forwards to the
// real address, and applies a rule per direction. It ignores the rules for loss and duplication and never reorders,
// because those would only break the TLS session. A corrupted bit does break it.
//
// A new connection carries nothing for one round trip, as during TCP's handshake. The relay does not model slow start.
// Runs its own thread; thread-safe.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>

#include "proto/base/error.h"
#include "tests/cluster/chaos/links/links.h"

namespace kimberlite::chaos {

/// Maximum bytes buffered per direction of a connection between nodes without a limit. Beyond it the relay stops
/// reading.
inline constexpr std::size_t kRelayBytesMax = 256 * 1024;
/// Maximum connections per link. A further connection closes the oldest.
inline constexpr std::size_t kRelayConnectionsMax = 128;

class TcpRelay : public Links {
 public:
  explicit TcpRelay(std::uint64_t seed);
  ~TcpRelay() override;
  TcpRelay(const TcpRelay&) = delete;
  TcpRelay& operator=(const TcpRelay&) = delete;

  /// Listens on loopback for connections from node `from` to node `to`, and forwards them to `target`, such as
  /// "127.0.0.1:7001". A `port` of 0 picks a free port. Returns the port. Fails with BAD_CONFIGURATION if `target` is
  /// invalid or the port is in use.
  Result<std::uint16_t> add(std::size_t from, std::size_t to, const std::string& target, std::uint16_t port = 0);

  /// Limits the bytes that a node sends, and separately those that it receives. Its connections share the limit, and
  /// take turns packet by packet. The limit counts no packet headers. For such a node, the relay buffers only a few
  /// packets besides those that are delayed, so that the sender's socket fills up as it does on a slow link.
  /// REQUIRES: `bytes_per_s` is positive, all the node's links were added, and it has no connection.
  void limit_bandwidth(std::size_t node, std::int64_t bytes_per_s);

  /// What a node has sent to the relay.
  struct Traffic {
    std::uint64_t payload_bytes{};
    std::uint64_t wire_bytes{};  ///< As received_wire_bytes() counts them.
  };
  /// Returns the totals so far, by node. A node without a connection so far may be missing.
  [[nodiscard]] std::map<std::size_t, Traffic> sent() const;

  void set(std::size_t from, std::size_t to, const LinkRule& rule) override;
  [[nodiscard]] bool has_packets() const override { return false; }
  void reset(std::size_t one, std::size_t other) override;

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace kimberlite::chaos
