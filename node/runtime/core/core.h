// The core: one thread that owns consensus, the pool and execution, and turns consensus actions into disk and network
// work. Everything here runs on that thread unless a comment says otherwise. No locks inside.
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
#include "node/runtime/core/client_intake.h"
#include "node/runtime/core/commit_pipeline.h"
#include "node/runtime/core/epoch_manager.h"
#include "node/runtime/core/kept_evidence.h"
#include "node/runtime/core/peer_note.h"
#include "node/runtime/core/proposals.h"
#include "node/runtime/core/recovery_conflicts.h"
#include "node/runtime/core/voting_right.h"
#include "node/runtime/machine/disk_writer.h"
#include "node/runtime/machine/metrics.h"
#include "node/runtime/machine/timer.h"
#include "node/runtime/peers/checkpoints.h"
#include "node/runtime/peers/membership.h"
#include "node/runtime/peers/peer_inbox.h"
#include "node/runtime/peers/peer_lines.h"
#include "node/runtime/sync/body_fetch.h"
#include "node/runtime/sync/catch_up.h"
#include "node/runtime/sync/peer_answers.h"
#include "node/runtime/sync/state_snapshots.h"
#include "proto/epoch_chain.h"
#include "proto/genesis.h"

namespace kimberlite::v1 {
class PeerMessage;
class Proposal;
}  // namespace kimberlite::v1

namespace kimberlite::runtime {

/// After so long without a new final block the log up to the newest is signed.
inline constexpr std::int64_t kQuietMs = 20;
/// While blocks follow one another, the log is signed at heights that this divides.
inline constexpr std::uint64_t kCheckpointEveryBlocks = 8;
/// Over one connection, a node examines or sends at most this many certificates that may show a fork. Each costs the
/// verification of a quorum's signatures.
inline constexpr std::size_t kForkCertificatesMax = 8;
/// Bytes of undecided bodies on disk. Above them a replica votes for, and proposes, blocks of one envelope at most: it
/// may give up no body that it voted for, and where nobody took any more, nothing would ever become final.
inline constexpr std::uint64_t kUndecidedBytesMax = 256UL * 1024 * 1024;
/// After so long without a call from any peer that should call, the node's port is doubted.
inline constexpr std::int64_t kUncalledMs = 10'000;

/// What a node knows of a validator's, perhaps its own.
struct ValidatorStatus {
  std::string participant;
  bool away{};                    ///< it cannot vote now
  std::string why;                ///< why not, or what else is wrong; empty: nothing is known
  Height height;                  ///< final there, at least; 0: it has said nothing since the start
  std::string software;           ///< empty as above
  std::uint32_t rules{};          ///< newest number that it knows; 0 as above
  std::int64_t clock_ahead_ms{};  ///< of the middle of all clocks; negative: behind
};

/// Where the node stands; a consistent copy.
struct CoreStatus {
  consensus::ReplicaStatus replica;
  Epoch epoch;
  std::size_t validators{};  ///< in the epoch's set
  bool votes{};              ///< our key is one of them and its journal is whole
  std::string role;          ///< why it does not vote; empty if it does
  std::string why;           ///< what it waits for, with participants' names; empty if nothing
  bool progressing{};
  std::vector<std::string> away;  ///< participants whose node cannot vote now, our own among them
  std::vector<ValidatorStatus> by_validator;
  std::int64_t clock_ahead_ms{};             ///< our own
  std::vector<std::string> warnings;         ///< what the operator should mend, a sentence each
  std::vector<std::string> skipped_leaders;  ///< participants that get no time in their next turn
  std::uint64_t pool_envelopes{};
  std::uint64_t pool_bytes{};
  std::uint64_t submissions_waiting{};
  std::uint64_t evidence{};
  std::uint64_t recovery_conflicts{};  ///< that the operator has not dismissed
  std::uint64_t undecided_blocks{};
  std::uint64_t undecided_bytes{};  ///< of bodies on disk
  bool catching_up{};
  std::uint32_t rules{};  ///< newest number on the final state
};

/// What a node is made of, whoever drives it. All that is referred to outlives it.
struct NodeParts {
  const GenesisDocument& genesis;
  const SecretKey& key;
  std::map<std::string, std::string> addresses;  ///< of peers by participant, over what the roll says
  std::map<std::string, PublicKey> known_keys;   ///< of peers by participant, which this log may not name yet
  storage::Store& store;
  std::unique_ptr<storage::VoteJournal> journal;  ///< null: this key may not vote
  std::string follower_reason;                    ///< why, if so
  std::int64_t delta_ms{};
  std::int64_t heartbeat_ms{};
  std::size_t pool_envelopes_max{};
  std::size_t submissions_max{};
  std::size_t verify_threads{};
  std::size_t undecided_blocks_max{kTreeBlocksMax};  ///< in memory; others are read again where they are needed
  std::uint64_t undecided_bytes_max{kUndecidedBytesMax};
  boost::asio::io_context& context;             ///< run by the core thread alone
  boost::asio::any_io_executor workers;         ///< signatures, and answers to nodes that catch up
  boost::asio::any_io_executor journal_thread;  ///< of one thread, as the next; both finish before the core goes
  boost::asio::any_io_executor store_thread;
  /// Called on the core thread after each commit, with the new final state.
  std::function<void(std::shared_ptr<const storage::Snapshot>)> committed;
  /// Called on the core thread with the blocks of each commit; may be empty.
  std::function<void(const std::vector<ExecutedPtr>&)> blocks_final;
  /// Called on the core thread, once: this release cannot go on, and the node is to be stopped.
  std::function<void(const Error& why)> ended;
  std::vector<StoredConflict> recovery_conflicts = {};  ///< of earlier runs
  /// Stores a new serialised v1::RecoveryConflict durably. Called on the core thread; may be empty.
  std::function<void(const std::string&)> keep_conflict = {};
  /// Called on the core thread, once, when a recovery contradicts the final log. `why` is the UNAVAILABLE error that
  /// every query must get from then on. May be empty.
  std::function<void(const Error& why)> halted = {};
};

class Core {
 public:
  struct Parts : NodeParts {
    Checkpoints& checkpoints;
    StateSnapshots& snapshots;
    Metrics& metrics;
    /// Called on the core thread when an epoch begins, before anything of it is said.
    std::function<void(Epoch, const ValidatorSet&)> epoch_begun;
    /// Takes a frame of the new epoch that waited for it.
    std::function<void(std::size_t peer, std::shared_ptr<const net::Frame>)> receive_again;
  };
  explicit Core(Parts parts);
  ~Core();

  /// Executes undecided bodies again and starts consensus. `network` outlives the core.
  void start(net::PeerNetwork& network);
  /// Cancels timers, answers waiting clients with kPending.
  void stop();

  /// Answers everybody who waits; later submissions are refused with UNAVAILABLE.
  void drain();
  /// Keeps the published checkpoint for the next start.
  void store_checkpoint(const std::string& note);
  /// Keeps the pair for ever, and says so.
  void record_evidence(const CheckpointContradiction& pair) { evidence_.keep(pair); }
  void submit(EnvelopePtr envelope, SteadyTime deadline, SubmitCallback callback);
  void find(const Digest& id, const SubmitCallback& callback);
  /// As the next two, REQUIRES: started; the network comes after that (node.cc).
  void peer_connected(std::size_t peer, const net::PeerHello& hello);
  void peer_disconnected(std::size_t peer, const Error& why);
  void deliver(std::size_t peer, PeerInput input);
  /// The peer signed a log of this size, whose signature holds.
  void hear_signature(std::size_t peer, LogSize size, const std::optional<Cosignature>& cosignature);
  /// The peer sent what no honest node sends: counts it by its reason, names the peer and ends its connection.
  void punish(std::size_t peer, const Error& why);
  [[nodiscard]] CoreStatus status() const;
  /// Probes validators that have been silent, and marks those that do not respond as offline. Call it once a second.
  void check_peer_liveness();
  /// Returns the addresses of the validators that are not connected, if the node lacks a quorum without them.
  [[nodiscard]] std::vector<std::string> out_of_reach() const;
  /// Tells which nodes vote in a later epoch than ours, so that they are let in.
  void know_validators(const EpochSets& epochs);
  /// Who votes and who our peers are. On the core thread, or before start().
  [[nodiscard]] const Membership& membership() const { return membership_; }
  /// Sends our newest checkpoint signature to one peer, or to all.
  void send_checkpoint(const CheckpointVote& vote, std::optional<std::size_t> peer);
  /// Syncs of the vote journal since start. Thread-safe.
  [[nodiscard]] std::uint64_t journal_syncs() const;

 private:
  // Messages that may leave only once a step's records and bodies are on disk.
  struct PendingPersist {
    std::uint64_t last_sequence{};
    std::size_t outstanding{};
    std::vector<consensus::Outgoing> send;
  };

  // core_commits.cc
  void finalize(const consensus::Actions& actions);
  void on_committed(const std::vector<ExecutedPtr>& blocks, const std::shared_ptr<const storage::Snapshot>& snapshot);
  void consider_checkpoint(const BlockHeader& header, const Digest& root, bool closes_epoch);
  void sign_checkpoint(LogSize size, const Digest& root);

  // core.cc: consensus and disk
  void begin_to_vote();
  void start_replica(std::vector<consensus::JournalRecord> journal);
  void step(consensus::Input input);
  void take_inputs();
  /// Carries out what a replica wants that starts, or begins an epoch.
  void begin(consensus::Actions actions);
  void perform(consensus::Actions actions);
  void persist(std::vector<consensus::JournalRecord> records, std::vector<consensus::Outgoing> send);
  void release_persisted();
  void wake_at(std::optional<TimeMs> time);
  void update_work();
  void update_work_later();
  void told_more_work();
  void arm_heartbeat();
  void keep_certificates(const std::vector<consensus::QuorumCertificate>& certificates);

  // core_epochs.cc: the set of validators changes
  [[nodiscard]] std::optional<consensus::ValidatorIndex> self() const;
  [[nodiscard]] consensus::Config consensus_config() const;
  [[nodiscard]] consensus::BlockRef final_block() const;
  void say_whether_we_vote();
  void send_standing(std::size_t peer);
  void begin_next_epoch();
  void start_epoch_consensus();
  void send_certificate(std::size_t peer, const consensus::QuorumCertificate& certificate);
  void tell_followers(const consensus::QuorumCertificate& finalization);

  // core_recovery.cc: disaster recoveries, and halting when one contradicts the log
  void take_rescue(std::size_t peer, const consensus::QuorumCertificate& certificate);
  void examine_past_certificate(std::size_t peer, const OtherEpochFrame& frame);
  void recheck_pending_recovery();
  void note_recoveries();
  void send_recoveries(std::size_t peer);
  void show_own_side(std::size_t peer, Epoch epoch);
  void halt();
  [[nodiscard]] bool is_halted() const { return conflicts_.halted_by().has_value(); }
  [[nodiscard]] Error halt_error() const;

  // core_status.cc: what status pages say
  [[nodiscard]] std::optional<std::string> why_away(consensus::ValidatorIndex validator, std::int64_t ahead_ms) const;
  [[nodiscard]] const PeerNote* note_of(consensus::ValidatorIndex validator) const;
  [[nodiscard]] std::int64_t middle_of_clocks() const;
  [[nodiscard]] Height height_of(LogSize size) const;
  [[nodiscard]] bool is_behind() const;
  [[nodiscard]] bool calls_us(consensus::ValidatorIndex validator) const;
  [[nodiscard]] std::string why_nobody_calls() const;
  [[nodiscard]] ValidatorStatus status_of(consensus::ValidatorIndex validator, std::int64_t middle_ms) const;

  // core_rules.cc: which rules the nodes know
  [[nodiscard]] std::vector<std::pair<std::string, std::uint32_t>> rules_of_validators() const;
  [[nodiscard]] std::optional<ledger::Refusal> refuse_early_rules(const OpenedEnvelope& envelope) const;
  [[nodiscard]] bool is_too_early(const OpenedEnvelope& envelope) const;
  void end_if_too_old(const storage::Snapshot& state);

  // core_blocks.cc: building, storing, fetching
  void build(const consensus::BuildRequest& request);
  void take_proposal(std::size_t peer, ProposalFrame frame);
  void retry_waiting();
  void fetch(const consensus::FetchBlock& request);
  void ask_for_range(std::size_t peer, LogIndex first, std::uint64_t count, LogSize target);
  void on_body(std::size_t peer, BlockFrame body);
  void block_executed(const ExecutedPtr& block);
  void forget_decided();

  // core_peers.cc: messages
  void greet(std::size_t peer);
  void receive(std::size_t peer, const consensus::Message& message, Epoch spoken);
  void send(const consensus::Outgoing& outgoing);
  bool encode_proposal(const consensus::Proposal& proposal, v1::Proposal& out) const;
  std::optional<std::uint64_t> take_envelope(const Pool::Untried& untried, bool may_try);
  void take_envelopes(std::size_t peer, const EnvelopesFrame& frame);
  std::uint64_t try_envelope(const Pool::Untried& untried);
  void forward_pool(consensus::ValidatorIndex leader);

  Parts parts_;
  consensus::Ed25519VoteSigner signer_;
  Execution execution_;
  Membership membership_;
  Pool pool_;
  std::optional<JournalWriter> journal_;
  StoreWriter store_writer_;
  KeptEvidence evidence_;
  RecoveryConflicts conflicts_;
  std::optional<consensus::QuorumCertificate> pending_recovery_;  // that catch_up_ is heading for
  std::optional<consensus::QuorumCertificate> newest_recovery_;   // in the final log
  Epoch unread_link_{1};  // the first epoch whose link note_recoveries() has not read
  std::unique_ptr<CatchUp> catch_up_;
  std::optional<consensus::Replica> replica_;
  std::deque<std::pair<Epoch, consensus::Input>> inputs_;  // for it, and when they came up
  bool stepping_{};
  PeerLines lines_;
  ClientIntake intake_;
  VotingRight right_;
  UndecidedBodies bodies_;
  PeerAnswers answers_;
  BodyFetch body_fetch_;
  Proposals proposals_;
  CommitPipeline commits_;
  EpochManager epochs_;
  std::map<std::size_t, PeerNote> notes_;  // of each peer that was ever connected, or tried to be

  Timer wake_timer_;
  Timer heartbeat_timer_;
  Timer quiet_timer_;
  std::optional<TimeMs> wake_time_;
  bool said_that_we_vote_{true};  // or nothing, which means the same
  bool heartbeat_due_{};
  bool was_called_{};  // by a peer that should, since the start
  bool told_work_{};
  bool work_update_posted_{};
  bool stopping_{};

  std::deque<PendingPersist> pending_;
  SteadyTime last_progress_;
  const SteadyTime started_;
};

}  // namespace kimberlite::runtime
