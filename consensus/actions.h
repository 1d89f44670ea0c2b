// The inputs of a replica and the actions that it returns from each step. The comment on each action field states what
// the runtime must do. Thread-safe: plain values.
#pragma once

#include <cstdint>
#include <optional>
#include <variant>
#include <vector>

#include "consensus/messages.h"
#include "consensus/types.h"
#include "proto/base/reason.h"

namespace kimberlite::consensus {

// ---- inputs -------------------------------------------------------------------------------------------------------

/// A message from a peer, already checked by verify_message. `from` is empty if the sender is a follower.
struct Received {
  std::optional<ValidatorIndex> from;
  Message message;
};
/// The connection to a validator was established or re-established. The replica then sends that peer its latest
/// certificates and its own votes. It also echoes the peer's newest votes, so that the peer can detect a rolled-back
/// journal.
struct PeerConnected {
  ValidatorIndex peer{};
};
/// The connection to a validator ended, or could not be established. The replica does not wait for that validator's
/// proposals until PeerConnected arrives (rule 11).
struct PeerDisconnected {
  ValidatorIndex peer{};
};
/// A timer input: a deadline may have passed.
struct Tick {};
/// Reports whether there is work to order: the pool holds an acceptable event, or a heartbeat block is due. If the last
/// Built input had no block, report `true` again when the next event arrives. Repeated reports are harmless.
struct WorkChanged {
  bool has_work{};
};
/// The result of Actions::build. `block` is empty if there was nothing to propose or building failed; the replica then
/// requests another build after Δ/2 while there is work.
/// REQUIRES: a returned block was executed, has the requested parent, and has the view `view`.
struct Built {
  View view;
  std::optional<BlockRef> block;
};
/// The result of Actions::verify: the runtime executed the block on its parent's state and compared the roots.
struct Verified {
  View view;
  Digest block;
  bool valid{};
};
/// A block's body is available locally, executed and durable. Also reported for blocks that this node built or fetched.
struct BodyReady {
  BlockRef block;
};
/// Every journal record up to and including this sequence is on disk.
struct Durable {
  std::uint64_t sequence{};
};
/// Catch-up has advanced the ledger to this final block, which is executed, committed and durable.
struct CaughtUp {
  BlockRef block;
  QuorumCertificate finalization;
};
/// Reports that the vote journal was lost or replaced by an older copy: the log holds a block that our key proposed,
/// but the journal has no vote for that block.
struct RolledBack {};

using Input = std::variant<Received, PeerConnected, Tick, WorkChanged, Built, Verified, BodyReady, Durable, CaughtUp,
                           RolledBack, PeerDisconnected>;

// ---- actions ------------------------------------------------------------------------------------------------------

/// A vote to write to the journal, with the certificate that justified it. Both are read back at the next start (rules
/// 17 and 18).
struct JournalRecord {
  std::uint64_t sequence{};  ///< starts at 1 and has no gaps, also across restarts
  Vote vote;
  std::optional<QuorumCertificate> justification;
};

/// A message to one validator, or to all other validators if `to` is empty.
struct Outgoing {
  std::optional<ValidatorIndex> to;
  Message message;
};

/// Requests a new block to propose in `view`. The block must extend `parent`, the highest certified block. The runtime
/// responds with a Built input.
struct BuildRequest {
  View view;
  BlockRef parent;
};
/// Requests execution of a proposal on its parent. The runtime fetches missing envelopes, trying the proposer first,
/// and responds with Verified.
struct VerifyRequest {
  View view;
  BlockRef block;
  ValidatorIndex leader{};  ///< the leader of `view`, which proposed the block
};
/// Requests the body of a certified block. The runtime fetches it from `voters`, executes it, makes it durable and
/// responds with BodyReady. The replica repeats the request while the body is missing, so keep only one fetch per
/// digest.
///
/// The block's ancestors may be unknown locally, and every node may have dropped their certificates. The runtime
/// therefore follows the parent digests in the block records, fetching each ancestor until it reaches an executed
/// block, and then executes them in height order.
struct FetchBlock {
  Digest digest;
  std::vector<ValidatorIndex> voters;
};
/// Proof of equivocation: two votes by one validator, of which an honest validator signs at most one. The runtime
/// stores it permanently.
struct Evidence {
  ValidatorIndex validator{};
  Vote first;
  Vote second;
};

/// A signed message that the replica ignored, and the reason:
/// - FIELD_OUT_OF_RANGE: a vote more than 2n views ahead. An honest validator can send one if this replica is behind.
/// - WRONG_PARTY: a proposal by a validator that does not lead the view.
/// - PROOF_INVALID: a proposal whose parent or height contradicts the known certificates.
struct Refusal {
  ValidatorIndex validator{};
  Reason reason{};
};

/// The actions that the runtime must perform after a step. There are two ordering constraints:
/// - Send the messages in `send_after_persist` only when the records in `persist` are on disk.
/// - Write the certificates in `keep` after committing the blocks in `finalized`, because a commit deletes all saved
///   certificates.
struct Actions {
  /// Write these to the vote journal and sync. Then call step(Durable{last sequence}). A notarize record also waits
  /// until its block's body is durable.
  std::vector<JournalRecord> persist;
  /// Messages that may be sent immediately.
  std::vector<Outgoing> send;
  /// Messages that may be sent only when `persist` of this step and of all earlier steps is durable.
  std::vector<Outgoing> send_after_persist;
  std::optional<BuildRequest> build;
  std::vector<VerifyRequest> verify;
  /// Newly final blocks in height order, all with their bodies available. Commit them in one batch. `finalization`
  /// certifies the last block.
  std::vector<BlockRef> finalized;
  std::optional<QuorumCertificate> finalization;
  std::vector<FetchBlock> fetch;
  /// A finalization whose block is too far ahead to fetch block by block. The runtime must download the log at least up
  /// to that block, from any node that has it, and then respond with a CaughtUp input. Until then the replica returns
  /// no second request and no `finalized` blocks.
  std::optional<QuorumCertificate> catch_up;
  /// If set, the current leader, which has not proposed within half of its timeout. Offer it the pending envelopes,
  /// because it may be missing them.
  std::optional<ValidatorIndex> forward_pool_to;
  std::vector<Evidence> evidence;
  /// Ignored messages, used only for metrics. A step returns few of them.
  std::vector<Refusal> refused;
  /// Certificates to save outside the vote journal, a ring buffer that may soon overwrite them. Write them to disk,
  /// pass them back in `Recovered` after a restart, and delete them at the next commit. No other action waits for this
  /// write.
  std::vector<QuorumCertificate> keep;
  /// Set once, when the replica detects that our key cast votes that the journal does not hold (the journal was rolled
  /// back). The key must not vote again. Persist this flag, because after a restart the replica might not see those
  /// votes again.
  bool rolled_back{};
  /// The latest time at which the runtime must call step(Tick). Empty if no timer is running.
  std::optional<TimeMs> wake_at;
};

}  // namespace kimberlite::consensus
