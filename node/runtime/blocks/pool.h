// Pool is the mempool: the envelopes that wait to be included in a block, in arrival order and without duplicates. A
// full pool rejects new envelopes (OVERLOADED). A half-full pool rejects a participant that already uses a quarter of
// the capacity. Only the core thread may use it.
//
// An envelope is in one of four states:
// - unvalidated: a peer sent it, and it has had no dry run;
// - valid: its last dry run passed. Only valid envelopes count as work for consensus;
// - blocked: its last execution failed, but it may pass on a later state;
// - decided: it is in a finalized block that is not durable yet.
//
// An envelope from one of this node's clients is also *held* until Gossip sends it to the peers. A held envelope is no
// work and no candidate for a block, because the peers could not verify that block.
#pragma once

#include <cstddef>
#include <cstdint>
#include <list>
#include <map>
#include <optional>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "proto/crypto/digest.h"
#include "proto/messages/envelope.h"

namespace kimberlite::runtime {

/// Maximum total size of the signed envelopes in the pool, in bytes. The maximum count is a setting.
inline constexpr std::size_t kPoolBytesMax = 64 * 1024 * 1024;
/// Extra capacity beyond a full pool, reserved for the envelopes of the proposal being verified.
inline constexpr std::size_t kNeededBytesMax = 4 * 1024 * 1024;
inline constexpr std::size_t kNeededEnvelopesMax = 4'096;
/// Limits on the number and total bytes of unvalidated envelopes. Beyond them, each envelope is dry-run on arrival.
inline constexpr std::size_t kUnvalidatedMax = 8'000;
inline constexpr std::size_t kUnvalidatedBytesMax = 16 * 1024 * 1024;
/// Maximum number of envelopes kept per peer although they failed the local dry run. They may become valid after a
/// pending block.
inline constexpr std::size_t kPrecheckFailuresPerPeerMax = 256;

/// Maximum number of old envelopes that are revalidated after each block. Without a limit, revalidating a backlog would
/// slow the node down and make the backlog grow.
inline constexpr std::size_t kRevalidatedMax = 16;

class Pool {
 public:
  explicit Pool(std::size_t envelopes_max) : envelopes_max_(envelopes_max) {}

  enum class Added : std::uint8_t { kNew, kKnown, kFull };
  /// Appends a valid envelope. `checked_at` is the final height at which its dry run passed.
  Added add(EnvelopePtr envelope, Height checked_at) {
    return add(std::move(envelope), checked_at, std::nullopt, false);
  }
  /// Appends an envelope from `peer` that has had no dry run. `arrived_at` is the current final height.
  Added add_unvalidated(EnvelopePtr envelope, Height arrived_at, std::size_t peer) {
    return add(std::move(envelope), arrived_at, peer, false);
  }
  /// Like add_unvalidated(), but for an envelope of the proposal being verified, which may exceed the pool's capacity.
  /// Otherwise a full pool could keep the node from voting, and then never drain. REQUIRES: evict_for_proposal() was
  /// called for that proposal.
  Added add_needed(EnvelopePtr envelope, Height arrived_at, std::size_t peer) {
    return add(std::move(envelope), arrived_at, peer, true);
  }
  /// If the pool is full, makes room for a proposal; `wanted` lists the ids of its envelopes. Evicts the other
  /// envelopes that failed their first dry run or that add_needed() added for earlier proposals. Otherwise a failed
  /// proposal could occupy the reserved capacity forever.
  void evict_for_proposal(const std::vector<Digest>& wanted);
  [[nodiscard]] EnvelopePtr find(const Digest& id) const;
  /// Returns true if the envelope is in the pool, and either has had no dry run or failed its last execution.
  [[nodiscard]] bool needs_dry_run(const Digest& id) const;
  /// Returns true if the envelope is in the pool, and its last execution failed.
  [[nodiscard]] bool is_blocked(const Digest& id) const;
  /// Returns true if the envelope is in the pool, and not in a finalized block.
  [[nodiscard]] bool is_pending(const Digest& id) const;
  void remove(const Digest& id);

  /// Marks an envelope as held, and as submitted by one of this node's clients.
  void hold(const Digest& id);
  /// Ends hold(). Does nothing if the envelope is not held.
  void release(const Digest& id);
  /// Returns true if the envelope is in the pool, and hold() has been called for it.
  [[nodiscard]] bool is_own(const Digest& id) const;
  /// Returns true if the envelope is pending and held.
  [[nodiscard]] bool is_held(const Digest& id) const;
  /// Returns the pending envelopes of this node's clients that are no longer held, in arrival order.
  [[nodiscard]] std::vector<EnvelopePtr> released() const;

  /// An envelope from a peer that has had no dry run yet.
  struct Unvalidated {
    EnvelopePtr envelope;
    std::size_t peer;
    bool needed;  ///< true if a proposal was waiting for the envelope when it arrived
  };
  /// Returns the oldest unvalidated envelope, or nullopt if there is none.
  [[nodiscard]] std::optional<Unvalidated> next_unvalidated() const;
  /// Returns true if the unvalidated envelopes have reached their count or size limit.
  [[nodiscard]] bool unvalidated_limit_reached() const {
    return unvalidated_by_arrival_.size() >= kUnvalidatedMax || unvalidated_bytes_ >= kUnvalidatedBytesMax;
  }
  /// Records that the envelope passed a dry run, which overrides any earlier failure.
  void mark_valid(const Digest& id);

  /// Marks the envelope as blocked, because it failed while this node built a block. It stays in the pool, but does not
  /// make consensus run until it passes a dry run.
  void mark_blocked(const Digest& id);
  /// Like mark_blocked(), for a peer's envelope that failed the local dry run. Also counts the failure against that
  /// peer.
  void mark_precheck_failed(const Digest& id, std::size_t peer);
  /// Returns how many envelopes in the pool came from this peer and failed the local dry run.
  [[nodiscard]] std::size_t precheck_failures(std::size_t peer) const;
  /// Records that the envelope's block is finalized but not durable yet. The envelope stops counting for has_work(),
  /// but peers can still request it.
  void mark_decided(const Digest& id);
  /// Returns the envelopes that need a new dry run. Call it after each commit. The result contains:
  /// - every envelope whose last execution failed; it stays marked as blocked until mark_valid();
  /// - up to kRevalidatedMax others that have gone unchecked for two blocks or more. Those that have waited longest are
  ///   chosen.
  std::vector<EnvelopePtr> on_final(Height height);

  /// Returns up to `count` valid or unvalidated envelopes that are not held, in arrival order.
  [[nodiscard]] std::vector<EnvelopePtr> unblocked(std::size_t count) const;
  /// Returns the envelopes that a leader tries to put into a block. Envelopes whose last execution failed are included,
  /// because they may pass on the state of the leader's parent block. They come last, so that Byzantine peers cannot
  /// use them to displace valid envelopes.
  [[nodiscard]] std::vector<EnvelopePtr> candidates() const;
  /// Returns true if the pool has a valid envelope that is neither held nor in a finalized block.
  [[nodiscard]] bool has_work() const { return work_ > 0; }
  [[nodiscard]] std::size_t size() const { return entries_.size(); }
  [[nodiscard]] std::size_t bytes() const { return bytes_; }

 private:
  struct Entry {
    EnvelopePtr envelope;
    Height checked_at;
    std::uint64_t arrival;
    std::optional<std::size_t> unvalidated_from;  // the sending peer, while the envelope is unvalidated
    bool needed{};
    std::optional<std::size_t> precheck_failed_from{};  // the peer charged with the failed dry run
    bool blocked{};
    bool decided{};
    bool is_own{};  // submitted by one of this node's clients
    bool held{};
    [[nodiscard]] bool is_work() const { return !blocked && !decided && !unvalidated_from && !held; }
  };
  using Entries = std::list<Entry>;
  Added add(EnvelopePtr envelope, Height checked_at, std::optional<std::size_t> unvalidated_from, bool needed);
  [[nodiscard]] bool fits(std::size_t bytes, bool needed) const;
  /// Applies `change` to an entry and keeps the count of valid envelopes up to date.
  template <typename Change>
  void update(Entry& entry, Change change);
  void clear_unvalidated(Entry& entry);
  void clear_precheck_failure(Entry& entry);

  [[nodiscard]] bool exceeds_fair_share(const OpenedEnvelope& envelope) const;

  /// The pool capacity that one participant's envelopes use.
  struct Share {
    std::size_t envelopes{};
    std::size_t bytes{};
  };
  std::size_t envelopes_max_;
  std::map<std::string, Share> of_participant_;
  std::size_t bytes_{};
  std::size_t work_{};
  std::uint64_t arrivals_{};
  std::map<std::size_t, std::size_t> precheck_failures_;
  Entries entries_;
  // The pool's entries by envelope id. Never iterated, because the order is not deterministic.
  std::unordered_map<Digest, Entries::iterator, DigestHash> by_id_;
  std::map<std::uint64_t, Entries::iterator> unvalidated_by_arrival_;
  std::size_t unvalidated_bytes_{};
};

}  // namespace kimberlite::runtime
