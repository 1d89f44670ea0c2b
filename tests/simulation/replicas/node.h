// One simulated node: a real replica inside a model of the runtime, which performs the actions of consensus/actions.h.
// The model syncs the journal and bodies with delays, holds messages until they are durable, builds, verifies, fetches
// and commits blocks, and catches up.
//
// The node can crash between any two of these operations, even within one step's actions. It can also be paused, its
// clock can jump or drift, and its disk can stall, be lost or be rolled back. Not thread-safe.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <vector>

#include "consensus/replica.h"
#include "tests/simulation/local_clock.h"
#include "tests/simulation/replicas/disk.h"
#include "tests/simulation/replicas/fake_keys.h"
#include "tests/simulation/replicas/oracle.h"
#include "tests/simulation/replicas/packets.h"

namespace kimberlite::simulation {

/// A block whose content a Byzantine proposer shows only to the nodes in `shown` until `reveal_at_ms`.
struct Withheld {
  std::set<NodeId> shown;
  std::int64_t reveal_at_ms{};
};

/// Maximum number of messages for the next epoch that a node buffers per peer until that epoch begins.
inline constexpr std::size_t kNextEpochMessagesMax = 8;

/// Returns the epoch that a message belongs to.
Epoch epoch_of(const consensus::Message& message);

/// Schedules a crash of one node at the n-th point in its execution at which a crash is possible.
struct CrashPoint {
  NodeId node{};
  std::uint64_t places_left{};  ///< crash points to pass before crashing
  bool reached{};
};

/// The settings and state that all nodes of a run share.
struct Cluster {
  ModelWorld& world;
  Blocks& blocks;
  Oracle& oracle;
  ValidatorSet validators;
  Digest chain_id;
  std::int64_t delta_ms{1000};
  std::int64_t disk_ms_max{20};     ///< maximum duration of a sync
  std::int64_t execute_ms_max{20};  ///< maximum duration of building or verifying a block
  std::size_t journal_capacity{4096};
  bool pool_survives{true};
  std::uint64_t kept_per_mille{300};        ///< probability that some unsynced writes survive a crash
  std::uint64_t crash_in_step_per_mille{};  ///< probability of a crash in the middle of a step's actions
  std::optional<CrashPoint> crash_point;
  std::map<Digest, Withheld> withheld;
  // Switches that break the runtime on purpose, to show that the oracle detects it.
  bool forgets_journal{};                 ///< a crash loses journal records that were reported durable
  bool forgets_log{};                     ///< a crash loses the last final block
  bool forgets_kept{};                    ///< Actions::keep is ignored
  bool loses_proposals{};                 ///< proposals are dropped, as if too large for the links
  bool sends_before_sync{};               ///< messages are sent before their votes are durable
  bool skips_verification{};              ///< verification accepts every block
  bool ignores_epochs{};                  ///< blocks that close an epoch are treated as ordinary blocks
  bool votes_after_disk_loss{};           ///< a node that lost its journal keeps voting with its key
  bool votes_after_rollback{};            ///< a node casts one more vote after detecting a rollback
  std::optional<NodeId> divergent;        ///< this node computes a wrong state from its log
  std::optional<NodeId> always_has_work;  ///< this node always reports work
  /// Called for each event that becomes durable in a node's log.
  std::function<void(NodeId, EventId)> on_event_final;
};

class Node {
 public:
  Node(Cluster& cluster, NodeId id);
  virtual ~Node() = default;
  Node(const Node&) = delete;
  Node& operator=(const Node&) = delete;

  [[nodiscard]] bool up() const { return replica_ != nullptr; }
  void start();
  /// Simulates a power cut: unsynced writes are lost, except for a random subset in some crashes.
  void crash();
  /// Suspends the process for `ms`, deferring packets, timers and disk completions. Never shortens a current pause.
  void pause(std::int64_t ms);
  /// Ends a pause immediately.
  void resume();
  [[nodiscard]] bool paused() const { return paused_until_ms_ > cluster_.world.now_ms(); }
  /// Moves the node's clock forward.
  void jump_clock(std::int64_t ahead_ms);
  /// Sets the speed of the node's clock; LocalClock::kTrueRate is the correct speed.
  void set_clock_rate(std::int64_t per_mille);
  /// Delays all syncs for `ms`.
  void stall_disk(std::int64_t ms);
  /// Crashes the node if it is running and erases its disk. The node is a non-voting follower from then on.
  void lose_disk();
  /// Saves a copy of the disk for roll_back().
  void back_up() { backup_ = Backup{disk_, final_events_, state_hash_}; }
  [[nodiscard]] bool has_backup() const { return backup_.has_value(); }
  /// Crashes the node if it is running and restores its disk from the backup. REQUIRES: has_backup().
  void roll_back();
  /// Accepts a client's event: adds it to the pool and sends it to all peers.
  void submit(EventId event);
  virtual void receive(NodeId from, const PacketPtr& packet);
  void connected(NodeId peer);
  void disconnected(NodeId peer);

  [[nodiscard]] NodeId id() const { return id_; }
  /// Height of the durable log.
  [[nodiscard]] Height height() const { return Height{disk_.log.size()}; }
  /// Whether the event is in the durable log.
  [[nodiscard]] bool has_final(EventId event) const { return final_events_.contains(event); }
  /// The epoch in which the next block of the durable log is voted on.
  [[nodiscard]] Epoch epoch() const;
  [[nodiscard]] bool has_pool() const { return !pool_.empty(); }
  [[nodiscard]] const consensus::Replica& replica() const { return *replica_; }
  /// Number of records submitted to the journal since the run began.
  [[nodiscard]] std::uint64_t records_written() const { return records_written_; }
  [[nodiscard]] const std::vector<consensus::Evidence>& evidence() const { return evidence_; }
  /// Validators that sent a proposal which an honest validator would never send.
  [[nodiscard]] const std::set<consensus::ValidatorIndex>& blamed() const { return blamed_; }

 protected:
  /// Sends one of the replica's messages. Byzantine nodes override this.
  virtual void send(const consensus::Outgoing& outgoing);
  /// Whether the oracle checks this node's behaviour.
  [[nodiscard]] virtual bool honest() const { return true; }
  /// Whether the node responds to requests for this body, which it has.
  [[nodiscard]] virtual bool serves(const Digest& /*body*/) const { return true; }
  void send_to(NodeId to, Packet packet);
  [[nodiscard]] Cluster& cluster() { return cluster_; }
  [[nodiscard]] const Cluster& cluster() const { return cluster_; }

 private:
  struct PendingRecord {
    consensus::JournalRecord record;
    bool synced{};
  };
  struct HeldMessage {
    std::uint64_t sequence;
    consensus::Outgoing message;
  };

  struct Backup {
    Disk disk;
    std::set<EventId> final_events;
    std::uint64_t state_hash;
  };

  void later(std::int64_t delay_ms, std::function<void()> action);
  /// Runs `action` immediately or when the pause ends. Drops it if the node has crashed since `incarnation`.
  void run_when_resumed(std::uint64_t incarnation, std::function<void()> action);
  [[nodiscard]] TimeMs local_now() const { return clock_.at(cluster_.world.now_ms()); }
  void rearm();
  void forget_memory();
  void notice_rollback();
  [[nodiscard]] consensus::Recovered read_disk();
  /// Marks a possible crash point. Crashes the node and returns true if this is the scheduled one.
  bool crashes_here();
  void step(const consensus::Input& input);
  void apply(consensus::Actions actions);
  void arm(std::optional<TimeMs> wake_at);

  void keep(std::vector<consensus::QuorumCertificate> certificates);
  void when_stored(std::function<void()> done);
  void persist(std::vector<consensus::JournalRecord> records);
  void advance_durable();

  void build(const consensus::BuildRequest& request);
  void verify(const consensus::VerifyRequest& request);
  void try_verify(const consensus::VerifyRequest& request);
  [[nodiscard]] bool has_content(const Digest& digest) const;
  void fetch(const consensus::FetchBlock& request);
  void executed(const Digest& digest);
  void execute_waiting();
  void request_body(const Digest& digest, const std::vector<consensus::ValidatorIndex>& voters);
  [[nodiscard]] bool is_executed(const Digest& digest) const;
  [[nodiscard]] bool is_valid(const ModelBlock& block) const;
  [[nodiscard]] bool in_chain(const Digest& tip, EventId event) const;

  void commit(std::vector<consensus::BlockRef> blocks, consensus::QuorumCertificate finalization);
  void append_final(const Digest& digest);
  void catch_up(const consensus::QuorumCertificate& target);
  void request_log(const consensus::QuorumCertificate& target);
  void caught_up(const LogResponse& response);
  // node_epochs.cc
  [[nodiscard]] consensus::Config config() const;
  [[nodiscard]] Digest last_closing() const;
  void begin_epoch_if_closed();
  void on_other_epoch(NodeId from, Epoch message_epoch, const consensus::Message& message);
  void request_epoch_closing(NodeId peer);
  void send_closing(NodeId to, Epoch epoch);

  void add_to_pool(const std::vector<EventId>& events);
  void report_work();

  void on_packet(NodeId from, const consensus::Message& message);
  void on_packet(NodeId from, const PoolEvents& packet);
  void on_packet(NodeId from, const BodyRequest& packet);
  void on_packet(NodeId from, const BodyResponse& packet);
  void on_packet(NodeId from, const LogRequest& packet);
  void on_packet(NodeId from, const LogResponse& packet);

  Cluster& cluster_;
  NodeId id_;
  FakeSigner signer_;
  FakeVerifier verifier_;
  Disk disk_;
  std::set<EventId> final_events_;
  std::uint64_t state_hash_ = 0;
  LocalClock clock_;
  std::optional<Backup> backup_;
  bool lost_disk_{};
  bool rolled_back_{};
  bool noticed_rollback_{};
  std::uint64_t records_written_ = 0;
  std::vector<consensus::Evidence> evidence_;
  std::set<consensus::ValidatorIndex> blamed_;
  std::set<EventId> pool_;

  // Volatile state, lost in a crash.
  std::unique_ptr<consensus::Replica> replica_;
  std::uint64_t incarnation_ = 0;
  std::int64_t paused_until_ms_ = 0;
  std::deque<std::function<void()>> deferred_;  ///< actions deferred by a pause, in order
  std::int64_t disk_stalled_until_ms_ = 0;
  std::uint64_t alarm_ = 0;
  std::optional<TimeMs> armed_for_;
  std::deque<PendingRecord> unsynced_;
  std::int64_t journal_free_at_ms_ = 0;
  std::int64_t store_free_at_ms_ = 0;
  std::deque<HeldMessage> held_;
  std::uint64_t last_sequence_ = 0;
  std::set<Digest> executed_;
  std::set<Digest> writing_;  ///< bodies that are being written to disk
  std::set<Digest> waiting_;  ///< bodies whose parent is not executed yet
  std::map<Digest, std::vector<consensus::ValidatorIndex>> fetching_;
  Digest declared_tip_;
  std::optional<consensus::QuorumCertificate> catching_up_;
  std::map<NodeId, Epoch> peer_epochs_;  ///< highest epoch seen in each peer's messages
  std::map<NodeId, std::deque<consensus::Message>> next_epoch_;
  bool reported_work_{};
};

}  // namespace kimberlite::simulation
