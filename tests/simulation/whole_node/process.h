// The process of a whole node: what a crash loses. It drives the runtime's engine as node/runtime/daemon/node.cc does,
// with simulated threads and wires. Not thread-safe.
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

/// What the runtime sees of the wires: peers by index.
class ProcessNetwork final : public net::PeerNetwork {
 public:
  using Send = std::function<void(const PublicKey& peer, std::shared_ptr<const std::string> bytes)>;
  using Punish = std::function<void(const PublicKey& peer, const Error& why)>;
  /// `named` is called when the peers changed.
  ProcessNetwork(Send send, Punish punish, std::function<void()> named)
      : send_(std::move(send)), punish_(std::move(punish)), named_now_(std::move(named)) {}

  std::vector<std::optional<std::size_t>> set_peers(const std::vector<net::PeerAddress>& peers) override;
  void send(std::size_t peer, net::Priority priority, std::shared_ptr<const std::string> message) override;
  void punish(std::size_t peer, const Error& why) override;
  [[nodiscard]] std::size_t backlog(std::size_t /*peer*/, net::Priority /*priority*/) const override { return 0; }
  [[nodiscard]] std::vector<net::PeerState> states() const override { return {}; }
  [[nodiscard]] std::uint16_t port() const override { return 0; }

  [[nodiscard]] bool names(const PublicKey& peer) const { return named_.contains(peer); }
  /// Of a key that was ever named.
  [[nodiscard]] std::optional<std::size_t> index_of(const PublicKey& peer) const;

 private:
  Send send_;
  Punish punish_;
  std::function<void()> named_now_;
  std::vector<PublicKey> keys_;
  std::map<PublicKey, std::size_t> indices_;
  std::set<PublicKey> named_;
};

/// What a process has from the run that it is part of.
struct ProcessOptions {
  const GenesisDocument& genesis;
  const SecretKey& key;
  std::map<std::string, PublicKey> known_keys;  ///< of peers, as the operator has them from their participants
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
    std::function<void()> named;
    std::function<void(const std::string&)> keep_conflict = {};
  };
  Process(const ProcessOptions& options, DiskContents contents, Hooks hooks);
  Process(const Process&) = delete;
  Process& operator=(const Process&) = delete;

  void start() {
    engine_.start(network_);
    started_ = true;
  }
  [[nodiscard]] bool started() const { return started_; }
  /// A frame from a peer, as the network hands it on; nothing if that key is no peer's.
  void receive(const PublicKey& peer, const std::shared_ptr<const std::string>& bytes);
  /// Runs the core thread until it has nothing to do.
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
