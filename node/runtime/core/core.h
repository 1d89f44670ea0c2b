// Core drives consensus on a single thread. It owns the replica, the pool and block execution, and turns the replica's
// actions into disk writes and peer messages. It uses no locks: call every function on the core thread unless its
// comment states otherwise.
#pragma once

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/io_context.hpp>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "consensus/replica.h"
#include "node/net/peer_network.h"
#include "node/runtime/blocks/execution.h"
#include "node/runtime/blocks/pool.h"
#include "node/runtime/blocks/submissions.h"
#include "node/runtime/core/checkpoint_saver.h"
#include "node/runtime/core/client_intake.h"
#include "node/runtime/core/commit_pipeline.h"
#include "node/runtime/core/envelope_offers.h"
#include "node/runtime/core/epoch_manager.h"
#include "node/runtime/core/evidence_recorder.h"
#include "node/runtime/core/gossip.h"
#include "node/runtime/core/peer_info.h"
#include "node/runtime/core/proposals.h"
#include "node/runtime/core/recovery_conflicts.h"
#include "node/runtime/core/voting_eligibility.h"
#include "node/runtime/peers/checkpoints.h"
#include "node/runtime/peers/membership.h"
#include "node/runtime/peers/peer_connections.h"
#include "node/runtime/peers/peer_inbox.h"
#include "node/runtime/platform/disk_writer.h"
#include "node/runtime/platform/metrics.h"
#include "node/runtime/platform/timer.h"
#include "node/runtime/sync/body_fetch.h"
#include "node/runtime/sync/catch_up.h"
#include "node/runtime/sync/peer_request_handler.h"
#include "node/runtime/sync/state_snapshots.h"
#include "proto/genesis/genesis.h"
#include "proto/validators/epoch_chain.h"

namespace kimberlite::v1 {
class PeerMessage;
class Proposal;
}  // namespace kimberlite::v1

namespace kimberlite::runtime {

/// The node signs a checkpoint of the newest block once no further block has become final for this long.
inline constexpr std::int64_t kIdleCheckpointDelayMs = 20;
/// While blocks keep coming, the node signs a checkpoint at every height that is a multiple of this.
inline constexpr std::uint64_t kCheckpointEveryBlocks = 8;
/// Limit per connection on the certificates that may prove a fork after a disaster recovery. It counts those that the
/// node verifies and those that it sends. Each costs the verification of a quorum's signatures.
inline constexpr std::size_t kForkCertificatesMax = 8;
/// Soft limit on the disk space, in bytes, for the bodies of blocks that are not final. Above it, a validator proposes
/// and votes for single-envelope blocks only. A hard limit could deadlock the network, because a node may not delete a
/// body that it voted for.
inline constexpr std::uint64_t kUndecidedBytesMax = 256UL * 1024 * 1024;
/// For this long after its start, the node does not warn of a lack of margin, because it is still connecting.
inline constexpr std::int64_t kConnectingMs = 10'000;

/// This node's view of one validator, which may be the node itself.
struct ValidatorStatus {
  std::string participant;
  bool offline{};                 ///< true if the validator cannot vote now
  std::string why;                ///< why the validator is offline; empty if it is online
  Height height;                  ///< a lower bound on its final height; 0 if it has never connected
  std::string software;           ///< its software version; empty if it has never connected
  std::uint32_t rules{};          ///< the newest rules version that it supports; 0 if unknown
  std::int64_t clock_ahead_ms{};  ///< its offset from the median clock; negative if behind
};

/// A consistent snapshot of the core's status.
struct CoreStatus {
  consensus::ReplicaStatus replica;
  Epoch epoch;
  std::size_t validators{};  ///< the size of the current validator set
  bool votes{};              ///< true if this node is a validator and may vote
  std::string role;          ///< why this node does not vote; empty if it does
  std::string why;           ///< why the node makes no progress; empty if it does
  bool progressing{};
  /// True if f + 1 validators and this node disagree about each other's keys, so its log may lack its own replacement.
  bool is_key_refused{};
  std::vector<std::string> offline;  ///< participants whose node cannot vote now, possibly including this one
  std::vector<ValidatorStatus> by_validator;
  std::int64_t clock_ahead_ms{};             ///< the local clock's offset from the median
  std::vector<std::string> warnings;         ///< problems that the operator should fix
  std::vector<std::string> skipped_leaders;  ///< participants whose next turn as leader is skipped
  std::uint64_t pool_envelopes{};
  std::uint64_t pool_bytes{};
  std::uint64_t submissions_waiting{};
  std::uint64_t evidence{};
  std::uint64_t recovery_conflicts{};  ///< disaster recovery conflicts that the operator has not dismissed
  std::uint64_t undecided_blocks{};
  std::uint64_t undecided_bytes{};  ///< the size of the undecided bodies on disk
  bool catching_up{};
  std::uint32_t rules{};  ///< the newest rules version in the final state
};

/// The dependencies and settings of a node, supplied by the daemon or a simulation. Every referenced object must
/// outlive the node.
struct NodeParts {
  const GenesisDocument& genesis;
  const SecretKey& key;
  std::map<std::string, std::string> addresses;  ///< participant -> host:port, overriding the ledger
  std::map<std::string, PublicKey> known_keys;   ///< participant -> current node key, for keys that the local log lacks
  storage::Store& store;
  std::unique_ptr<storage::VoteJournal> journal;  ///< null if the key may not vote
  std::string follower_reason;                    ///< why `journal` is null
  std::int64_t delta_ms{};
  std::int64_t heartbeat_ms{};
  std::size_t pool_envelopes_max{};
  std::size_t submissions_max{};
  std::size_t verify_threads{};
  std::size_t undecided_blocks_max{kTreeBlocksMax};  ///< blocks kept in memory; others are reloaded
  std::uint64_t undecided_bytes_max{kUndecidedBytesMax};
  boost::asio::io_context& context;      ///< the event loop, run only by the core thread
  boost::asio::any_io_executor workers;  ///< verifies signatures and serves peers' requests
  /// The executors for writes to the vote journal and to the store. Each has one thread, which must finish before the
  /// core is destroyed.
  boost::asio::any_io_executor journal_thread;
  boost::asio::any_io_executor store_thread;
  /// Called on the core thread after each commit, with the new final state.
  std::function<void(std::shared_ptr<const storage::Snapshot>)> committed;
  /// Called on the core thread with the blocks of each commit. May be empty.
  std::function<void(const std::vector<ExecutedPtr>&)> blocks_final;
  /// Called once, on the core thread, when the network activates a rules version that this release does not support.
  /// The owner should then stop the node.
  std::function<void(const Error& why)> on_unsupported_rules;
  std::vector<StoredConflict> recovery_conflicts = {};  ///< the conflicts stored by earlier runs
  /// Stores a new serialised v1::RecoveryConflict durably. Called on the core thread; may be empty.
  std::function<void(const std::string&)> keep_conflict = {};
  /// Called once, on the core thread, when a disaster recovery contradicts the final log. The argument is the
  /// UNAVAILABLE error that every query must get from then on. May be empty.
  std::function<void(const Error& why)> halted = {};
};

class Core {
 public:
  struct Parts : NodeParts {
    Checkpoints& checkpoints;
    StateSnapshots& snapshots;
    Metrics& metrics;
    /// Called on the core thread when an epoch begins, before consensus sends any message in it.
    std::function<void(Epoch, const ValidatorSet&)> epoch_begun;
    /// Called on the core thread after each consensus step, with the newest view that is final in the current epoch.
    std::function<void(View)> view_decided;
    /// Passes a buffered frame back to the inbox for verification. Called when the epoch of the frame's message has
    /// begun.
    std::function<void(std::size_t peer, std::shared_ptr<const net::Frame>)> replay_frame;
  };
  explicit Core(Parts parts);
  ~Core();

  /// Re-executes the undecided bodies on disk and starts consensus. `network` must outlive the core.
  void start(net::PeerNetwork& network);
  /// Cancels all timers, and responds to waiting clients with kPending.
  void stop();

  /// Responds to waiting clients with kPending. Later submissions are rejected with UNAVAILABLE.
  void drain();
  /// Stores the published checkpoint, as CheckpointSaver::update() describes.
  void store_checkpoint(const std::string& note, bool is_complete);
  /// Stores and logs a validator's two contradicting checkpoint signatures.
  void record_evidence(const CheckpointContradiction& pair) { evidence_.record(pair); }
  void submit(EnvelopePtr envelope, SteadyTime deadline, SubmitCallback callback);
  void find(const Digest& id, const SubmitCallback& callback);
  /// The next three functions handle the network's events. REQUIRES: start() has been called.
  void peer_connected(std::size_t peer, const net::PeerHello& hello);
  void peer_disconnected(std::size_t peer, const Error& why);
  void deliver(std::size_t peer, PeerInput input);
  /// Updates the peer's known log size and clock offset from a verified checkpoint signature.
  void on_checkpoint_signature(std::size_t peer, LogSize size, const Cosignature& cosignature);
  /// Penalizes a peer for a message that no honest node would send: counts the reason, logs it, and closes the
  /// connection.
  void punish(std::size_t peer, const Error& why);
  [[nodiscard]] CoreStatus status() const;
  /// Probes validators that have been silent, and marks those that do not respond as offline. Call it once a second.
  void check_peer_liveness();
  /// Returns the addresses of the disconnected peers if the node is connected to fewer validators than it needs for a
  /// quorum. Otherwise returns an empty list.
  [[nodiscard]] std::vector<std::string> unreachable_addresses() const;
  /// Handles the history of validator sets that ValidatorDiscovery fetched. Checks the disaster recoveries in that
  /// history against the local log, and accepts the newest validators as peers.
  void on_validators_discovered(const EpochSets& epochs);
  /// Applies the settings `peers` and `peer_keys`.
  void configure_peers(std::map<std::string, std::string> addresses, std::map<std::string, PublicKey> keys);
  /// Returns the current validators and peers. May also be called from another thread before start().
  [[nodiscard]] const Membership& membership() const { return membership_; }
  /// Sends a checkpoint signature to one peer, or to all if `peer` is nullopt.
  void send_checkpoint(const CheckpointVote& vote, std::optional<std::size_t> peer);
  /// Returns the number of vote journal syncs since startup. Thread-safe.
  [[nodiscard]] std::uint64_t journal_syncs() const;

 private:
  // The messages of one consensus step, held back until its journal records and block bodies are durable.
  struct PendingPersist {
    std::uint64_t last_sequence{};
    std::size_t outstanding{};
    std::vector<consensus::Outgoing> send;
  };

  // Finalized blocks and checkpoints (core_commits.cc).
  void finalize(const consensus::Actions& actions);
  void on_committed(const std::vector<ExecutedPtr>& blocks, const std::shared_ptr<const storage::Snapshot>& snapshot);
  void schedule_checkpoint(const BlockHeader& header, const Digest& root, bool closes_epoch);
  void sign_checkpoint(LogSize size, const Digest& root);

  // The consensus loop and vote persistence (core.cc).
  void start_voting();
  void start_replica(std::vector<consensus::JournalRecord> journal);
  void step(consensus::Input input);
  void process_inputs();
  /// Performs the actions that the replica returns when it starts or enters an epoch.
  void perform_initial_actions(consensus::Actions actions);
  void perform(consensus::Actions actions);
  void persist(std::vector<consensus::JournalRecord> records, std::vector<consensus::Outgoing> send);
  void release_persisted();
  void wake_at(std::optional<TimeMs> time);
  void update_work();
  void update_work_later();
  void on_more_work();
  void arm_heartbeat();
  void keep_certificates(const std::vector<consensus::QuorumCertificate>& certificates);

  // This node's role in the current epoch (core_voting.cc).
  [[nodiscard]] std::optional<consensus::ValidatorIndex> self() const;
  [[nodiscard]] consensus::Config consensus_config() const;
  [[nodiscard]] consensus::BlockRef final_block() const;
  void on_own_vote(Epoch epoch, View view);
  void announce_voting_status();
  void send_voting_status(std::size_t peer);
  void begin_next_epoch();
  void start_epoch_consensus();
  void send_certificate(std::size_t peer, const consensus::QuorumCertificate& certificate);
  void answer_follower(std::size_t peer, const consensus::QuorumCertificateRequest& request);
  void notify_followers(const consensus::QuorumCertificate& finalization);

  // Following a disaster recovery, or halting if it contradicts the log (core_recovery.cc).
  void on_recovery_certificate(std::size_t peer, const consensus::QuorumCertificate& certificate);
  void examine_past_certificate(std::size_t peer, const OtherEpochFrame& frame);
  void recheck_pending_recovery();
  void scan_for_recoveries();
  void send_recoveries(std::size_t peer);
  void send_conflicting_finalization(std::size_t peer, Epoch epoch);
  void halt();
  [[nodiscard]] bool is_halted() const { return conflicts_.halted_by().has_value(); }
  [[nodiscard]] Error halt_error() const;

  // Status reporting (core_status.cc).
  [[nodiscard]] std::optional<std::string> offline_reason(consensus::ValidatorIndex validator,
                                                          std::int64_t ahead_ms) const;
  [[nodiscard]] const PeerInfo* peer_info_of(consensus::ValidatorIndex validator) const;
  [[nodiscard]] std::int64_t median_clock_offset() const;
  [[nodiscard]] Height height_of(LogSize size) const;
  [[nodiscard]] bool is_behind() const;
  [[nodiscard]] bool is_key_refused() const;
  [[nodiscard]] ValidatorStatus status_of(consensus::ValidatorIndex validator, std::int64_t median_ms) const;

  // Offline validators (core_liveness.cc).
  void schedule_offline_report();
  void report_offline_validators();

  // Rules versions (core_rules.cc).
  [[nodiscard]] std::vector<std::pair<std::string, std::uint32_t>> rules_of_validators() const;
  [[nodiscard]] std::optional<ledger::Refusal> refuse_early_envelope(const OpenedEnvelope& envelope) const;
  [[nodiscard]] bool needs_future_rules(const OpenedEnvelope& envelope) const;
  void stop_if_rules_unsupported(const storage::Snapshot& state);

  // Building, storing and fetching blocks (core_blocks.cc).
  void build(const consensus::BuildRequest& request);
  void on_proposal(std::size_t peer, ProposalFrame frame);
  void retry_waiting();
  void fetch(const consensus::FetchBlock& request);
  void request_range(std::size_t peer, LogIndex first, std::uint64_t count, LogSize target);
  void on_body(std::size_t peer, BlockFrame body);
  void block_executed(const ExecutedPtr& block);
  void forget_decided();

  // Peer messages (core_peers.cc).
  void send_initial_state(std::size_t peer);
  void receive(std::size_t peer, const consensus::Message& message, Epoch message_epoch);
  void send(const consensus::Outgoing& outgoing);
  bool encode_proposal(const consensus::Proposal& proposal, v1::Proposal& out) const;

  // Envelopes from peers and for peers (core_envelopes.cc).
  std::optional<std::uint64_t> admit_envelope(const Pool::Unvalidated& unvalidated, bool may_dry_run);
  void on_envelopes(std::size_t peer, const EnvelopesFrame& frame);
  std::uint64_t dry_run_envelope(const Pool::Unvalidated& unvalidated);
  void on_offer(std::size_t peer, EnvelopeOfferFrame offer);
  void offer_pool(consensus::ValidatorIndex leader);

  Parts parts_;
  consensus::Ed25519VoteSigner signer_;
  Execution execution_;
  Membership membership_;
  Pool pool_;
  std::optional<JournalWriter> journal_;
  StoreWriter store_writer_;
  CheckpointSaver checkpoint_saver_;
  EvidenceRecorder evidence_;
  RecoveryConflicts conflicts_;
  std::optional<consensus::QuorumCertificate> pending_recovery_;  // the recovery that `catch_up_` is fetching
  std::optional<consensus::QuorumCertificate> newest_recovery_;   // the newest recovery in the final log
  Epoch next_unscanned_epoch_{1};  // the first epoch that scan_for_recoveries() has not examined
  std::unique_ptr<CatchUp> catch_up_;
  std::optional<consensus::Replica> replica_;
  std::deque<std::pair<Epoch, consensus::Input>> inputs_;  // queued replica inputs, with their epochs
  bool stepping_{};
  PeerConnections connections_;
  Gossip gossip_;
  EnvelopeOffers offers_;
  ClientIntake intake_;
  VotingEligibility eligibility_;
  UndecidedBodies bodies_;
  PeerRequestHandler request_handler_;
  BodyFetch body_fetch_;
  Proposals proposals_;
  CommitPipeline commits_;
  EpochManager epochs_;
  std::map<std::size_t, PeerInfo> peer_info_;  // every peer that has connected or failed to connect

  Timer wake_timer_;
  Timer heartbeat_timer_;
  Timer idle_checkpoint_timer_;
  Timer offline_report_timer_;
  enum class OfflineReport { kAwaitsQuorum, kScheduled, kDone };
  OfflineReport offline_report_{OfflineReport::kAwaitsQuorum};
  std::optional<TimeMs> wake_time_;
  bool announced_voting_{true};  // the last voting status sent; peers assume true by default
  bool heartbeat_due_{};
  bool work_signalled_{};
  bool work_update_posted_{};
  bool stopping_{};

  std::deque<PendingPersist> pending_;
  SteadyTime last_progress_;
  const SteadyTime started_at_;
};

}  // namespace kimberlite::runtime
