// An unprivileged TCP relay that injects faults. For each pair of nodes it listens on a loopback port, forwards to the
// real address, and applies a rule per direction. It ignores the rules for loss and duplication and never reorders,
// because those would only break the TLS session. A corrupted bit does break it. Runs its own thread; thread-safe.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>

#include "proto/base/error.h"
#include "tests/cluster/chaos/links/links.h"

namespace kimberlite::chaos {

/// Maximum bytes buffered per direction of a connection. Beyond it the relay stops reading.
inline constexpr std::size_t kRelayBytesMax = 256 * 1024;
/// Maximum connections per link. A further connection closes the oldest.
inline constexpr std::size_t kRelayConnectionsMax = 8;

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

  /// Returns the bytes that each node has sent to the relay so far, as received_wire_bytes() counts them.
  [[nodiscard]] std::map<std::size_t, std::uint64_t> sent_wire_bytes() const;

  void set(std::size_t from, std::size_t to, const LinkRule& rule) override;
  [[nodiscard]] bool has_packets() const override { return false; }
  void reset(std::size_t one, std::size_t other) override;

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace kimberlite::chaos
