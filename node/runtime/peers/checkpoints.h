// Checkpoints signs prefixes of the log, collects the other validators' signatures, and publishes the newest prefix
// that has 2f+1 of them. The published form is a signed note: the checkpoint's text followed by signature lines. Late
// signatures are added to that note. Some log clients trust only one validator's key, so readers are served the newest
// prefix that all validators signed, as long as it is recent.
//
// Invariant (S6 in consensus/README.md): only the final, durable prefixes passed to sign() are signed, and only
// prefixes passed to sign() or add_local_root() are published. Thread-safe.
#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "node/runtime/platform/clock.h"
#include "proto/log/checkpoint.h"
#include "proto/validators/validator_set.h"

namespace kimberlite::runtime {

/// Maximum number of signatures kept per validator. A validator's own oldest signature is evicted first, so it cannot
/// displace those of others.
inline constexpr std::size_t kCheckpointVotesPerSignerMax = 256;
/// A checkpoint that has every validator's signature is served to readers for up to this long after a newer checkpoint
/// is published. This gives the slowest validator time to sign the newer one.
inline constexpr std::int64_t kCompletePreferredMs = 5'000;
/// Maximum number of proof requests that may wait for a checkpoint. Further ones are rejected.
inline constexpr std::size_t kCheckpointWaitersMax = 1'024;

/// A validator's signature on a log prefix, as nodes exchange it.
struct CheckpointVote {
  LogSize size;
  Digest root;
  PublicKey key;
  Signature signature;
  Cosignature cosignature;
};

/// Two signatures by one validator on different roots for the same log size. An honest node never produces such a pair,
/// even after losing its disk, because it signs only final and durable prefixes.
struct CheckpointContradiction {
  Validator signer;
  CheckpointVote first;  ///< the vote with the smaller root, which makes the pair's order canonical
  CheckpointVote second;
};

/// The validators whose checkpoint signatures count. The previous epoch's set signs prefixes up to the block that
/// closed that epoch, and the current set signs longer ones.
struct CheckpointSigners {
  ValidatorSet before;
  LogSize closed;  ///< the log size at the end of the previous epoch; 0 in the first epoch
  ValidatorSet now;

  [[nodiscard]] const ValidatorSet& of(LogSize size) const { return size > closed ? now : before; }
};

class Checkpoints {
 public:
  /// Receives the published checkpoint note, with its cosignatures, each time it is replaced or gains a signature.
  /// `is_complete` is true if every validator has signed it. Calls are made in order and under the lock, so the
  /// callback must only queue the note for later processing.
  using Published = std::function<void(const std::string& note, bool is_complete)>;
  /// Receives one contradiction for each additional root that a validator signs for the same size. It runs under the
  /// lock.
  using Contradicted = std::function<void(const CheckpointContradiction& contradiction)>;
  /// `stored` is the note that was published before the last restart, or empty if there is none.
  Checkpoints(std::string origin, CheckpointSigners signers, std::string stored, Published published,
              Contradicted contradicted);

  /// Switches to a new epoch's signers. Signatures that arrived before the switch count from now on if their keys are
  /// in the new set. This includes signatures by keys that were unknown on arrival, of which the newest from each peer
  /// was kept.
  void begin_epoch(CheckpointSigners signers);

  /// Records a final and durable prefix without signing it, and publishes it if a quorum has signed it. From then on,
  /// add() rejects signatures on a different root for this size.
  void add_local_root(LogSize size, const Digest& root);
  /// Signs a final and durable prefix with this node's key. The signature counts towards the quorum if the key is a
  /// validator's.
  CheckpointVote sign(LogSize size, const Digest& root, const SecretKey& key);
  /// Verifies and adds a signature that `peer` sent. A signature by an unknown key is kept for a later epoch, because
  /// the peer may be epochs ahead and an idle network would not resend it.
  ///
  /// Fails with BAD_SIGNATURE, or with LOG_INCONSISTENT if the root differs from the local log's, which means that the
  /// signer or this node is faulty.
  Result<void> add(std::size_t peer, const CheckpointVote& vote);

  struct Note {
    std::string bytes;  ///< the signed note without cosignatures; empty if none is published
    LogSize size;
    std::size_t signatures{};
    std::string cosigned;  ///< the same note with the cosignatures appended
    std::size_t cosignatures{};
  };
  [[nodiscard]] Note newest() const;
  /// The note to serve to log readers, and the validator set that signs a log of its size.
  struct Served {
    Note note;
    ValidatorSet validators;
  };
  /// Returns the checkpoint note to serve to log readers. This is the newest note, unless one with every validator's
  /// signature was superseded less than kCompletePreferredMs ago; then it is that fully signed note. The log size never
  /// decreases between calls.
  [[nodiscard]] Served served(NodeClock::time_point now);
  /// Returns this node's newest signature, or nullopt if it has not signed yet.
  [[nodiscard]] std::optional<CheckpointVote> own_newest() const;
  /// Runs the callback `ready` once the published checkpoint covers a log of `size` leaves, immediately if it already
  /// does. Returns false and drops the callback if it would have to wait but cannot: too many are waiting, or close()
  /// was called.
  bool when_covered(LogSize size, std::function<void(const Note&)> ready);
  /// Prepares for shutdown: calls every waiter with an empty note, and accepts no new waiters.
  void close();

 private:
  struct Signatures {
    Signature signature;
    Cosignature cosignature;
  };
  using Signers = std::map<PublicKey, Signatures>;
  [[nodiscard]] bool is_known_signer(const PublicKey& key) const {
    return signers_.now.index_of(key) || signers_.before.index_of(key);
  }
  [[nodiscard]] Note write_note(LogSize size, const Digest& root, const Signers& signers) const;
  void record_vote(const CheckpointVote& vote);
  void detect_contradiction(const CheckpointVote& vote, const std::deque<CheckpointVote>& votes) const;
  void forget(const CheckpointVote& vote);
  void remember(LogSize size, const Digest& root);
  std::vector<std::function<void()>> publish_if_ready(LogSize size);

  const std::string origin_;
  const Published published_;
  const Contradicted contradicted_;
  mutable std::mutex mutex_;
  CheckpointSigners signers_;
  std::map<LogSize, std::map<Digest, Signers>> collected_;
  /// Each signer's recent votes in arrival order, including published and rejected ones. Used to detect contradictions.
  std::map<PublicKey, std::deque<CheckpointVote>> votes_by_signer_;
  std::map<std::size_t, CheckpointVote> unknown_key_votes_;  ///< each peer's newest vote by an unknown key
  std::map<LogSize, Digest> local_roots_;
  std::optional<CheckpointVote> own_newest_;
  Note note_;
  Note complete_;                         ///< the newest note that all validators signed; never larger than `note_`
  NodeClock::time_point complete_until_;  ///< when `complete_` was last signed or superseded by a newer note
  LogSize served_size_;                   ///< the largest size served to readers so far
  bool closed_{};
  std::multimap<LogSize, std::function<void(const Note&)>> waiters_;
};

}  // namespace kimberlite::runtime
