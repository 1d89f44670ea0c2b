// The process of a simulated node that is joining from a snapshot. It runs the real `SnapshotSync` on an in-memory
// store import, wired as in node/runtime/daemon/snapshot_start.cc, over simulated connections. Not thread-safe.
#pragma once

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>

#include "node/runtime/peers/membership.h"
#include "node/runtime/sync/snapshot_sync.h"
#include "storage/store_import.h"
#include "tests/simulation/whole_node/process.h"

namespace kimberlite::whole_node {

class Joining {
 public:
  struct Hooks {
    ProcessNetwork::Send send;
    ProcessNetwork::Punish punish;
    std::function<void()> on_peers_changed;
    /// Called when the store is complete, or with an error if it cannot be built.
    std::function<void(const Result<void>&)> done;
  };
  /// The objects that `options` refers to must outlive this object.
  Joining(const ProcessOptions& options, std::unique_ptr<storage::StoreImport> import, Hooks hooks);
  Joining(const Joining&) = delete;
  Joining& operator=(const Joining&) = delete;

  void start() { sync_.start(); }
  void poll() { context_.poll(); }
  void connected(const PublicKey& peer);
  void disconnected(const PublicKey& peer);
  void receive(const PublicKey& peer, const std::string& bytes);
  /// Makes these validators the peers.
  void update_peers(const ValidatorSet& validators);
  [[nodiscard]] const ProcessNetwork& network() const { return network_; }
  /// Returns how much of the log has been imported.
  [[nodiscard]] LogSize log_size() const { return import_->log_size(); }

 private:
  [[nodiscard]] runtime::SnapshotSync::Parts port(std::function<void(const Result<void>&)> done);

  ledger::VotingSet genesis_set_;
  runtime::Membership membership_;
  ProcessNetwork network_;
  std::unique_ptr<storage::StoreImport> import_;
  boost::asio::io_context context_{1};
  boost::asio::executor_work_guard<boost::asio::io_context::executor_type> guard_;
  std::set<std::size_t> connected_;
  runtime::SnapshotSync sync_;
};

}  // namespace kimberlite::whole_node
