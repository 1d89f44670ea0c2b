// One simulated whole node. It runs the real `runtime::Core` and everything below it (consensus, execution, pool,
// catch-up, epochs, checkpoints, frame parsing, store and vote journal) on simulated time, connections and disk, wired
// as in node/runtime/daemon/node.cc. A crash can occur between a write and its sync, or between a sync and the actions
// that wait for it. Not covered: TLS, sockets, the API and threads. Not thread-safe.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "node/runtime/core/core.h"
#include "tests/simulation/whole_node/connections.h"
#include "tests/simulation/whole_node/disk.h"
#include "tests/simulation/whole_node/interceptor.h"
#include "tests/simulation/whole_node/joining.h"
#include "tests/simulation/whole_node/oracle.h"
#include "tests/simulation/whole_node/participants.h"
#include "tests/simulation/whole_node/process.h"
#include "tests/simulation/whole_node/virtual_time.h"

namespace kimberlite::whole_node {

/// Deliberate defects that the oracle must detect. S1 to S6, L1 and Q1 are the violated properties, as defined in
/// consensus/README.md.
enum class Broken : std::uint8_t {
  kNothing,
  kForgetfulJournal,     ///< A crash loses synced votes (S3).
  kForgetfulStore,       ///< A crash silently restores an old store (S4).
  kJournalWithStore,     ///< Losing the store silently loses the journal too (S3).
  kOtherRules,           ///< Nodes have a different state than replaying their log gives (S5).
  kIgnoresRules,         ///< Nodes accept invalid envelopes, and a node is Byzantine (S2).
  kFastClocks,           ///< Every wall clock is an hour ahead (S2).
  kRottenJournals,       ///< Both copies of a journal get the same damage (S3).
  kLostFenceRecord,      ///< A node keeps voting after its recovery statement (S1).
  kTooFewStatements,     ///< An empty statement replaces one that a recovery needs (S1).
  kDropsEarlyEchoes,     ///< A node drops the votes of epochs that it has not reached, also its own (S3).
  kTooManyDead,          ///< f + 1 validators never return (L1).
  kNeverIdle,            ///< One node gets new work every minute (Q1).
  kUndeclaredByzantine,  ///< The oracle treats a Byzantine node as honest (S3, S6).
  kTooManyByzantine,     ///< f + 1 nodes are Byzantine (S1).
  kAnySignature,         ///< Nodes skip signature checks, and a node is Byzantine (S1).
  kAnySnapshot,          ///< Joining nodes skip signature checks, and a peer forges a snapshot (S1).
  kAnyRange,             ///< Nodes skip the proofs of log ranges, and must then halt themselves.
};

/// The environment and parameters that all nodes of a run share.
struct Setting {
  FrameWorld& world;
  VirtualTime& time;
  Connections& connections;
  Participants& participants;
  Oracle& oracle;
  std::int64_t delta_ms{};
  std::int64_t heartbeat_ms{};
  std::int64_t disk_ms_max{5};          ///< Maximum duration of a sync.
  std::int64_t execute_ms_max{5};       ///< Maximum duration of a worker task.
  std::uint64_t journal_bytes{};        ///< Size of a vote journal.
  std::uint64_t kept_per_mille{};       ///< Probability that in-flight writes reach the disk in a crash.
  std::uint64_t reopened_per_mille{};   ///< Probability that a start reopens the store from its files.
  std::uint64_t crash_per_mille{};      ///< Probability of a crash right after a write.
  std::uint64_t snapshot_every{};       ///< Blocks between state snapshots. 0 disables them.
  std::size_t undecided_blocks_max{};   ///< Undecided blocks that a node keeps in memory.
  std::uint64_t undecided_bytes_max{};  ///< Undecided bytes on disk above which a node accepts only small blocks.
  Broken broken{Broken::kNothing};
};

class Node final : public Endpoint {
 public:
  /// The node does not run until start() is called.
  Node(Setting& setting, NodeId id);
  ~Node() override;
  Node(const Node&) = delete;
  Node& operator=(const Node&) = delete;

  /// Routes all of the node's messages through `interceptor`.
  void set_interceptor(std::unique_ptr<Interceptor> interceptor) { interceptor_ = std::move(interceptor); }
  /// Starts the node with its configured key. Like a real node, it refuses to start if its clock is far behind the
  /// newest block.
  void start();
  /// Sets whether a later start without a store joins from a snapshot (the sync.from setting).
  void sync_by_snapshot(bool yes) { by_snapshot_ = yes; }
  /// Ends the process immediately. In-flight writes are lost or, at random, partly kept.
  void crash();
  /// Stops the process cleanly, after finishing all pending writes. REQUIRES: up().
  void stop();
  /// Sets the key for the next start.
  void set_key(const PublicKey& key) { configured_key_ = key; }
  [[nodiscard]] const PublicKey& configured_key() const { return configured_key_; }
  /// Returns every key that the node has run with.
  [[nodiscard]] const std::set<PublicKey>& used_keys() const { return used_keys_; }

  void pause(std::int64_t ms);
  void resume();
  [[nodiscard]] bool paused() const { return paused_until_ms_ > setting_.world.now_ms(); }
  void jump_clock(std::int64_t ahead_ms);
  void set_clock_rate(std::int64_t per_mille);
  void set_wall_offset(std::int64_t ms) { clocks_.wall_offset_ms = ms; }
  void stall_disk(std::int64_t ms);
  [[nodiscard]] Disk& disk() { return disk_; }
  [[nodiscard]] const Disk& disk() const { return disk_; }

  /// Submits a client's envelope. `on_result` is called once, unless the process ends first. REQUIRES: started().
  void submit(const std::string& signed_envelope, runtime::SubmitCallback on_result);

  [[nodiscard]] NodeId id() const { return id_; }
  /// Returns whether the core is running. Peers may connect slightly earlier.
  [[nodiscard]] bool started() const { return process_ != nullptr && process_->started(); }
  /// Returns whether the node is building its store from a snapshot, and so has no state yet.
  [[nodiscard]] bool joining() const { return joining_ != nullptr; }
  /// Returns how much of the log has been imported. REQUIRES: joining().
  [[nodiscard]] LogSize imported() const { return joining_->log_size(); }
  /// Returns the log size of the snapshot that the node offers, or nullopt if it has none. REQUIRES: started().
  [[nodiscard]] std::optional<LogSize> snapshot_size() const;
  /// Returns a counter that changes whenever a process starts or ends.
  [[nodiscard]] std::uint64_t incarnation() const { return incarnation_; }
  /// REQUIRES: started().
  [[nodiscard]] runtime::CoreStatus status() const;
  [[nodiscard]] const storage::Snapshot& state() const { return *snapshot_; }
  /// Returns whether the node would start a validator discovery. REQUIRES: started().
  [[nodiscard]] bool lacks_peers() const { return !process_->core().unreachable_addresses().empty(); }
  /// Delivers the result of a validator discovery.
  void discovered(EpochSets epochs);
  /// Returns the newest published checkpoint. REQUIRES: up().
  [[nodiscard]] runtime::Checkpoints::Note checkpoint() const;
  /// Returns the largest log size that the node has signed since it started, or 0. REQUIRES: up().
  [[nodiscard]] LogSize signed_size() const;
  /// Returns whether the envelope is pending in the node's pool. REQUIRES: up().
  [[nodiscard]] bool holds(const Digest& envelope) const;
  /// Returns the number of batches written to the journals and the store during the run.
  [[nodiscard]] std::uint64_t batches_written() const { return batches_written_; }

  [[nodiscard]] bool up() const override { return process_ != nullptr || joining(); }
  [[nodiscard]] const PublicKey& key() const override { return running_key_; }
  [[nodiscard]] bool has_peer(const PublicKey& peer) const override;
  [[nodiscard]] std::uint64_t final_height() const override;
  [[nodiscard]] std::int64_t wall_offset_ms() const override { return clocks_.wall_offset_ms; }
  void connected(const PublicKey& peer, const net::PeerHello& hello) override;
  void disconnected(const PublicKey& peer, const Error& why) override;
  void received(const PublicKey& peer, std::shared_ptr<const std::string> frame) override;

 private:
  /// A simulated writer thread.
  struct Writer {
    std::int64_t free_at_ms{};
    std::deque<Task> waiting;
  };

  void join();
  void joined(const Result<void>& result);
  [[nodiscard]] ProcessOptions process_options() const;
  /// Runs `action`, and then the core thread until it is idle. Defers both while the node is paused or starting, and
  /// drops them if it is down.
  void run(std::function<void()> action);
  void run_now(const std::function<void()>& action);
  [[nodiscard]] std::map<std::string, PublicKey> known_keys() const;
  /// Returns whether the node is so many epochs behind that it may not know any peer's current key.
  [[nodiscard]] bool is_cut_off() const;
  void arm(std::optional<TimeMs> due);
  void on_worker(Task task);
  void on_disk(Writer& writer, Task task);
  void write(Writer& writer);
  void persist_partial_writes();
  void forget_process();
  void committed(std::shared_ptr<const storage::Snapshot> snapshot);
  void send(const PublicKey& peer, net::Priority priority, const FrameBytes& frame);
  void punish(const PublicKey& peer, const Error& why);
  void note(const char* words);

  Setting& setting_;
  NodeId id_;
  PublicKey configured_key_;
  PublicKey running_key_;
  std::set<PublicKey> used_keys_;
  Disk disk_;
  Clocks clocks_;
  std::shared_ptr<const storage::Snapshot> snapshot_;
  std::unique_ptr<Interceptor> interceptor_;
  bool by_snapshot_{};
  bool made_from_snapshot_{};  ///< The oracle has not checked the imported store yet.
  std::uint64_t batches_written_{};
  std::uint64_t tasks_posted_{};

  // The remaining members belong to the current process.
  std::unique_ptr<Process> process_;
  std::unique_ptr<Joining> joining_;  ///< Set instead of `process_` while joining from a snapshot.
  std::uint64_t incarnation_{};
  std::int64_t paused_until_ms_{};
  std::int64_t disk_stalled_until_ms_{};
  bool starting_{};
  std::deque<std::function<void()>> deferred_;  ///< Actions queued during startup or a pause, in order.
  std::map<std::uint64_t, Task> worker_tasks_;  ///< Tasks posted to the workers, by number.
  Writer journal_writer_;
  Writer store_writer_;
  std::optional<TimeMs> armed_for_;
  std::uint64_t alarm_{};
};

}  // namespace kimberlite::whole_node
