// A user-space IP switch between network namespaces. Each node gets a namespace with an address in 192.0.2.0/24, and
// the switch drops, delays, duplicates, reorders and corrupts the packets between them. It uses TUN devices, so it
// needs permission to create namespaces but no bridge, netem or firewall support. Its devices and namespaces disappear
// with the process. Runs its own thread; thread-safe.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "proto/base/error.h"
#include "tests/cluster/chaos/links/links.h"

namespace kimberlite::chaos {

/// Capacity of the switch's queue. Further packets are dropped.
inline constexpr std::size_t kSwitchPacketsMax = 20'000;
/// Maximum number of nodes that fit in the address range.
inline constexpr std::size_t kSwitchNodesMax = 200;

class PacketSwitch : public Links {
 public:
  /// Creates a namespace for each node, and moves this process into another one as 192.0.2.1. Fails with
  /// BAD_CONFIGURATION if the machine does not permit that. REQUIRES: the process has a single thread, and no sockets
  /// that it still needs.
  static Result<std::unique_ptr<PacketSwitch>> make(std::size_t nodes, std::uint64_t seed);
  ~PacketSwitch() override;
  PacketSwitch(const PacketSwitch&) = delete;
  PacketSwitch& operator=(const PacketSwitch&) = delete;

  /// Returns the node's address, such as "192.0.2.11".
  [[nodiscard]] static std::string host(std::size_t node);
  /// Returns a file descriptor of the node's namespace, for setns().
  [[nodiscard]] int network_namespace(std::size_t node) const;

  void set(std::size_t from, std::size_t to, const LinkRule& rule) override;
  [[nodiscard]] bool has_packets() const override { return true; }
  void reset(std::size_t one, std::size_t other) override;

 private:
  struct State;
  explicit PacketSwitch(std::unique_ptr<State> state);
  std::unique_ptr<State> state_;
};

}  // namespace kimberlite::chaos
