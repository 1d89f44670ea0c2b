// The process of a simulated node, which is everything that a crash loses. It drives the runtime's engine as
// node/runtime/daemon/node.cc does, with simulated threads and connections. Not thread-safe.
#pragma once

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "node/net/peer_network.h"
#include "node/runtime/core/engine.h"
#include "tests/simulation/whole_node/disk.h"
#include "tests/simulation/whole_node/task_queue.h"

namespace kimberlite::whole_node {

/// Adapts the simulated connections to the runtime's network interface, which identifies peers by index.
class ProcessNetwork final : public net::PeerNetwork {
 public:
  using Send = std::function<void(const PublicKey& peer, net::Priority, std::shared_ptr<const std::string> bytes)>;
  using Backlog = std::function<std::size_t(const PublicKey& peer, net::Priority)>;
  using Punish = std::function<void(const PublicKey& peer, const Error& why)>;
  /// `on_peers_changed` is called after each set_peers(). Without `backlog`, no frame ever waits.
  ProcessNetwork(Send send, Punish punish, std::function<void()> on_peers_changed, Backlog backlog = {})
      : send_(std::move(send)),
        punish_(std::move(punish)),
        on_peers_changed_(std::move(on_peers_changed)),
        backlog_(std::move(backlog)) {}

  std::vector<std::optional<std::size_t>> set_peers(const std::vector<net::PeerAddress>& peers) override;
  void send(std::size_t peer, net::Priority priority, std::shared_ptr<const std::string> message) override;
  void punish(std::size_t peer, const Error& why) override;
  [[nodiscard]] std::size_t backlog(std::size_t peer, net::Priority priority) const override {
    return backlog_ ? backlog_(keys_.at(peer), priority) : 0;
  }
  [[nodiscard]] std::vector<net::PeerState> states() const override { return {}; }
  [[nodiscard]] std::uint16_t port() const override { return 0; }

  [[nodiscard]] bool has_peer(const PublicKey& peer) const { return current_peers_.contains(peer); }
  /// Returns the index of a current or former peer, or nullopt for an unknown key.
  [[nodiscard]] std::optional<std::size_t> index_of(const PublicKey& peer) const;

 private:
  Send send_;
  Punish punish_;
  std::function<void()> on_peers_changed_;
  Backlog backlog_;
  std::vector<PublicKey> keys_;
  std::map<PublicKey, std::size_t> indices_;
  std::set<PublicKey> current_peers_;
};

/// The parameters of a node's process.
struct ProcessOptions {
  const GenesisDocument& genesis;
  const SecretKey& key;
  std::map<std::string, PublicKey> known_keys;  ///< Peer keys that the operator has configured, by participant.
  std::int64_t delta_ms{};
  std::int64_t heartbeat_ms{};
  std::filesystem::path snapshots_folder;
  std::uint64_t snapshot_every_blocks{};
  std::size_t undecided_blocks_max{};
  std::uint64_t undecided_bytes_max{};
};

class Process {
 public:
  struct Hooks {
    std::function<void(Task)> worker;
    std::function<void(Task)> journal;
    std::function<void(Task)> store;
    std::function<void(std::shared_ptr<const storage::Snapshot>)> committed;
    ProcessNetwork::Punish punish;
    ProcessNetwork::Send send;
    std::function<void()> on_peers_changed;
    std::function<void(const std::string&)> keep_conflict = {};
    ProcessNetwork::Backlog backlog = {};
  };
  Process(const ProcessOptions& options, DiskContents contents, Hooks hooks);
  Process(const Process&) = delete;
  Process& operator=(const Process&) = delete;

  void start() {
    engine_.start(network_);
    started_ = true;
  }
  [[nodiscard]] bool started() const { return started_; }
  /// Delivers a frame from a peer. Does nothing if the key is unknown.
  void receive(const PublicKey& peer, const std::shared_ptr<const std::string>& bytes);
  /// Runs the core thread until it is idle.
  void poll() { context_.poll(); }
  [[nodiscard]] runtime::Core& core() { return engine_.core(); }
  [[nodiscard]] const runtime::Core& core() const { return engine_.core(); }
  [[nodiscard]] const ProcessNetwork& network() const { return network_; }
  [[nodiscard]] runtime::Metrics& metrics() { return engine_.metrics(); }
  [[nodiscard]] const runtime::Checkpoints& checkpoints() const { return engine_.checkpoints(); }
  [[nodiscard]] const runtime::StateSnapshots& snapshots() const { return engine_.snapshots(); }

 private:
  boost::asio::io_context context_{1};
  boost::asio::executor_work_guard<boost::asio::io_context::executor_type> guard_;
  TaskQueue workers_;
  TaskQueue journal_thread_;
  TaskQueue store_thread_;
  ProcessNetwork network_;
  runtime::Engine engine_;
  bool started_{};
};

}  // namespace kimberlite::whole_node
