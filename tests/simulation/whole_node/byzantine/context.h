// The capabilities that Byzantine behaviours use: signing with the node's key, sending any message to any peer, and
// full knowledge of the network. Not thread-safe.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "consensus/types.h"
#include "tests/simulation/faults.h"
#include "tests/simulation/random.h"
#include "tests/simulation/whole_node/connections.h"
#include "tests/simulation/whole_node/interceptor.h"
#include "tests/simulation/whole_node/participants.h"
#include "tests/simulation/whole_node/replay.h"

namespace kimberlite::v1 {
class PeerMessage;
class Vote;
}  // namespace kimberlite::v1

namespace kimberlite::whole_node {

/// The parts of the simulation that a Byzantine node can use.
struct ByzantineEnvironment {
  FrameWorld& world;
  Connections& connections;
  Participants& participants;
  const Replay& log;  ///< All blocks that are final on any honest node.
  std::int64_t delta_ms{};
  bool snapshots{};         ///< Nodes take snapshots in this run.
  bool forges_snapshots{};  ///< Byzantine nodes always forge snapshots.
  bool forges_ranges{};     ///< Byzantine nodes always alter a leaf of the log ranges that they serve.
  bool idle{};              ///< Byzantine nodes never propose.
  /// Submits an envelope to the Byzantine node's own pool.
  std::function<void(const std::string& envelope)> submit;
};

class ByzantineContext {
 public:
  ByzantineContext(ByzantineEnvironment environment, NodeId id) : environment_(std::move(environment)), id_(id) {}

  [[nodiscard]] NodeId id() const { return id_; }
  [[nodiscard]] const ByzantineEnvironment& environment() const { return environment_; }
  [[nodiscard]] simulation::Random& random() const { return environment_.world.random(); }
  void count(simulation::Fault behaviour) const { environment_.world.faults.add(behaviour); }
  /// Runs `action` after the delay, if the node is up at that time.
  void later(std::int64_t delay_ms, std::function<void()> action) const;

  /// Returns the connected peers.
  [[nodiscard]] std::vector<PublicKey> peers() const { return environment_.connections.peers_of(id_); }
  /// Returns all connected peers or a random subset.
  [[nodiscard]] std::vector<PublicKey> some_peers() const;
  void send(const PublicKey& to, FrameBytes bytes) const { environment_.connections.send(id_, to, std::move(bytes)); }
  void send(const PublicKey& to, const v1::PeerMessage& message) const;
  void send(const std::vector<PublicKey>& to, const v1::PeerMessage& message) const;

  /// Returns the key that the node is running with. REQUIRES: the node is up.
  [[nodiscard]] const SecretKey& key() const;
  /// Returns the key's index in an epoch's validator set, or nullopt if it is not in the set or the epoch is unknown.
  [[nodiscard]] std::optional<consensus::ValidatorIndex> validator_index(Epoch epoch) const;
  /// Returns a vote signed with the node's key. It uses validator index 0 if the key is not a validator in that epoch.
  [[nodiscard]] consensus::Vote vote(consensus::VoteKind kind, Epoch epoch, View view, const Digest& block) const;
  /// Wraps a vote in a peer message.
  [[nodiscard]] v1::PeerMessage vote_message(const consensus::Vote& vote) const;
  /// Re-signs a modified vote.
  void sign(v1::Vote& vote) const;
  [[nodiscard]] std::string random_bytes(std::size_t size) const;
  [[nodiscard]] Digest random_digest() const;
  /// Returns the digest of a random final block, or the chain id for height 0.
  [[nodiscard]] Digest final_block() const;
  /// Flips one random bit. Does nothing if `bytes` is empty.
  void flip_bit(std::string& bytes) const;

  /// These return the latest epoch and view that this node has observed.
  [[nodiscard]] Epoch epoch() const { return epoch_; }
  [[nodiscard]] View view() const { return view_; }
  /// Records an epoch and view seen in an honest message.
  void observe_view(Epoch epoch, View view);

 private:
  ByzantineEnvironment environment_;
  NodeId id_;
  Epoch epoch_{1};
  View view_{1};
};

}  // namespace kimberlite::whole_node
