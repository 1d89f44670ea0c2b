// A simulated network of whole nodes: the world, connections, participants, oracle and one machine per participant. It
// also simulates the clients, and the operators, who install new keys, start admitted nodes and stop withdrawn ones.
// Not thread-safe.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tests/simulation/target.h"
#include "tests/simulation/whole_node/byzantine/coalition.h"
#include "tests/simulation/whole_node/node.h"

namespace kimberlite::whole_node {

/// The configuration of a run.
struct DeploymentOptions {
  std::uint64_t seed{};
  std::size_t founders{4};
  std::size_t applicants{};           ///< Participants that may be admitted later.
  std::size_t byzantine_count{};      ///< Number of Byzantine founders.
  bool byzantine_idle{};              ///< Byzantine nodes never propose.
  std::uint64_t changes_per_mille{};  ///< Share of submitted events that change the validators.
  std::int64_t delta_ms{1'000};
  std::int64_t heartbeat_ms{3'600'000};
  std::uint64_t snapshot_every{};  ///< Blocks between snapshots. 0 disables snapshots.
  std::size_t undecided_blocks_max{runtime::kTreeBlocksMax};
  std::uint64_t undecided_bytes_max{runtime::kUndecidedBytesMax};
  Broken broken{Broken::kNothing};
  /// The rules version. The simulated operators install keys only under the first version, which has no candidates.
  std::uint32_t rules{kFirstRulesVersion};
};

class Deployment final : public simulation::Target {
 public:
  Deployment(const DeploymentOptions& options, simulation::World::TraceSink trace);

  FrameWorld world;
  VirtualTime time;
  Connections connections;
  Participants participants;
  Oracle oracle;
  Setting setting;
  Coalition coalition;

  [[nodiscard]] Node& node(NodeId id) { return *nodes_[id]; }
  [[nodiscard]] const Node& node(NodeId id) const { return *nodes_[id]; }

  [[nodiscard]] NodeId size() const override { return static_cast<NodeId>(nodes_.size()); }
  [[nodiscard]] std::size_t faulty_max() const override { return max_faulty(options_.founders); }
  [[nodiscard]] const std::set<NodeId>& impaired() const override { return impaired_; }
  void impair(NodeId id) override { impaired_.insert(id); }
  [[nodiscard]] std::int64_t delta_ms() const override { return options_.delta_ms; }
  [[nodiscard]] bool up(NodeId id) const override { return nodes_[id]->up(); }
  [[nodiscard]] NodeId leader_seen_by(NodeId id) const override;
  /// Starts the node. Does nothing if it is running or dead, or if its participant is not a member.
  void start(NodeId id) override;
  void start_all();
  void crash(NodeId id) override { nodes_[id]->crash(); }
  void pause(NodeId id, std::int64_t ms) override { nodes_[id]->pause(ms); }
  /// Advances the steady clock. On a machine that may have a wrong clock, also offsets the wall clock by that much, in
  /// either direction.
  void jump_clock(NodeId id, std::int64_t ahead_ms) override;
  void set_clock_rate(NodeId id, std::int64_t per_mille) override { nodes_[id]->set_clock_rate(per_mille); }
  void stall_disk(NodeId id, std::int64_t ms) override { nodes_[id]->stall_disk(ms); }
  /// Loses the node's vote journals or its whole disk, at random. Its operator then registers a new key.
  void lose_disk(NodeId id) override;
  /// Wipes the whole disk, and gives the machine a new node key, which it returns.
  PublicKey destroy_disk(NodeId id);
  /// Wipes the whole disk of a node that keeps its key, as if that key had been copied to a new machine.
  void wipe_disk(NodeId id);
  /// Loses the store but keeps the vote journals, so the key can vote again after the node catches up. The node counts
  /// as impaired until clear_store_impairments().
  void lose_store(NodeId id);
  /// Corrupts the store's newest writes. At worst this has the same effect as lose_store().
  void rot_store(NodeId id, simulation::Random& random);
  /// Damages one of the two copies in the node's vote journal, which must have no visible effect.
  void damage_journal(NodeId id, simulation::Random& random);
  /// Stops counting nodes that lost only their store as impaired.
  void clear_store_impairments();
  void back_up(NodeId id) override;
  [[nodiscard]] bool has_backup(NodeId id) const override;
  void roll_back(NodeId id) override;
  void set_speeds(std::int64_t disk_ms_max, std::int64_t execute_ms_max) override;
  void connect(NodeId a, NodeId b) override;
  void connect_all() override { connections.refresh(); }
  void run_for(std::int64_t ms) override;
  void submit_somewhere() override;

  /// Returns whether the node is not Byzantine.
  [[nodiscard]] bool honest(NodeId id) const { return !coalition.has(id); }
  /// Submits a certificate that must eventually become final. Does nothing if no node is running. The client
  /// periodically resubmits it while it is in no validator's pool.
  void submit_certificate();
  /// Submits an event that changes the validators.
  void submit_change();
  /// Stops requiring finality for earlier submissions that are in no validator's pool.
  void require_only_pooled();
  /// Resubmits the key registrations that have not taken effect.
  void repeat_registrations();
  /// Runs one round of validator discovery for each node that has too few connections.
  void discover_validators();
  /// Marks nodes that never start again.
  void set_dead(const std::set<NodeId>& dead) { dead_ = dead; }
  /// Corrects the wall clocks that faults have offset.
  void correct_clocks();

  /// Returns whether every required envelope is final, and every running honest validator has the whole log.
  [[nodiscard]] bool everything_final() const;
  /// Returns whether votes() is true and the node has a store, rather than still joining from a snapshot.
  [[nodiscard]] bool active(NodeId id) const;
  /// Returns whether the node is running with a key in the newest validator set.
  [[nodiscard]] bool votes(NodeId id) const;
  /// Returns one status line per node.
  [[nodiscard]] std::string describe_nodes() const;
  [[nodiscard]] std::uint64_t batches_written() const;
  /// Returns the number of keys that a node retired after it detected a rollback.
  [[nodiscard]] std::uint64_t rollbacks_noticed() const;
  [[nodiscard]] std::uint64_t epochs_ended() const { return oracle.log().newest_voters().epoch.value - 1; }

 private:
  /// Marks the node as impaired, and allows its log to restart, because its store has lost data.
  void excuse_store(NodeId id);
  /// Makes `byzantine_count` founders Byzantine. REQUIRES: no node is impaired yet.
  void corrupt(std::size_t byzantine_count);
  void draw_snapshot_syncs();
  /// Returns whether any node has a snapshot on its disk.
  [[nodiscard]] bool any_snapshot_exists() const;
  /// Returns whether a connected honest validator offers a snapshot that covers at least as much of the log as this
  /// node has imported.
  [[nodiscard]] bool snapshot_is_offered(NodeId to) const;
  void watch_snapshot_join(NodeId id, bool has_discovered);
  /// Gives the node the epoch links of the most advanced honest node that it can reach and that accepts its key.
  void discover_validators(NodeId id);
  void submit_forever();
  void voters_changed(const ledger::VotingSet& voters);
  /// Restarts the node with `key` once that is safe. `closed` is the last block of the epoch before the key takes
  /// effect.
  void give_key(NodeId id, const PublicKey& key, Height closed);
  /// Returns whether enough other nodes have stored block `closed` that the end of its epoch stays known without this
  /// node, even after further tolerated failures.
  [[nodiscard]] bool epoch_end_is_known_without(NodeId id, Height closed) const;
  void withdraw(NodeId id);
  void register_key(NodeId id);
  [[nodiscard]] std::optional<NodeId> pick_available_node();
  /// Returns whether the envelope is in the pool of an active, unimpaired validator.
  [[nodiscard]] bool is_in_a_pool(const Digest& envelope) const;
  void resubmit_if_lost(const Digest& envelope);
  /// Submits an envelope to a node. The result goes to the oracle first, and then to `on_result`.
  void submit_at(NodeId at, const std::string& envelope, std::function<void(const runtime::SubmitResult&)> on_result);

  DeploymentOptions options_;
  std::vector<std::unique_ptr<Node>> nodes_;
  std::set<NodeId> members_;
  std::set<NodeId> impaired_;
  std::set<NodeId> storeless_;               ///< The impaired nodes that lost only their store.
  std::set<NodeId> wrong_clocks_;            ///< At most f machines whose wall clock may be wrong.
  std::map<NodeId, PublicKey> wanted_keys_;  ///< Replacement keys that are not registered yet.
  std::map<NodeId, PublicKey> next_keys_;    ///< Requested keys that are not installed on their node yet.
  std::map<PublicKey, NodeId> rolled_back_;  ///< Keys whose node was restored from a backup.
  std::set<PublicKey> lost_keys_;            ///< Keys used before a disk loss, which must never be reused.
  std::set<NodeId> leaving_;
  std::set<NodeId> by_snapshot_;  ///< Nodes that join from a snapshot, if one exists, when they have no store.
  std::set<NodeId> dead_;
  std::map<Digest, std::string> required_;  ///< Signed certificates that must become final, by id.
};

}  // namespace kimberlite::whole_node
