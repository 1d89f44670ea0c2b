// Engine wires Core to the peer inbox, checkpoints, state snapshots and metrics. It has no threads or sockets of its
// own. The daemon (node.cc) supplies real ones, and the whole-node simulation supplies simulated ones.
#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>

#include "node/net/peer_network.h"
#include "node/runtime/core/core.h"
#include "node/runtime/peers/checkpoints.h"
#include "node/runtime/peers/peer_inbox.h"
#include "node/runtime/platform/metrics.h"
#include "node/runtime/sync/state_snapshots.h"

namespace kimberlite::runtime {

class Engine {
 public:
  struct Snapshots {
    std::filesystem::path folder;
    std::uint64_t every_blocks{};  ///< the snapshot interval; 0 disables snapshots
    /// The thread that writes snapshots, and its way to pause. Without them, a worker writes at full speed.
    std::optional<boost::asio::any_io_executor> thread = {};
    StateSnapshots::Pause pause = {};
  };
  /// Every object that `parts` refers to must outlive the engine.
  Engine(NodeParts parts, const Snapshots& snapshots);

  /// Starts the core. Call it on the core thread, before any peer event is handled there. `network` must outlive the
  /// engine.
  void start(net::PeerNetwork& network) { core_.start(network); }
  /// Passes a peer's frame to the inbox for parsing and verification. Thread-safe.
  void receive(std::size_t peer, std::shared_ptr<const net::Frame> frame) { inbox_.receive(peer, std::move(frame)); }
  /// Caches a client's envelope whose signature has been verified, so that copies from peers skip verification.
  /// Thread-safe.
  void add_verified_envelope(const EnvelopePtr& envelope) { inbox_.add_verified_envelope(envelope); }

  /// Only the core thread may use the returned object.
  [[nodiscard]] Core& core() { return core_; }
  [[nodiscard]] const Core& core() const { return core_; }
  [[nodiscard]] Checkpoints& checkpoints() { return checkpoints_; }
  [[nodiscard]] const Checkpoints& checkpoints() const { return checkpoints_; }
  [[nodiscard]] const StateSnapshots& snapshots() const { return snapshots_; }
  [[nodiscard]] Metrics& metrics() { return metrics_; }

 private:
  boost::asio::io_context& context_;
  Metrics metrics_;
  Checkpoints checkpoints_;
  StateSnapshots snapshots_;
  boost::asio::any_io_executor workers_;
  Digest chain_id_;
  PublicKey own_key_;
  Core core_;
  PeerInbox inbox_;
};

}  // namespace kimberlite::runtime
