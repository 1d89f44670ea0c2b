// PeerInbox parses frames from peers and verifies their structure and signatures, mostly on the worker threads. It
// posts valid messages to the core thread, and reports invalid ones to `punish`. Peers are served round-robin on both
// the workers and the core thread, so one peer's flood delays the others by at most one task. Thread-safe.
#pragma once

#include <atomic>
#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/io_context.hpp>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "consensus/messages.h"
#include "node/net/peer_network.h"
#include "node/runtime/peers/checkpoints.h"
#include "node/runtime/peers/fair_queue.h"
#include "node/runtime/peers/verified_envelope_cache.h"
#include "node/runtime/peers/verified_votes.h"
#include "proto/messages/envelope.h"
#include "proto/validators/validator_set.h"

namespace kimberlite::v1 {
class LogRange;
class PeerMessage;
}  // namespace kimberlite::v1

namespace kimberlite::runtime {

/// Maximum number of envelope ids in one request or proposal.
inline constexpr int kEnvelopeIdsMax = 4'096;
/// Maximum number of envelope ids in one offer. A leader needs only enough to propose a block.
inline constexpr int kOfferedIdsMax = 32;

/// A proposal, with its block's record and the ids of its envelopes.
struct ProposalFrame {
  consensus::Proposal proposal;
  std::string record_leaf;
  std::vector<Digest> envelope_ids;
};
struct EnvelopesFrame {
  std::vector<EnvelopePtr> envelopes;
};
struct EnvelopeRequestFrame {
  std::vector<Digest> ids;
};
struct EnvelopeOfferFrame {
  std::vector<Digest> ids;
};
struct BlockRequestFrame {
  Digest digest;
};
struct BlockFrame {
  Digest digest;
  std::string record_leaf;
  std::vector<EnvelopePtr> envelopes;
  bool unreadable{};  ///< true if envelopes were skipped because they need a newer rules version
};
struct LogRangeRequestFrame {
  LogIndex first;
  LogSize target;
  std::uint64_t count{};  ///< the maximum number of leaves to return
};
struct LogRangeFrame {
  LogIndex first;
  LogSize target;
  std::vector<Digest> before;  ///< the Merkle peaks of the log before `first`
  std::vector<std::string> leaves;
  std::vector<Digest> consistency;
};

/// The three requests that a node sends while it joins from a snapshot.
struct SnapshotRequestFrame {};
struct StateChunkRequestFrame {
  Height height;
  std::uint32_t chunk{};
};
struct EpochLinksRequestFrame {
  Epoch first;
};

/// A peer's report of whether its key currently votes (`standing` in the schema).
struct VotingStatusFrame {
  bool votes{};
};

/// A consensus message for an epoch other than the inbox's current one. It has not been verified.
struct OtherEpochFrame {
  Epoch epoch;
  std::shared_ptr<const net::Frame> frame;
  std::optional<Digest> finalized;  ///< the finalized block, if the message is a finalization
  /// The view, if the message is a vote of a later epoch that this node's own key has signed. That much is verified.
  std::optional<View> own_vote = {};
};

/// A parsed peer message, as delivered to the core thread.
using PeerInput =
    std::variant<consensus::VoteMessage, consensus::QuorumCertificate, consensus::QuorumCertificateRequest,
                 ProposalFrame, OtherEpochFrame, EnvelopesFrame, EnvelopeRequestFrame, EnvelopeOfferFrame,
                 BlockRequestFrame, BlockFrame, LogRangeRequestFrame, LogRangeFrame, SnapshotRequestFrame,
                 StateChunkRequestFrame, EpochLinksRequestFrame, VotingStatusFrame>;

/// Converts a log range message and checks its structure; verify_range() checks its proof. Fails with MALFORMED or
/// FIELD_OUT_OF_RANGE.
Result<LogRangeFrame> open_range(const v1::LogRange& message);

/// Frames up to this size (votes, requests, one or two envelopes) are verified inline on the network thread, because
/// waking a worker costs more than their few signatures. Certificates always go to the workers.
inline constexpr std::size_t kInlineFrameBytesMax = 1'024;
/// Proposals up to this size are verified directly on the network thread. The size fits kEnvelopeIdsMax envelope ids. A
/// proposal has only one signature and the whole network waits for it, so it must not queue behind its sender's
/// envelopes.
inline constexpr std::size_t kInlineProposalBytesMax = 144 * 1'024;
/// Maximum number of consecutive frames from one peer that are verified directly on the network thread. Further ones go
/// to the workers, so that a flood does not delay the other peers' votes.
inline constexpr std::size_t kConsecutiveInlineMax = 16;
/// Number of envelopes from one frame that are verified and delivered before the other peers get a turn.
inline constexpr std::size_t kEnvelopesPerTurn = 64;

class PeerInbox {
 public:
  struct Parts {
    Digest chain_id;
    Epoch epoch;
    ValidatorSet validators;
    /// Verifies and records a checkpoint signature. Called on a worker or the network thread.
    std::function<Result<void>(std::size_t peer, const CheckpointVote&)> checkpoint;
    /// Receives the number of signatures verified, for the metrics. Called on any thread.
    std::function<void(std::size_t count)> verified;
    PublicKey own_key = {};
  };
  using Deliver = std::function<void(std::size_t peer, PeerInput)>;
  using Punish = std::function<void(std::size_t peer, const Error&)>;
  /// `deliver` is called on the core thread. `punish` is called on whichever thread verified the frame.
  PeerInbox(Parts parts, boost::asio::any_io_executor workers, boost::asio::io_context& core, Deliver deliver,
            Punish punish);

  /// Switches the epoch and the validator set against which consensus messages are verified.
  void begin_epoch(Epoch epoch, const ValidatorSet& validators);
  /// Sets the newest view that is final in the current epoch. The node has no use for certificates up to that view, so
  /// the inbox does not verify them.
  void set_final_view(View view) { voters()->final_view = view.value; }
  /// Accepts a frame for verification. Called on the network thread, or on the core thread to replay a buffered frame.
  void receive(std::size_t peer, std::shared_ptr<const net::Frame> frame);
  /// Caches a client's envelope whose signature has been verified, so that copies from peers skip verification.
  void add_verified_envelope(const EnvelopePtr& envelope) { verified_cache_.add(envelope); }

 private:
  /// What the inbox knows about the current epoch.
  struct Voters {
    Epoch epoch;
    VerifiedVotes votes;
    std::atomic<std::uint64_t> final_view{};

    [[nodiscard]] bool is_redundant(const consensus::QuorumCertificate& certificate) const;
  };
  /// The progress of verifying one frame, which can take several turns if the frame has many envelopes.
  struct FrameJob {
    std::shared_ptr<const net::Frame> frame;
    std::shared_ptr<const v1::PeerMessage> message;  ///< null until the frame is parsed
    std::vector<EnvelopePtr> envelopes;
    std::size_t opened{};  ///< the number of envelopes processed so far
    bool unreadable{};     ///< true if an envelope needs a newer rules version
  };
  /// A message queued for the core thread. It keeps its frame alive, so that the frame's bytes count against the peer's
  /// inbound limit until the message is handled.
  struct Arrival {
    std::shared_ptr<const net::Frame> frame;
    PeerInput input;
  };
  /// Returns true if the network thread may verify another small frame from this peer inline.
  bool may_process_inline(std::size_t peer);
  /// Parses the job's frame. If it is malformed, penalizes the peer and returns false.
  bool parse(std::size_t peer, FrameJob& job);
  /// Processes the job's frame, or its next kEnvelopesPerTurn envelopes. Returns true when the frame is finished.
  bool process(std::size_t peer, FrameJob& job);
  Result<bool> open_envelopes(std::size_t peer, FrameJob& job);
  Result<EnvelopePtr> open_or_find(const std::string& signed_bytes);
  Result<std::optional<PeerInput>> open_without_envelopes(std::size_t peer, const FrameJob& job) const;
  [[nodiscard]] std::optional<View> own_vote_in(const v1::PeerMessage& message) const;
  static Result<std::optional<PeerInput>> open(const v1::PeerMessage& message, const Voters& voters);
  [[nodiscard]] std::shared_ptr<Voters> voters() const;

  Parts parts_;
  mutable std::mutex mutex_;
  std::shared_ptr<Voters> voters_;
  std::size_t last_peer_{};           ///< the sender of the last small frame
  std::size_t consecutive_inline_{};  ///< the number of consecutive small frames from `last_peer_`
  Deliver deliver_;
  Punish punish_;
  VerifiedEnvelopeCache verified_cache_;
  FairQueue<FrameJob> worker_queue_;    ///< large frames and certificates; runs on the workers
  FairQueue<FrameJob> overflow_queue_;  ///< small frames beyond kConsecutiveInlineMax; runs on the workers
  FairQueue<Arrival> core_queue_;       ///< verified messages; runs on the core thread
};

}  // namespace kimberlite::runtime
